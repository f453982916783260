package folkmoot.node.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class FineAlarmTest {
  private static final ActorTestKit KIT = ActorTestKit.create(ManualTime.config());

  private final PreciseTimer alarm = new PreciseTimer("fine-alarm-test");
  private final TestProbe<Integer> probe = KIT.createTestProbe();

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  /**
   * The scheduler of the actor system, whose ticks would make the alarm late, stands still here.
   */
  @Test
  void it_is_never_early_and_needs_no_tick_of_the_scheduler() {
    for (int round = 0; round < 50; round++) assertThat(millisForFive()).isGreaterThanOrEqualTo(5);
  }

  private double millisForFive() {
    long from = System.nanoTime();
    alarm.tell(probe.ref(), 0, Duration.ofMillis(5));
    probe.expectMessage(0);
    return (System.nanoTime() - from) / 1e6;
  }

  @Test
  void who_is_told_at_the_same_time_is_told_in_the_order_of_the_asking() {
    for (int number = 0; number < 100; number++) alarm.tell(probe.ref(), number, Duration.ZERO);
    for (int number = 0; number < 100; number++) probe.expectMessage(number);
  }
}
