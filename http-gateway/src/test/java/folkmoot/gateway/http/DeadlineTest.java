package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All steps of an HTTP request share its timeout. */
class DeadlineTest {
  private static final String KEYSPACE = "/v1/keyspaces/";
  private static GatewayServerFixture node;

  @BeforeAll
  static void start() {
    node = new GatewayServerFixture();
    String entities = "{\"name\":\"bank\",\"content\":\"entities\",\"partitions\":2}";
    assertThat(node.send("POST", "/v1/keyspaces", entities).statusCode()).isEqualTo(201);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({
    "bank/entities/account/1?timeout=30000, 404",
    "bank/entities/account/1?details=true&timeout=30000, 404",
    "bank/parked?timeout=30000, 200",
    "bank/calls?timeout=30000, 200"
  })
  void aRequestWhoseFirstStepTakesAllItsTimeEndsThere(String path, int usualStatus) {
    node.stepTime = Duration.ZERO;
    assertThat(node.get(KEYSPACE + path).statusCode()).isEqualTo(usualStatus);
    node.stepTime = Duration.ofSeconds(30);
    assertThat(node.get(KEYSPACE + path).statusCode()).isEqualTo(504);
  }
}
