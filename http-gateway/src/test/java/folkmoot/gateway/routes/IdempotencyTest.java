package folkmoot.gateway.routes;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.RequestIds;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.protocol.once.Digest;
import java.nio.charset.StandardCharsets;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;

class IdempotencyTest {

  /** The digests are kept by the nodes, and a write may be repeated after an upgrade. */
  @Test
  void aKeyIsTheHeaderAsItStandsQuotesIncluded() throws BadRequest {
    assertThat(key("abc")).isEqualTo(digest("abc"));
    assertThat(key("\"abc\"")).isEqualTo(digest("\"abc\"")).isNotEqualTo(key("abc"));
    assertThat(key("\"abc\";a=1")).isNotEqualTo(key("\"abc\""));
  }

  private static Digest digest(String text) {
    return Digest.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private static Digest key(String header) throws BadRequest {
    HttpRequest request =
        HttpRequest.PUT("/key/a").addHeader(RawHeader.create("Idempotency-Key", header));
    RequestInfo exchange = RequestInfo.of(request, new RequestIds("node-1", 0), true);
    return Idempotency.of(exchange, "keys", "a", new byte[0]).orElseThrow().name();
  }
}
