package folkmoot.protocol.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.checker.check.CounterOrder.Access;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CounterOrderTest {
  /**
   * An operation is its times and its accesses: {@code a+2} increments a to 2, {@code a=2} reads 2.
   */
  private static CounterOrder of(String operations) {
    CounterOrder order = new CounterOrder();
    for (String operation : operations.split("; ", -1)) {
      List<String> words = List.of(operation.split(" ", -1));
      if (words.get(0).equals("unknown")) order.unknown(words.get(1));
      else
        order.answered(
            operation,
            Long.parseLong(words.get(0)),
            Long.parseLong(words.get(1)),
            words.stream()
                .skip(2)
                .map(word ->
                    new Access(
                        word.substring(0, 1),
                        word.charAt(1) == '+',
                        Long.parseLong(word.substring(2))))
                .toList());
    }
    return order;
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "half of a transaction, 0 9 a+1 b+1; 0 9 a=1 b=0, before themselves",
    "write skew, 0 9 a=0 b+1; 0 9 b=0 a+1, before themselves",
    "a stale read, 0 1 a+1; 2 3 a=0, before themselves",
    "an order against real time, 0 1 a+1; 2 3 b+1; 0 9 a=0 b=1, before themselves",
    "a lost increment, 0 9 a+1; 0 9 a+1, twice",
    "a doubled increment, 0 1 a+1; 2 3 a=2, after only 1",
    "a doubled unknown increment, unknown a; 2 3 a=2, after only 0"
  })
  void itFinds(String fault, String operations, String violation) {
    assertThat(of(operations).judge()).singleElement().asString().contains(violation);
  }

  @Test
  void concurrentAndUnknownOperationsMayComeInAnyOrder() {
    assertThat(of("0 9 a+2 b=1; 1 9 a+1 b+1; 2 3 a=0; 2 9 a=1 b=1; unknown b; 9 10 b+3").judge())
        .isEmpty();
  }

  @Test
  void aLongHistoryNeedsNoDeepStack() {
    CounterOrder order = new CounterOrder();
    for (int sum = 50_000; sum > 0; sum--)
      order.answered("", 2L * sum, 2L * sum + 1, List.of(new Access("a", true, sum)));
    assertThat(order.judge()).isEmpty();
  }
}
