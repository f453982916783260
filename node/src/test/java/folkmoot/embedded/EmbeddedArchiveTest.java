package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import folkmoot.node.Poll;
import folkmoot.node.archive.Archive;
import folkmoot.protocol.access.AccessTokens;
import folkmoot.protocol.monitor.Redaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Watches an archive as an operator does. Each token is its list of keyspaces. */
@Tag("slow")
@Tag("long")
class EmbeddedArchiveTest {
  private static final String ARCHIVE = "/v1/cluster/archive";

  @TempDir private Path folder;

  private static String get(EmbeddedNode node, String token, String path) {
    return Nodes.send(node, "GET", path, "", "Authorization", "Bearer " + token).body();
  }

  private static List<String> metricsIn(String text) {
    return Pattern.compile("folkmoot_archive_\\w+")
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .distinct()
        .sorted()
        .toList();
  }

  @Test
  void aNodeServesWithoutItsTargetAndCatchesUpWhenThatAppears() throws IOException {
    Path target = folder.resolve("private-place");
    Path access =
        Files.write(
            folder.resolve("access"),
            Stream.of("default", "*")
                .map(each -> "reader read " + each + " " + AccessTokens.hash(each))
                .toList());
    String settings =
        "folkmoot { gateway.access.file = \"%s\", archive { target = \"%s\", every = 1s } }"
            .formatted(access, target);
    String cause = "there is no folder " + target;
    Logger logger = (Logger) LoggerFactory.getLogger(Archive.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.list = new CopyOnWriteArrayList<>();
    lines.start();
    logger.addAppender(lines);
    try (EmbeddedNode node = Nodes.ready(folder.resolve("data"), settings)) {
      within(node.client().keyspace("default").put("a", 1));
      within(node.client().createKeyspace("carts", Map.of("strategy", "multi_master")));
      for (String path : List.of(ARCHIVE, "/v1/cluster")) {
        Poll.untilAsserted(() -> assertThat(get(node, "*", path)).contains(cause));
        assertThat(get(node, "default", path))
            .contains(Redaction.HIDDEN)
            .doesNotContain("private-place");
      }
      Poll.untilAsserted(() ->
          assertThat(lines.list)
              .filteredOn(line -> line.getFormattedMessage().contains(cause))
              .hasSize(1));
      assertThat(
              Nodes.send(node, "GET", ARCHIVE + "?odd=1", "", "Authorization", "Bearer *")
                  .statusCode())
          .isEqualTo(400);

      Files.createDirectory(target);
      Poll.untilAsserted(() ->
          assertThat(get(node, "default", ARCHIVE))
              .contains(
                  "\"archiver\":\"node-1\"", "Z\",\"problem\":null", "\"leftOut\":[\"carts\"]"));
      String metrics = get(node, "default", "/metrics");
      assertThat(metrics).containsPattern("folkmoot_archive_written_bytes_total [1-9]");
      assertThat(metricsIn(metrics))
          .isEqualTo(metricsIn(Files.readString(Path.of("../docs/metrics.md"))));
    } finally {
      logger.detachAppender(lines);
    }
  }
}
