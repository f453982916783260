package folkmoot.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class EmbeddedConfigTest {
  @Test
  void aShadedJarWithOneOfTheReferencesIsToldToMergeThem() throws IOException {
    List<URL> files = Collections.list(getClass().getClassLoader().getResources("reference.conf"));
    assertThat(files).hasSizeGreaterThan(5);
    for (URL file : files)
      assertThatThrownBy(() -> EmbeddedConfig.requireMerged(ConfigFactory.parseURL(file)))
          .hasMessageContaining("merge all files named reference.conf");
    EmbeddedConfig.requireMerged(ConfigFactory.parseResources("reference.conf"));
  }

  @Test
  void aSecondListOfNodesIsRefused(@TempDir Path folder) {
    assertThatThrownBy(() -> EmbeddedNode.builder(folder).peers("a:1").peers("b:1"))
        .hasMessageContainingAll("peers", "a:1", "b:1");
    assertThatThrownBy(() -> EmbeddedNode.builder(folder).join("a:1").join("b:1"))
        .hasMessageContainingAll("join", "a:1", "b:1");
  }

  @Test
  void settingsThatAreNotUsedAreNamed(@TempDir Path folder) {
    String settings =
        """
        folkmoot { data-dir = elsewhere, engines.own.size = 1 }
        folkmoot.participants.pay.url = "http://127.0.0.1:1"
        gateway.default-timeout = 1s
        application.name = shop
        """;
    assertThat(warnings(folder, settings))
        .containsExactlyInAnyOrder(
            "the setting folkmoot.data-dir is not used: the builder has another value",
            "the setting gateway.default-timeout is not used: it lacks the prefix folkmoot");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gateway.acess.file", "raft.disk-patience", "participant.pay.url"})
  void anUnknownKeyStopsTheStart(String key, @TempDir Path folder) {
    Config given = ConfigFactory.parseString("folkmoot." + key + " = hidden");
    assertThatThrownBy(() -> EmbeddedNode.builder(folder).settings(given).start().close())
        .hasMessageStartingWith("folkmoot." + key + ": a node has no such setting")
        .hasMessageNotContainingAny("hidden", "\n");
  }

  @Test
  void settingsThatPekkoReadsGetNoWarning(@TempDir Path folder) {
    String settings =
        """
        folkmoot.pekko.new-keyspace.partitions = 2
        folkmoot.journal-dispatcher.shutdown-timeout = 2s
        pekko.own = 1
        own-dispatcher.throughput = 1
        """;
    assertThat(warnings(folder, settings)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "folkmoot.log-format, json, the application sets up the log",
    "participants.pay.url, a, it lacks the prefix folkmoot",
    "engines.own.size, 1, it lacks the prefix folkmoot"
  })
  void aSettingThatCannotReachAnEmbeddedNodeIsNamed(
      String key, String value, String reason, @TempDir Path folder) {
    assertThat(warnings(folder, key + " = " + value))
        .containsExactly("the setting " + key + " is not used: " + reason);
  }

  /** Returns the log of a node that also gets the whole configuration of its application. */
  private static List<String> warnings(Path folder, String settings) {
    Logger logger = (Logger) LoggerFactory.getLogger(EmbeddedConfig.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    try {
      // The id keeps the node from starting.
      Config given = ConfigFactory.parseString(settings + "\nfolkmoot.node-id = a b");
      assertThatThrownBy(
              EmbeddedNode.builder(folder).settings(ConfigFactory.load()).settings(given)::start)
          .hasMessageContaining("allowed are letters");
    } finally {
      logger.detachAppender(lines);
    }
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }
}
