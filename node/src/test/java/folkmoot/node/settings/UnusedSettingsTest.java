package folkmoot.node.settings;

import static com.typesafe.config.ConfigValueFactory.fromAnyRef;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnusedSettingsTest {
  private static void check(String settings) {
    Config given =
        ConfigFactory.parseString("folkmoot {" + settings + "}")
            .withFallback(ConfigFactory.parseResources("reference.conf"))
            .resolve(ConfigResolveOptions.noSystem());
    UnusedSettings.requireKnown(given);
    UnusedSettings.requireUsed(
        given,
        ConfigFactory.parseResources("folkmoot/node/node.conf")
            .withFallback(given.withValue("folkmoot.gateway.port", fromAnyRef(4002)))
            .resolve());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gateway.port = 4001                               | gateway.port              | http-port
          pbft-dispatcher.throughput = 1                    | pbft-dispatcher.throughput | sets it itself
          peers = a, join = b                               | peers                     | JOIN
          tls.peer-name = a                                 | tls.peer-name             | tls.dir
          gateway.client-burst = 5                          | gateway.client-burst      | gateway.client-rate
          monitor { enabled = false, slow-reads = 1s }      | monitor.slow-reads        | monitor.enabled
          """)
  void aSettingWithoutEffectIsRefused(String settings, String key, String reason) {
    assertThatThrownBy(() -> check(settings))
        .hasMessageStartingWith("folkmoot." + key + " has no effect: ")
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "gateway.port = 4002",
        "peers = a, tls { dir = a, peer-name = b }, monitor { enabled = \"true\", slow-reads = 1s }",
        "engines.pow.bits = 1, participants.pay.url = a, pekko.urls.0 = a",
        "pbft-dispatcher { throughput = 10, shutdown-timeout = 2s }"
      })
  void settingsThatAreUsedPass(String settings) {
    check(settings);
  }

  @ParameterizedTest
  @CsvSource({
    "ACCES_FILE, ACCESS_FILE",
    "ACCESS_FILES, ACCESS_FILE",
    "ACCESS-FILE, ACCESS_FILE",
    "access_file, ACCESS_FILE",
    "DATA_DRI, DATA_DIR",
    "JION, JOIN",
    "PEER, PEERS",
    "FOLKMOOT_PORT, PORT"
  })
  void aVariableThatIsCloseToASettingIsRefused(String name, String meant) {
    assertThatThrownBy(() -> Misspellings.refuseIn(Map.of(name, "hidden", meant, "other")))
        .hasMessageContainingAll(name + " is no setting", "mean " + meant)
        .hasMessageNotContaining("hidden");
  }

  @ParameterizedTest
  @CsvSource({
    "HOME, /root",
    "SMTP_HOST, a",
    "port, 1",
    "aws_region, a",
    "NODE_IP, 10.0.0.1",
    "PORT0, 1",
    "FOLKMOOT_PORT, tcp://10.0.0.1:4000",
    "FOLKMOOT_SERVICE_HOST, 10.0.0.1"
  })
  void variablesOfOthersPass(String name, String value) {
    Misspellings.refuseIn(Map.of(name, value));
  }
}
