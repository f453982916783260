package folkmoot.protocol.quorum;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class EqualSiblingsTest {
  @Test
  void ofEqualValuesTheLatestIsShown() {
    SortedMap<Dot, Version> versions = new TreeMap<>();
    List<String> values = List.of("a", "b", "a");
    for (int i = 0; i < values.size(); i++)
      versions.put(
          new Dot(new Writer("node-" + i, 1), 1),
          new Version(10 - i, values.get(i).getBytes(UTF_8)));

    assertThat(new KeyState.Siblings(versions, VersionVector.EMPTY).distinct().values())
        .extracting(Version::timeMicros)
        .containsExactly(10L, 9L);
  }
}
