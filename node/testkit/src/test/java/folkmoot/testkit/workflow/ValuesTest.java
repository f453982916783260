package folkmoot.testkit.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootException;
import folkmoot.entity.Activity;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.WorkflowType;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class ValuesTest extends Flows {
  record Cart(List<String> items) {}

  @Test
  void aValueAtItsLimitFitsEachMessage() {
    var child = WorkflowType.of("child", String.class, String.class, (_, input) -> input);
    var type = type((flow, input) -> flow.child(child, "c", input));
    cluster = builder().types(type.runs(), child.runs()).start();
    var run = cluster.workflow(type, "\"".repeat(128));
    String largest = "x".repeat(31_998);

    assertThat(failure(run.start(largest + "x")))
        .returns("too_large", FolkmootException::code)
        .hasMessageContaining("32000");
    cluster.await(run.start(largest));
    assertThat(result(run)).isEqualTo(largest);
  }

  @Test
  void aResultThatCannotBeStoredIsNotAskedForAgain() {
    Activity<String, String> get = Activity.of("get", String.class, String.class);
    AtomicInteger attempts = new AtomicInteger();
    var type = type((flow, input) -> flow.run(get, input));
    cluster =
        builder(type)
            .activities(
                get.with((_, _) -> attempts.incrementAndGet() == 1 ? "x".repeat(40_000) : "small"))
            .start();
    var run = start(type, "r");

    assertThat(stuck(run, "no_result").text()).contains("get", "32 KiB");
    assertThat(failure(run.result(Duration.ofSeconds(5))))
        .returns("timeout", FolkmootException::code)
        .hasMessageContaining("flow/r is stuck");
    assertThat(attempts).hasValue(1);
    cluster.operate(run).retry();
    assertThat(result(run)).isEqualTo("small");
  }

  @Test
  void aRoundMayReadButNotChangeWhatARecordHolds() {
    var run =
        start(
            type((flow, _) -> {
              List<String> results = flow.parallel(List.of("a"), item -> flow.run(WORK, item));
              RandomGenerator random = flow.random();
              Cart cart = new Cart(new ArrayList<>(results));
              flow.loop(
                  "fine",
                  Integer.class,
                  0,
                  round -> round < 2,
                  round -> round + cart.items().size() + random.nextInt(results.size()));
              flow.loop(
                  "lossy",
                  Integer.class,
                  0,
                  round -> round < 2,
                  round -> cart.items().add(flow.run(WORK, "b")) ? round + 1 : 0);
              return cart.toString();
            }));
    assertThat(stuck(run, "code_failed").text()).contains("lossy", "has changed");
  }

  @Test
  void aWaitMayHaveAnyLength() {
    var run =
        start(
            type((flow, _) -> {
              flow.sleepUntil("past", Instant.MIN);
              flow.receive(Go.class, ChronoUnit.FOREVER.getDuration());
              flow.sleepUntil("for ever", Instant.MAX);
              return "";
            }));
    cluster.await(run.signal(new Go(1)));
    assertThat(info(run).waits()).extracting(RunInfo.Wait::call).containsExactly("sleep for ever");
  }

  @Test
  void aMissingInputAndAStatusOfAnotherClassAreRefused() {
    var type =
        type(
                (flow, input) -> {
                  flow.status(new Cart(List.of(input)));
                  return input;
                })
            .status(Cart.class);
    var run = start(type);

    assertThat(failure(run.status(Go.class))).hasMessageContaining("Cart");
    assertThat(failure(cluster.workflow(type, "none").start(null)))
        .returns("invalid_value", FolkmootException::code)
        .hasMessageContaining("missing");
  }
}
