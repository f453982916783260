package folkmoot.node.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnusedSettingsTest {
  private static List<String> warnings(String settings) {
    Config given =
        ConfigFactory.parseString("folkmoot {" + settings + "}")
            .withFallback(ConfigFactory.parseResources("reference.conf"))
            .resolve(ConfigResolveOptions.noSystem());
    UnusedSettings.requireKnown(given);
    return UnusedSettings.of(
        given,
        ConfigFactory.parseResources("folkmoot/node/node.conf").withFallback(given).resolve());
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
  void aSettingWithoutEffectIsNamed(String settings, String key, String reason) {
    assertThat(warnings(settings))
        .singleElement()
        .asString()
        .startsWith("folkmoot." + key + " has no effect: ")
        .contains(reason)
        .doesNotContain("hidden");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "peers = a, tls { dir = a, peer-name = b }, monitor { enabled = \"true\", slow-reads = 1s }",
        "engines.pow.bits = 1, participants.pay.url = a, pekko.urls.0 = a",
        "pbft-dispatcher { throughput = 10, shutdown-timeout = 2s }"
      })
  void settingsThatAreUsedGetNoWarning(String settings) {
    assertThat(warnings(settings)).isEmpty();
  }
}
