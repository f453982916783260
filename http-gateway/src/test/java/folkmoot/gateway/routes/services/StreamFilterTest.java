package folkmoot.gateway.routes.services;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.stream.Slices;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamFilterTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'\\ud83d':1,'tags':['red']}",
        "{'tags':['\\ud83d','red']}",
        "{'tags':[1,['blue'],'red']}"
      })
  void whatComesBeforeATagDoesNotHideIt(String data) {
    byte[] json = data.replace('\'', '"').getBytes(UTF_8);
    for (byte[] tags : List.of(json, StreamFilter.tagsOf(json))) {
      assertThat(new StreamFilter(0, "", Slices.ALL, Optional.of("red"), false).wantsTags(tags))
          .isTrue();
      assertThat(new StreamFilter(0, "", Slices.ALL, Optional.of("blue"), false).wantsTags(tags))
          .isFalse();
    }
  }
}
