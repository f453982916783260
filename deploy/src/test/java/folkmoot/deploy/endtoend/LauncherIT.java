package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code deploy/moot} in surroundings that users have. */
@Tag("long")
class LauncherIT {
  @RegisterExtension
  static final LocalClusterExtension ground = LocalClusterExtension.forNodes(1, "-XX:+UseG1GC");

  private static Said moot(Map<String, String> environment, String... words) {
    return ground.moot(environment, words);
  }

  @BeforeAll
  static void up() {
    Said up = moot(Map.of(), "up", "-n", "1", "--log-format", "json");
    assertThat(up.code()).as(up.toString()).isZero();
  }

  @Test
  void everyLineOfTheLogIsJson() throws IOException {
    List<String> lines = Files.readAllLines(ground.cluster().nodes().get(0).log());
    assertThat(lines).isNotEmpty().allSatisfy(LauncherIT::requireJson);
  }

  private static void requireJson(String line) throws JsonProcessingException {
    assertThat(new ObjectMapper().readTree(line).isObject()).as(line).isTrue();
  }

  /** A locale that is not installed, one of macOS that Linux has not, and that of a container. */
  @ParameterizedTest
  @CsvSource({"LANG, xx_XX.UTF-8", "LC_CTYPE, UTF-8", "LC_ALL, C"})
  void wordsArriveAsTheyWereTyped(String variable, String locale) throws IOException {
    Map<String, String> environment = new TreeMap<>(Map.of("LC_ALL", "", "LC_CTYPE", ""));
    environment.put(variable, locale);
    Path file = ground.file("файл-" + locale);
    Files.writeString(file, "{\"key\":\"ключ\",\"value\":\"" + locale + "\"}");
    Said load = moot(environment, "load", file.toString());
    assertThat(load.code()).as(load.toString()).isZero();
    assertThat(moot(environment, "put", "слон", "\"другой\"").code()).isZero();
    assertThat(moot(environment, "get", "ключ").out()).isEqualTo("\"" + locale + "\"\n");
    assertThat(moot(environment, "get", "слон").out()).isEqualTo("\"другой\"\n");
  }

  /** In Persian, Java's formatted numbers have other digits. */
  @Test
  void aLocaleWithOtherDigitsChangesNothing() {
    Map<String, String> persian =
        Map.of("JAVA_TOOL_OPTIONS", "-Duser.language=fa -Duser.country=IR -XX:+UseParallelGC");
    Said put = moot(persian, "put", "a b/%", "[1.5]", "--json");
    assertThat(put.code()).as(put.toString()).isZero();
    assertThat(put.json().path("value").toString()).isEqualTo("[1.5]");
    assertThat(moot(persian, "get", "a b/%").out()).isEqualTo("[1.5]\n");
    assertThat(moot(persian, "status").out()).contains(":" + ground.port(1) + " ");
  }

  @Test
  void aHomeThatCannotBeUsedIsSaidInOneLine() throws IOException {
    Path file = Files.write(ground.file("a file"), "x".getBytes(StandardCharsets.UTF_8));
    Said up = moot(Map.of("MOOT_HOME", file.toString()), "up", "-n", "1");
    assertThat(up.code()).isEqualTo(5);
    assertThat(up.err().lines()).hasSize(1);
    assertThat(up.err()).contains("the folder " + file + " cannot be used", "MOOT_HOME");
  }
}
