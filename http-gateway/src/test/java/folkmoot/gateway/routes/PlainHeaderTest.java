package folkmoot.gateway.routes;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.routes.common.PlainHeader;
import org.apache.pekko.http.impl.util.ByteArrayRendering;
import org.apache.pekko.http.scaladsl.model.HttpHeader;
import org.apache.pekko.http.scaladsl.model.headers.RawHeader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainHeaderTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "node-1", "\"7\", a\tb", "Zürich"})
  void hasTheBytesOfARawHeader(String value) {
    assertThat(rendered(new PlainHeader("X-A", value)))
        .isNotEmpty()
        .isEqualTo(rendered(new RawHeader("X-A", value)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\r\nX-B: b", "a\nb", "a\r"})
  void isDroppedIfItHasALineBreak(String value) {
    assertThat(rendered(new PlainHeader("X-A", value))).isEmpty();
  }

  private static byte[] rendered(HttpHeader header) {
    ByteArrayRendering output = new ByteArrayRendering(8);
    output.$tilde$tilde(header);
    return output.get();
  }
}
