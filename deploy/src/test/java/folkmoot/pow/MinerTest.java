package folkmoot.pow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.node.time.Clock;
import folkmoot.pow.rules.Block;
import folkmoot.protocol.metrics.Counter;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

/** The miner keeps to its share, on a clock where each hash takes ten microseconds. */
class MinerTest {
  private static final long HASH_NANOS = 10_000;

  private final Counter hashes = PowMeters.hashes(new PrometheusMeters());
  private final TestInbox<Block> found = TestInbox.create();

  private static Budget budget(String share) {
    return Budget.of(ConfigFactory.parseString("cpu-share = " + share));
  }

  private BehaviorTestKit<Miner.Command> miner(String share) {
    Clock clock =
        new Clock() {
          @Override
          public long nanos() {
            return hashes.total() * HASH_NANOS;
          }

          @Override
          public long wallMillis() {
            return 0;
          }
        };
    return BehaviorTestKit.create(Miner.create(budget(share), clock, hashes, 0));
  }

  private Miner.Mine job(String group, long difficulty) {
    return new Miner.Mine(group, Block.genesis(group, difficulty, 100), 0, found.getRef());
  }

  /** Runs the round of the only timer, and returns the rest before it. */
  private static long round(BehaviorTestKit<Miner.Command> miner) {
    Effect.TimerScheduled<?> timer = miner.expectEffectClass(Effect.TimerScheduled.class);
    assertThat(miner.hasEffects()).isFalse();
    timer.send().apply();
    miner.runOne();
    return timer.delay().toNanos();
  }

  @Test
  void allGroupsTakeTurnsWithinOneShare() {
    BehaviorTestKit<Miner.Command> miner = miner("0.1");
    long rested = 0;
    for (int i = 0; i < 10; i++) {
      miner.run(job("hard-" + i % 2, Long.MAX_VALUE));
      rested += round(miner);
    }
    assertThat(rested).isEqualTo(9 * hashes.total() * HASH_NANOS);

    miner.run(job("easy", 16));
    for (int i = 0; i < 6; i++) round(miner);
    assertThat(found.getAllReceived()).singleElement().matches(block -> block.header().hasProof());
  }

  @Test
  void itRestsWithoutAJobOrAShare() {
    BehaviorTestKit<Miner.Command> idle = miner("0.1");
    idle.run(job("a", 16));
    idle.run(new Miner.Cancel("a"));
    round(idle);
    BehaviorTestKit<Miner.Command> off = miner("0");
    off.run(job("a", 16));
    assertThat(idle.hasEffects() || off.hasEffects()).isFalse();
    assertThat(hashes.total()).isZero();
  }

  @Test
  void aWrongShareIsRefused() {
    for (String share : List.of("-1", "0.001", "5", "NaN", "half"))
      assertThatThrownBy(() -> budget(share)).hasMessageContaining("cpu-share");
  }
}
