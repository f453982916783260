package folkmoot.deploy.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import folkmoot.deploy.S3Server;
import folkmoot.node.archive.PointName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores a recorded archive of 1.0.0 from a folder, and from a store that fails. */
@Tag("slow")
@Tag("long")
class ArchiveOnABadDayTest {
  private static final Path RECORDING = Path.of("../node/src/test/resources/archives/19/files");
  private static final String BUCKET = "/archive/";

  @TempDir Path home;
  @TempDir Path target;
  private final List<String> ranges = new CopyOnWriteArrayList<>();
  private final Map<String, Integer> attempts = new ConcurrentHashMap<>();
  private HttpServer store;
  private Shell shell;
  private Path cluster;
  private List<PointName> points;

  @BeforeEach
  void copyRecording() throws IOException {
    try (Stream<Path> all = Files.walk(RECORDING)) {
      for (Path file : all.skip(1).toList())
        Files.copy(file, target.resolve(RECORDING.relativize(file)));
    }
    cluster = filesIn(target).get(0).getParent().getParent();
    points =
        filesIn(cluster.resolve("points")).stream()
            .map(file -> PointName.parse("points/" + file.getFileName()).orElseThrow())
            .toList();
    shell = new Shell(home);
  }

  @AfterEach
  void stop() {
    if (store != null) store.stop(0);
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private JsonNode restore(int code, String from, String... options) {
    List<String> words =
        new ArrayList<>(
            List.of("backup", home.resolve("a.zip").toString(), "--json", "--archive", from));
    words.addAll(List.of(options));
    assertThat(shell.run(words.toArray(String[]::new))).as(shell.err()).isEqualTo(code);
    return shell.json();
  }

  private Instant newest() {
    return points.get(points.size() - 1).time();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "uuuu-MM-dd HH:mm:ss.SSSxxx",
        "uuuu-MM-dd HH:mm:ss.SSSx",
        "uuuu-MM-dd'T'HH:mm:ss.SSSxx",
        "uuuu-MM-dd HH:mm:ss.SSS xx"
      })
  void aTimeIsReadAsOtherProgramsPrintIt(String pattern) {
    String at =
        DateTimeFormatter.ofPattern(pattern, Locale.ROOT)
            .format(newest().atOffset(ZoneOffset.ofHours(-5)));
    assertThat(restore(0, target.toString(), "--at", at).get("createdAt").asText())
        .isEqualTo(newest().toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "points"})
  void aFlippedBitNamesTheLastGoodPoint(String folder) throws IOException {
    List<Path> files = filesIn(cluster.resolve(folder));
    Path last = files.get(files.size() - 1);
    byte[] bytes = Files.readAllBytes(last);
    bytes[5] ^= 1;
    Files.write(last, bytes);
    restore(7, target.toString());
    assertThat(shell.err()).containsOnlyOnce("moot: ").contains(last.getFileName().toString());
    Instant good = Instant.parse(shell.err().strip().replaceAll("(?s).*--at ", ""));
    restore(0, target.toString(), "--at", good.toString());
    Instant next =
        points.stream()
            .filter(point -> point.isComplete() && point.time().isAfter(good))
            .findFirst()
            .orElseThrow()
            .time();
    restore(7, target.toString(), "--at", next.toString());
  }

  @Test
  void aMuchNewerBackupIsNamed() throws IOException {
    assertThat(restore(0, target.toString()).get("warnings").toString()).doesNotContain("--stored");
    Files.createFile(
        Files.createDirectory(cluster.resolve("backups"))
            .resolve("000000001-29990101T000000.000Z.zip"));
    assertThat(restore(0, target.toString()).get("warnings").toString())
        .contains("000000001-29990101T000000.000Z.zip", "--stored");
    assertThat(
            restore(0, target.toString(), "--at", newest().toString()).get("warnings").toString())
        .doesNotContain("--stored");
  }

  /** Each download breaks off, and one file first gets SlowDown more often than the SDK repeats. */
  @Test
  void aBusyStoreAndBrokenDownloadsOnlyCostTime() throws IOException {
    JsonNode expected = restore(0, target.toString()).get("records");
    store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    store.createContext("/", this::serveBadly);
    store.start();
    S3Server.directSdkTo(store.getAddress().getPort());
    assertThat(restore(0, "s3://archive").get("records")).isEqualTo(expected);
    assertThat(ranges).isNotEmpty().containsOnly("bytes=10-");
  }

  private void serveBadly(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (!path.startsWith(BUCKET) || path.equals(BUCKET)) {
      send(exchange, 200, list(exchange.getRequestURI().getQuery()).getBytes(UTF_8));
      return;
    }
    byte[] content = Files.readAllBytes(target.resolve(path.substring(BUCKET.length())));
    String range = exchange.getRequestHeaders().getFirst("Range");
    if (path.contains("/latest/") && attempts.merge(path, 1, Integer::sum) <= 4) {
      send(exchange, 503, "<Error><Code>SlowDown</Code></Error>".getBytes(UTF_8));
    } else if (range != null) {
      ranges.add(range);
      exchange
          .getResponseHeaders()
          .set("Content-Range", "bytes 10-" + (content.length - 1) + "/" + content.length);
      send(exchange, 206, Arrays.copyOfRange(content, 10, content.length));
    } else {
      exchange.sendResponseHeaders(200, content.length);
      exchange.getResponseBody().write(content, 0, 10);
      exchange.getResponseBody().flush();
      throw new IOException("this ends the connection");
    }
  }

  private String list(String query) throws IOException {
    if (query.contains("delimiter"))
      return "<R><CommonPrefixes><Prefix>"
          + cluster.getFileName()
          + "/</Prefix></CommonPrefixes></R>";
    String prefix = query.replaceAll(".*prefix=([^&]*).*", "$1");
    return filesIn(target).stream()
        .map(file -> target.relativize(file).toString())
        .filter(name -> name.startsWith(prefix))
        .map(
            "<Contents><Key>%s</Key><Size>1</Size><LastModified>2027-01-01T00:00:00Z</LastModified></Contents>"
                ::formatted)
        .collect(Collectors.joining("", "<R><IsTruncated>false</IsTruncated>", "</R>"));
  }

  private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
