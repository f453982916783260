package folkmoot.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds the pages about the library to the examples, which continuous integration runs. */
class LibraryPageTest {
  private static String example() throws IOException {
    Path project = Path.of("examples/embedded");
    StringBuilder all = new StringBuilder(pom(project));
    try (Stream<Path> files = Files.list(project.resolve("src/main/java/example"))) {
      for (Path file : files.toList()) all.append(Files.readString(file));
    }
    all.append(pom(Path.of("examples/orders")));
    all.append(Files.readString(Path.of("examples/orders/src/main/java/orders/Application.java")));
    return all + Files.readString(Path.of("../node/src/test/java/folkmoot/embedded/Accounts.java"));
  }

  /** Returns the POM as it is, and again with the versions that the BOM gives its dependencies. */
  private static String pom(Path project) throws IOException {
    String pom = Files.readString(project.resolve("pom.xml"));
    String version = matches("folkmoot-bom</artifactId>\\s*(<version>.*</version>)", pom).get(0);
    return pom + pom.replaceAll("<artifactId>folkmoot-(?!bom).*</artifactId>", "$0" + version);
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(found -> found.group(1)).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../docs/library.md",
        "../docs/java-client.md",
        "../docs/spring-boot.md",
        "../README.md"
      })
  void allCodeIsThatOfTheExample(String page) throws IOException {
    String example = example().replaceAll("\\s", "");
    assertThat(matches("(?s)```(?:java|xml)\\R(.*?)```", Files.readString(Path.of(page))))
        .isNotEmpty()
        .allMatch(code -> example.contains(code.replaceAll("\\s", "")));
  }

  @ParameterizedTest
  @CsvSource({"tutorial.md, bank", "entities.md, seats"})
  void allCodeOfAnIntroductionIsThatOfItsProject(String page, String project) throws IOException {
    Path folder = Path.of("examples", project);
    StringBuilder all = new StringBuilder(Files.readString(folder.resolve("pom.xml")));
    try (Stream<Path> files = Files.walk(folder.resolve("src"))) {
      for (Path file : files.filter(Files::isRegularFile).toList())
        all.append(Files.readString(file));
    }
    String sources = all.toString().replaceAll("\\s", "");
    String text = Files.readString(Path.of("../docs", page));
    assertThat(matches("(?s)```(?:java|xml|properties)\\R(.*?)```", text))
        .isNotEmpty()
        .allMatch(code -> sources.contains(code.replaceAll("\\s", "")));
  }

  /** The test above holds its Java to tested code, and {@code NewcomerIT} runs its commands. */
  @Test
  void theReadmeHasNoSampleOfAnotherKind() throws IOException {
    String text = Files.readString(Path.of("../README.md"));
    assertThat(matches("(?s)```(\\w*)\\R.*?```", text)).isSubsetOf("", "java", "xml");
    assertThat(matches("(?s)```(.*?)```", text))
        .filteredOn(block -> block.startsWith("\n"))
        .flatMap(block -> block.strip().lines().toList())
        .isNotEmpty()
        .allMatch(line -> line.toString().matches("(deploy/moot|curl|mvn verify|#) .*"));
  }

  @Test
  void theExampleUsesOnlyPublishedTypes() throws IOException {
    assertThat(Files.readAllLines(Path.of("../docs/published-api.txt")))
        .containsAll(matches("import (folkmoot\\S+);", example()));
  }
}
