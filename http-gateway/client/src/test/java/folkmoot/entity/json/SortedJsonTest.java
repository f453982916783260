package folkmoot.entity.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SortedJsonTest {
  record Command(Object any, Set<List<Integer>> set) {}

  /** Nodes store a hash of this text, so it must never change. */
  @Test
  void theTextIsThatOfEarlierReleases() {
    String json = "{'set':[[2],[1,3],[]],'any':{'a':[2,1,{}],'a b':'x','a\\'':null,'':{'z':1}}}";
    assertThat(
            SortedJson.WITHOUT_MODULES.of(Command.class, json.replace('\'', '"').getBytes(UTF_8)))
        .contains(
            "{'any':{'':{'z':1},'a b':'x','a':[2, 1, {}],'a\\'':null},'set':[[1, 3], [2], []]}"
                .replace('\'', '"'));
  }

  @Test
  void numbersHaveTheTextsThatTheyHadOnJava17() {
    byte[] json = "[1.9999999999999998E23,2.0E23,2.0E22,1.50,0.1]".getBytes(UTF_8);
    assertThat(SortedJson.always(Object.class, json))
        .isEqualTo("[1.9999999999999998E23, 2.0E+23, 2.0E22, 1.50, 0.1]");
  }

  @Test
  void depthCostsLittle() {
    // This loads the classes.
    allocated(1);
    assertThat(allocated(250)).isLessThan(5 * allocated(1));
  }

  private static long allocated(int levels) {
    String any =
        "{\"b\":1,\"a\":[".repeat(levels) + '"' + "x".repeat(200_000) + '"' + "]}".repeat(levels);
    byte[] json = ("{\"any\":" + any + "}").getBytes(UTF_8);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    assertThat(SortedJson.WITHOUT_MODULES.of(Command.class, json)).isPresent();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
