package folkmoot.deploy.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.FolkmootClient;
import folkmoot.deploy.SavedForm;
import folkmoot.deploy.certs.ClusterSecrets;
import folkmoot.deploy.client.CredentialFiles;
import folkmoot.deploy.cluster.Credentials;
import folkmoot.deploy.cluster.Endpoint;
import folkmoot.gateway.access.AccessFile;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.node.settings.CheckedSettings;
import folkmoot.node.tls.PemFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Gives each reader of a user's text file each form in which people save it. {@code LaunchersTest}
 * does that for the environment file, and {@code LoadTest} for {@code moot load}.
 */
@Tag("long")
class SavedFilesTest {
  private static final String HASH = "ab".repeat(32);
  private static final String SETTINGS = "# a comment\nfolkmoot.a = \"Jörg 中\"\nfolkmoot.b = 2\n";

  enum Reader {
    CONFIG_FILE,
    INCLUDED_FILE,
    PROPERTIES_FILE,
    ACCESS_FILE,
    FILES_OF_TLS_DIR,
    CREDENTIALS_OF_THE_CLIENT,
    CREDENTIALS_OF_MOOT,
    VALUE_OR_SAGA,
    HISTORY
  }

  @TempDir static Path certificates;
  @TempDir Path folder;

  @BeforeAll
  static void issue() {
    ClusterSecrets.issue(certificates, certificates.resolve("node"), List.of("127.0.0.1"), 1);
  }

  static Stream<Arguments> readersAndForms() {
    return Arrays.stream(Reader.values())
        .flatMap(reader -> Arrays.stream(SavedForm.values()).map(f -> Arguments.of(reader, f)));
  }

  @ParameterizedTest
  @MethodSource("readersAndForms")
  void eachFormIsReadRightlyOrItsCauseIsNamed(Reader reader, SavedForm form) throws IOException {
    boolean isTaken =
        switch (reader) {
          case CONFIG_FILE, INCLUDED_FILE, PROPERTIES_FILE -> form.isUsual();
          case CREDENTIALS_OF_THE_CLIENT -> form.isUsual() || form == SavedForm.CR;
          default -> form.isUnicodeText();
        };
    if (isTaken) read(reader, form);
    else assertThatThrownBy(() -> read(reader, form)).hasMessageContaining("UTF-8");
  }

  private void read(Reader reader, SavedForm form) throws IOException {
    Path main = folder.resolve("main.conf");
    Path token = form.write(folder.resolve("token"), "fmt_secret\n");
    String authority = Files.readString(certificates.resolve("ca.crt"));
    Path ca = form.write(folder.resolve("ca.crt"), authority);
    switch (reader) {
      case CONFIG_FILE -> assertSettings(form.write(main, SETTINGS));
      case INCLUDED_FILE -> {
        form.write(Files.createDirectory(folder.resolve("sub")).resolve("two.conf"), SETTINGS);
        Files.writeString(folder.resolve("sub/one.conf"), "# a comment\ninclude \"two\"\n");
        assertSettings(Files.writeString(main, "include required(\"sub/one.conf\")\n"));
      }
      case PROPERTIES_FILE ->
          assertSettings(
              form.write(folder.resolve("a.properties"), "folkmoot.a=Jörg 中\nfolkmoot.b=2\n"));
      case ACCESS_FILE -> {
        String lines = "# 上海 Jörg\n\n ann\tread  * " + HASH + " # old\n";
        assertAccess(form.write(folder.resolve("access"), lines));
      }
      case FILES_OF_TLS_DIR -> {
        Path key = certificates.resolve("node/tls.key");
        assertThat(PemFile.read(form.write(folder.resolve("key"), Files.readString(key))).key())
            .isEqualTo(PemFile.read(key).key());
        assertThat(PemFile.read(ca).certificates()).hasSize(1);
      }
      case CREDENTIALS_OF_THE_CLIENT ->
          FolkmootClient.builder("https://127.0.0.1:1").ca(ca).tokenFile(token).build().close();
      case CREDENTIALS_OF_MOOT ->
          CredentialFiles.check(
              new Endpoint(
                  true, "127.0.0.1", 1, new Credentials(Optional.of(ca), Optional.of(token))));
      case VALUE_OR_SAGA -> {
        byte[] value = PutCommand.utf8(Files.readAllBytes(form.write(main, "\"Jörg\"\n")));
        assertThat(new String(value, UTF_8).strip()).isEqualTo("\"Jörg\"");
      }
      case HISTORY -> {
        String write = "{:type :%s, :f :write, :value 1, :process 0, :time %s}\n";
        String lines = write.formatted("invoke", 1) + write.formatted("ok", 2);
        Path history = form.write(folder.resolve("history.edn"), lines);
        Shell shell = new Shell(folder);
        assertThat(shell.run("check", "--history", history.toString())).as(shell.err()).isZero();
      }
    }
  }

  private static Config settings(Path file) {
    return CheckedSettings.load(options -> ConfigFactory.parseFile(file.toFile(), options));
  }

  private static void assertSettings(Path file) {
    Config settings = settings(file);
    assertThat(settings.getString("folkmoot.a")).isEqualTo("Jörg 中");
    assertThat(settings.getInt("folkmoot.b")).isEqualTo(2);
  }

  private static void assertAccess(Path file) {
    try (PrometheusMeters meters = new PrometheusMeters()) {
      assertThat(new AccessFile(file, meters).tokens().find(HASH)).isPresent();
    }
  }

  @Test
  void anAccessFileInLatin1OrInTwoEncodingsIsRefused() throws IOException {
    String line = "ann read * " + HASH + "\n";
    Path file = Files.writeString(folder.resolve("access"), "# Jörg\n" + line, ISO_8859_1);
    assertThatThrownBy(() -> assertAccess(file)).hasMessageContaining("save it as UTF-8");
    Files.write(SavedForm.PLAIN.write(file, "# tokens\n"), line.getBytes(UTF_16LE), APPEND);
    assertThatThrownBy(() -> assertAccess(file)).hasMessageContaining("save it as UTF-8");
    Files.write(SavedForm.POWERSHELL.write(file, "# tokens\n"), line.getBytes(UTF_8), APPEND);
    assertThatThrownBy(() -> assertAccess(file)).hasMessageContaining("is refused: line 2");
  }

  @Test
  void onlyACommentOfTheSettingsMayBeInLatin1() throws IOException {
    Path file = Files.writeString(folder.resolve("a.conf"), "a = 1 # Jörg\n", ISO_8859_1);
    assertThat(settings(file).getInt("a")).isEqualTo(1);
    Files.writeString(file, "a = 1\nfolkmoot.data-dir = ${a}\"/Jörg\"\n", ISO_8859_1);
    assertThatThrownBy(() -> settings(file)).hasMessageContainingAll("folkmoot.data-dir", "UTF-8");
  }

  /** The library would take the whole file for one comment. */
  @ParameterizedTest
  @ValueSource(strings = {"\"PATH\"", "file(\"PATH\")", "url(\"file:PATH\")", "\"file:PATH\""})
  void eachKindOfIncludeIsChecked(String include) throws IOException {
    Path part = SavedForm.CRLF.write(folder.resolve("part.conf"), SETTINGS);
    String line = "include " + include.replace("PATH", part.toString());
    Path main = Files.writeString(folder.resolve("main.conf"), line);
    assertSettings(main);
    SavedForm.CR.write(part, SETTINGS);
    assertThatThrownBy(() -> settings(main)).hasMessageContainingAll(part.toString(), "with LF");
  }

  /** The library merges part.conf, part.json and part.properties, and forgets their names. */
  @ParameterizedTest
  @ValueSource(strings = {"\"part\"", "required(\"part\")", "\"PATH\"", "file(\"PATH\")"})
  void eachFileOfAnIncludeWithoutAnExtensionIsChecked(String include) throws IOException {
    Path part = Files.writeString(folder.resolve("part.conf"), SETTINGS);
    Path other = Files.writeString(folder.resolve("part.properties"), "c=3\nfolkmoot.b=9\n");
    String line = "include " + include.replace("PATH", folder.resolve("part").toString());
    Path main = Files.writeString(folder.resolve("main.conf"), line);
    assertSettings(main);
    assertThat(settings(main).getInt("c")).isEqualTo(3);
    SavedForm.CR.write(part, SETTINGS);
    assertThatThrownBy(() -> settings(main)).hasMessageContainingAll(part.toString(), "with LF");
    Files.writeString(part, SETTINGS);
    Files.writeString(other, "\uFEFFc=4\n");
    assertThat(settings(main).getInt("c")).isEqualTo(4);
    Files.writeString(other, "c=5\n", UTF_16LE);
    assertThatThrownBy(() -> settings(main)).hasMessageContainingAll(other.toString(), "UTF-8");
  }

  /** The library merges all resources of one name, and forgets where they are. */
  @ParameterizedTest
  @ValueSource(strings = {"application.conf", "part.conf", "reference.conf"})
  void eachResourceOfOneNameIsChecked(String name) throws IOException {
    Path first = Files.createDirectory(folder.resolve("first one"));
    Files.writeString(first.resolve("application.conf"), "include classpath(\"part\")\n");
    Files.writeString(first.resolve("part.conf"), "c = 3\n");
    Path jar = folder.resolve("second.jar");
    try (FileSystem second = FileSystems.newFileSystem(jar, Map.of("create", true))) {
      SavedForm.CR.write(second.getPath(name), SETTINGS);
    }
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    URL[] path = {first.toUri().toURL(), jar.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path, before)) {
      thread.setContextClassLoader(loader);
      assertThatThrownBy(CheckedSettings::load)
          .hasMessageContainingAll("second.jar!/" + name, "with LF");
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @Test
  void aCommandLineThatIsNotInUtf8IsRefused() {
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(said, true, UTF_8);
    assertThat(Commands.runProcess(stream, stream, "get", "caf\uFFFD")).isEqualTo(2);
    assertThat(said.toString(UTF_8)).contains("is not text in UTF-8");
  }
}
