package folkmoot.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class QuickGossipTest {
  @Test
  void eachChangeIsFollowedByALimitedNumberOfRounds() {
    TestInbox<Object> core = TestInbox.create();
    BehaviorTestKit<Object> kit =
        BehaviorTestKit.create(
            Behaviors.withTimers(timers -> QuickGossip.gossiping(core.getRef(), timers, 0)));
    for (int change = 0; change < 2; change++) {
      kit.run("a change");
      kit.run("another one at the same time");
      for (int tick = 0; tick < 2 * QuickGossip.ROUNDS; tick++)
        for (Effect effect : kit.getAllEffects())
          if (effect instanceof Effect.TimerScheduled<?> timer) {
            timer.send().apply();
            kit.runOne();
          }
      assertThat(core.getAllReceived()).hasSize(QuickGossip.ROUNDS);
    }
  }
}
