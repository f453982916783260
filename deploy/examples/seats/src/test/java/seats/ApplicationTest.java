package seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.web.client.RestClient;

@SpringBootTest(
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
    properties = {"folkmoot.temporary=true", "folkmoot.timeout=30s", "server.address=127.0.0.1"})
@ExtendWith(OutputCaptureExtension.class)
class ApplicationTest {
  private final RestClient http;

  ApplicationTest(@LocalServerPort int port) {
    http = RestClient.create("http://127.0.0.1:" + port + "/seats");
  }

  private String get() {
    return http.get().uri("/a1").retrieve().body(String.class);
  }

  private String post(String action, String key) {
    return http.post()
        .uri("/a1/" + action)
        .header("Idempotency-Key", key)
        .exchange(
            (_, answer) -> answer.getStatusCode().value() + " " + answer.bodyTo(String.class));
  }

  @Test
  void aSeatIsSoldOnceAndARetryGetsTheFirstAnswer(CapturedOutput output) {
    assertThat(get()).contains("FREE");
    assertThat(post("reserve?customer=ann", "1")).startsWith("200").contains("RESERVED");
    assertThat(post("reserve?customer=bob", "2"))
        .startsWith("409")
        .contains("command_rejected", "taken", "NOT_APPLIED");

    String sold = post("buy?customer=ann", "3");
    assertThat(sold).startsWith("200").contains("SOLD");
    assertThat(post("buy?customer=ann", "3")).isEqualTo(sold);
    assertThat(post("buy?customer=bob", "3")).startsWith("409").contains("idempotency_key_reused");
    assertThat(post("buy?customer=ann", "4")).startsWith("409").contains("not_reserved");

    assertThat(get()).contains("SOLD", "ann");
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> output.getOut().contains("Ticket a1 for ann"));
  }
}
