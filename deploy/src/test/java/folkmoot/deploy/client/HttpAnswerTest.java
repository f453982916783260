package folkmoot.deploy.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An answer shows the values of users as they were written, whatever is in them. */
class HttpAnswerTest {
  private static HttpAnswer answer(String body) {
    return new HttpAnswer(200, new TreeMap<>(), body.getBytes(UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.50", "[ ]", "\"\\ud800\"", "{\"a\":1,\"a\":2}", "1e99999999999"})
  void aFieldKeepsItsText(String value) {
    assertThat(answer("{\"value\": " + value + " ,\"version\":1}\n").rawField("value"))
        .contains(value);
  }

  @Test
  void aValueThatJacksonRefusesHidesNothingElse() {
    JsonNode json = answer("{\"items\":[{\"key\":\"a\",\"value\":1e99999999999}]}").json();
    assertThat(json.at("/items/0/key").asText()).isEqualTo("a");
    assertThat(json.at("/items/0/value")).hasToString("1e99999999999");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<html>", "[1]", "{\"value\":", "{\"value\":1,"})
  void whatIsNoObjectHasNoFields(String body) {
    assertThat(answer(body).rawField("value")).isEmpty();
    assertThat(answer(body).json().has("value")).isFalse();
  }
}
