package folkmoot.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.client.WriteConcern;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GatewaySettingsTest {

  @Test
  void theDefaultsAreThoseOfTheContract() {
    GatewaySettings settings = TestSettings.with();
    assertThat(settings.waits().defaultTimeout()).isEqualTo(Duration.ofSeconds(5));
    assertThat(settings.waits().maxTimeout()).isEqualTo(Duration.ofSeconds(30));
    assertThat(settings.limits().maxValueBytes()).isEqualTo(1 << 20);
    assertThat(settings.address().allowOrigin()).isEqualTo("*");
    assertThat(settings.quorums().write().concern()).isEqualTo(new WriteConcern.Majority());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "port = 70000 | folkmoot.gateway.port = \"70000\" | from 0 to 65535",
        "port = http | folkmoot.gateway.port = \"http\" | from 0 to 65535",
        "write-quorum = most | folkmoot.gateway.write-quorum = \"most\" | majority, local_majority, all, a number",
        "write-quorum = 0 | folkmoot.gateway.write-quorum = \"0\" | majority, local_majority, all, a number",
        "read-quorum = -1 | folkmoot.gateway.read-quorum = \"-1\" | majority, local_majority, all, a number",
        "allow-origin = \"a b\" | folkmoot.gateway.allow-origin = \"a b\" | one origin",
        "write-origins = \"*\" | folkmoot.gateway.write-origins = \"*\" | origins such as https://ops.example",
        "write-origins = \"http://a, null\" | folkmoot.gateway.write-origins = \"null\" | with commas between",
        "write-origins = \"ops.example\" | folkmoot.gateway.write-origins = \"ops.example\" | origins such as",
        "write-origins = \"http://a/\" | folkmoot.gateway.write-origins = \"http://a/\" | origins such as",
        "interface = \"\" | folkmoot.gateway.interface = \"\" | a host name",
        "max-timeout = 0 s | folkmoot.gateway.max-timeout = \"0 s\" | from 1ms to 600s",
        "default-timeout = 31 s | folkmoot.gateway.default-timeout = \"31 s\" | to 30s",
        "max-value-bytes = 2 MiB | folkmoot.gateway.max-value-bytes = \"2 MiB\" | to 1 MiB",
        "max-in-flight = 0 | folkmoot.gateway.max-in-flight = \"0\" | a whole number from 1",
        "max-in-flight = 0.5 | folkmoot.gateway.max-in-flight = \"0.5\" | a whole number from 1",
        "server.idle-timeout = 30 s | folkmoot.gateway.server.idle-timeout = \"30 s\" | from 30001",
      })
  void aBadValueIsRefusedWithKeyValueAndWhatIsAllowed(String line, String what, String allowed) {
    assertThatThrownBy(() -> TestSettings.with(line))
        .isInstanceOf(RefusedSetting.class)
        .hasMessageContaining(what)
        .hasMessageContaining(allowed);
  }

  private GatewaySettings read(String line) {
    Config file = ConfigFactory.parseString("folkmoot {" + line + "}");
    return GatewaySettings.read(ConfigFactory.load(file), TestSettings.SELF);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gateway.client-rate = 0.5",
        "gateway.client-rate = \"1e-3\"",
        "gateway.client-rate = -0.5",
        "gateway.client-rate = NaN",
        "gateway.server.event-loops = 2.5",
        "gateway.max-value-bytes = 1.5",
        "participants.a.max-in-flight = 7.5"
      })
  void aFractionIsRefused(String line) {
    assertThatThrownBy(() -> read(line + ", participants.a.url = \"http://a\""))
        .isInstanceOf(RefusedSetting.class)
        .hasMessageContainingAll(
            "folkmoot." + line.substring(0, line.indexOf(' ')), "whole number");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1000", "1000.0", "1e3", "\"+1000\"", "\" 1000 \""})
  void aWholeNumberMayBeWrittenInManyWays(String given) {
    assertThat(read("gateway.client-rate = " + given).limits().rate().perSecond()).isEqualTo(1000);
  }

  @Test
  void aSizeWithAUnitMayHaveAFraction() {
    assertThat(read("gateway.max-value-bytes = 0.5 MiB").limits().maxValueBytes())
        .isEqualTo(1 << 19);
  }

  @ParameterizedTest
  @CsvSource({
    "majority,3,2",
    "majority,5,3",
    "strong,5,3",
    "all,3,3",
    "1,3,1",
    "3,3,3",
    "2,5,2",
    "majority,0,0",
    "eventual,3,1",
    "consistent_prefix,3,2",
    "consistent_prefix,1,1",
    "session,3,2",
    "bounded_staleness,3,2"
  })
  void aQuorumMeansSoManyOfTheVoters(String text, int voters, int copies) {
    assertThat(QuorumSize.parse(text).among(voters)).isEqualTo(copies);
  }

  @Test
  void aNodeIdGoesIntoHeadersAndMayNotBreakThem() {
    assertThatThrownBy(() -> new GatewaySettings.Identity("a\r\nb", "r", "d", Exposure.LOOPBACK))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
