package folkmoot.protocol.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each walk of a value allocates about as much for a deep value as for a flat one of its size. */
class JsonCostTest {
  private static final Map<String, Function<String, ?>> WALKS =
      Map.of(
          "canonical", text -> JsonValue.canonical(text.getBytes(UTF_8)).orElseThrow(),
          "fields", text -> JsonValue.canonicalFields(text.getBytes(UTF_8)).orElseThrow(),
          "tree", text -> JsonValue.parse(text.getBytes(UTF_8)).orElseThrow().text(),
          "comparison", text -> JsonParser.forComparison(text.getBytes(UTF_8)).orElseThrow(),
          "patch", text -> JsonValue.mergePatch(text, text),
          "patch of another field", text -> JsonValue.mergePatch(text, "{\"z\":1}"),
          "patch of nothing", text -> JsonValue.mergePatch("null", text));

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "{\"a\": } 500",
        "{\"a\":[ ]} 250",
        "{\"b\":1,\"a\": } 500",
        "{\"a\":1,\"a\": } 500"
      })
  void depthCostsLittle(String open, String close, int levels) {
    String core = '"' + "x".repeat(200_000) + '"';
    String flat = open + core + close;
    String deep = open.repeat(levels) + core + close.repeat(levels);
    WALKS.forEach((name, walk) -> {
      // A patch takes only canonical texts.
      boolean isPatch = name.startsWith("patch");
      long ofFlat = allocated(walk, isPatch ? canonical(flat) : flat);
      assertThat(allocated(walk, isPatch ? canonical(deep) : deep)).as(name).isLessThan(5 * ofFlat);
    });
  }

  private static String canonical(String text) {
    return JsonValue.canonical(text.getBytes(UTF_8)).orElseThrow();
  }

  private static long allocated(Function<String, ?> walk, String text) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    assertThat(walk.apply(text)).isNotNull();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
