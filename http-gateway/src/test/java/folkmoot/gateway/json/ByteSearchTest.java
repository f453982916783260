package folkmoot.gateway.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ByteSearchTest {
  private static int first(byte[] text, int from, int to, IntPredicate isWanted) {
    return IntStream.range(from, to).filter(at -> isWanted.test(text[at])).findFirst().orElse(to);
  }

  @Test
  void eachSearchFindsWhatALoopFinds() {
    Random chance = new Random(1);
    for (int round = 0; round < 20_000; round++) {
      byte[] text = "x !#[]".repeat(5).getBytes(StandardCharsets.US_ASCII);
      for (int odd = chance.nextInt(4); odd > 0; odd--)
        text[chance.nextInt(text.length)] =
            (byte)
                (chance.nextBoolean() ? chance.nextInt(256) : "\n\r\"\\".charAt(chance.nextInt(4)));
      int from = chance.nextInt(10);
      int to = from + chance.nextInt(text.length - from + 1);
      assertThat(
              List.of(
                  ByteSearch.lineEnd(text, from, to),
                  ByteSearch.lineFeed(text, from, to),
                  ByteSearch.endOfPlainText(text, from, to)))
          .containsExactly(
              first(text, from, to, each -> each == '\n' || each == '\r'),
              first(text, from, to, each -> each == '\n'),
              first(text, from, to, each -> each < ' ' || each == '"' || each == '\\'));
    }
  }
}
