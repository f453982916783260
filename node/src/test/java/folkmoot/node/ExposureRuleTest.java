package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.gateway.Exposure;
import folkmoot.node.settings.NodeSettings;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which starts are refused. */
class ExposureRuleTest {
  private static Exposure exposure(String http, String bindHost, String insecure)
      throws IOException {
    Map<String, String> given =
        Map.of("folkmoot.bind-host", bindHost, "folkmoot.insecure", insecure);
    NodeSettings settings =
        NodeSettings.read(ConfigFactory.parseMap(given).withFallback(ConfigFactory.load()));
    return ExposureRule.require(settings, http, false);
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, 127.0.0.1, false, LOOPBACK",
    "localhost, 127.0.0.2, '', LOOPBACK",
    "0.0.0.0, 0.0.0.0, true, ALLOWED_NETWORK",
    "192.0.2.1, 127.0.0.1, true, ALLOWED_NETWORK",
  })
  void aNodeKnowsWhoReachesIt(String http, String bindHost, String insecure, Exposure expected)
      throws IOException {
    assertThat(exposure(http, bindHost, insecure)).isEqualTo(expected);
  }

  @Test
  void oneOpenPortIsEnoughToRefuseTheStart() {
    assertThatThrownBy(() -> exposure("0.0.0.0", "127.0.0.1", ""))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("HTTP on 0.0.0.0:4000", "INSECURE=true", "HOST");
    assertThatThrownBy(() -> exposure("127.0.0.1", "0.0.0.0", "false"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("other nodes on 0.0.0.0:14000");
  }

  @Test
  void aNetworkNeedsBothTlsAndTokens() throws IOException {
    Config plain =
        ConfigFactory.parseString("folkmoot.insecure = false").withFallback(ConfigFactory.load());
    NodeSettings tls =
        NodeSettings.read(ConfigFactory.parseString("folkmoot.tls.dir = tls").withFallback(plain));
    assertThat(ExposureRule.require(tls, "0.0.0.0", true)).isEqualTo(Exposure.SECURED);
    assertThat(ExposureRule.require(tls, "127.0.0.1", false)).isEqualTo(Exposure.LOOPBACK);
    assertThatThrownBy(() -> ExposureRule.require(tls, "0.0.0.0", false))
        .hasMessageContaining("without ACCESS_FILE (");
    assertThatThrownBy(() -> ExposureRule.require(NodeSettings.read(plain), "0.0.0.0", true))
        .hasMessageContaining("without TLS_DIR (");
  }
}
