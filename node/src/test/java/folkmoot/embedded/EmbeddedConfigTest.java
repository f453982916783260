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
    Config settings =
        ConfigFactory.parseString(
            """
            folkmoot { data-dir = elsewhere, raft.snapshot = 1, engines.own.size = 1 }
            folkmoot.participants.pay.url = "http://127.0.0.1:1"
            gateway.default-timeout = 1s
            application.name = shop
            folkmoot.node-id = "a b"
            """);
    Logger logger = (Logger) LoggerFactory.getLogger(UnusedSettings.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    try {
      // The id keeps the node from starting.
      assertThatThrownBy(
              EmbeddedNode.builder(folder).settings(ConfigFactory.load()).settings(settings)::start)
          .hasMessageContaining("allowed are letters");
    } finally {
      logger.detachAppender(lines);
    }

    assertThat(lines.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactlyInAnyOrder(
            "the setting folkmoot.data-dir is not used: the builder has another value",
            "the setting folkmoot.raft.snapshot is not used: a node has no such setting",
            "the setting gateway.default-timeout is not used: it lacks the prefix folkmoot");
  }
}
