package folkmoot.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

  @ParameterizedTest
  @ValueSource(strings = {"gateway.acess.file", "raft.disk-patience", "participant.pay.url"})
  void anUnknownKeyStopsTheStart(String key, @TempDir Path folder) {
    Config given = ConfigFactory.parseString("folkmoot." + key + " = hidden");
    assertThatThrownBy(() -> EmbeddedNode.builder(folder).settings(given).start().close())
        .hasMessageStartingWith("folkmoot." + key + ": a node has no such setting")
        .hasMessageNotContainingAny("hidden", "\n");
  }

  @Test
  void settingsOfOthersAreLeftAlone(@TempDir Path folder) {
    String settings =
        """
        folkmoot.pekko.new-keyspace.partitions = 2
        folkmoot.journal-dispatcher.shutdown-timeout = 2s
        folkmoot.engines.own.size = 1
        pekko.own = 1
        own-dispatcher.throughput = 1
        application.name = shop
        region = eu
        folkmoot.region = ${region}
        """;
    assertThatThrownBy(() -> start(folder, settings)).hasMessageContaining("allowed are letters");
  }

  @ParameterizedTest
  @CsvSource({
    "folkmoot.log-format, json, the application sets up the log",
    "folkmoot.data-dir, elsewhere, the builder has another value",
    "gateway.access.file, a, its prefix is not folkmoot",
    "folkmot.gateway.access.file, a, its prefix is not folkmoot",
    "participants.pay.url, a, its prefix is not folkmoot",
    "engines.own.size, 1, its prefix is not folkmoot"
  })
  void aSettingThatCannotReachAnEmbeddedNodeIsRefused(
      String key, String value, String reason, @TempDir Path folder) {
    assertThatThrownBy(() -> start(folder, key + " = " + value))
        .hasMessageStartingWith(key + " has no effect: " + reason);
  }

  /** The node also gets the whole configuration of its application. Its id is refused last. */
  private static void start(Path folder, String settings) {
    Config given = ConfigFactory.parseString(settings + "\nfolkmoot.node-id = a b");
    EmbeddedNode.builder(folder).settings(ConfigFactory.load()).settings(given).start().close();
  }
}
