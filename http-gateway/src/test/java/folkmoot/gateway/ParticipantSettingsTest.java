package folkmoot.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParticipantSettingsTest {
  private static SortedMap<String, ParticipantSettings> read(String block) {
    return ParticipantSettings.readAll(
        ConfigFactory.parseString("folkmoot.participants {" + block.replace('`', '"') + "}"));
  }

  @Test
  void thereAreNoneByDefault() {
    assertThat(TestSettings.with().participants()).isEmpty();
  }

  @Test
  void aParticipantDoesNotPrintItsSecrets() {
    ParticipantSettings pay =
        read("pay { url = `https://pay.example/api/`, headers.Key = hidden }").get("pay");
    assertThat(pay.url()).hasToString("https://pay.example/api");
    assertThat(pay.maxInFlight()).isEqualTo(32);
    assertThat(pay.headers()).containsEntry("Key", "hidden");
    assertThat(pay.toString()).doesNotContain("hidden");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "pay = hidden | .pay",
        "`a hidden`.url = x | ''",
        "pay {} | .pay.url",
        "pay.uri = hidden | .pay",
        "pay.url = `ftp://hidden` | .pay.url",
        "pay.url = `http://me:hidden@a` | .pay.url",
        "pay.url = `http://a?hidden` | .pay.url",
        "pay.url = `http://a/%hidden` | .pay.url",
        "pay.url = `http://a/b/..` | .pay.url",
        "pay.url = `http://a:70000` | .pay.url",
        "pay { url = `http://a`, max-in-flight = 0 } | .pay.max-in-flight = \"0\"",
        "pay { url = `http://a`, timeout = 2d } | .pay.timeout = \"2d\"",
        "pay { url = `http://a`, headers = hidden } | .pay.headers",
        "pay { url = `http://a`, headers.Host = hidden } | .pay.headers.Host",
        "pay { url = `http://a`, headers.Key = [hidden] } | .pay.headers.Key",
        "pay { url = `http://a`, headers.Key = `hidden\\nA: b` } | .pay.headers.Key"
      })
  void anErrorNamesTheKeyAndNoSecret(String block, String key) {
    assertThatThrownBy(() -> read(block))
        .hasMessageStartingWith("folkmoot.participants" + key + " is refused: allowed is")
        .hasMessageNotContaining("hidden")
        .hasNoCause();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pay {}                                            | it is empty
          pay.uri = a                                       | the key uri
          pay.url = `pay.example`                           | does not begin with http:// or https://
          pay.url = `http://me:pw@a`                        | a user name or password
          pay.url = `http://a?b`                            | a query
          pay.url = `http://a:70000`                        | its port
          pay.url = `http://pay$service`                    | its host
          pay.url = `http://a/b/..`                         | its path
          pay { url = `http://a`, headers.`A B` = c }       | a space as character 2
          pay { url = `http://a`, headers.Key = `a\\nb` }   | a line break as character 2
          """)
  void anErrorNamesThePartThatIsWrong(String block, String words) {
    assertThatThrownBy(() -> read(block)).hasMessageContaining(words);
  }

  @Test
  void aHostMayHaveAnUnderscore() {
    assertThat(read("pay.url = `http://pay_service:8080`").get("pay").url())
        .hasToString("http://pay_service:8080");
    for (String port : new String[] {"0", "70000", "x"})
      assertThatThrownBy(() -> read("pay.url = `http://pay_service:" + port + "`"))
          .hasMessageContaining("its port");
  }
}
