package folkmoot.gateway.routes;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.routes.common.Body;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** A body on a slow link is awaited, but one that only trickles is not. */
class BodySinkTest {
  private static final ActorTestKit KIT = ActorTestKit.create(ManualTime.config());
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  /** Sends two pieces at the start, and again after 6 s. The body ends after 12 s. */
  private static Body send(int bytes) {
    Semaphore taken = new Semaphore(0);
    var stream =
        Source.<ByteString>queue(8)
            .toMat(new BodySink(1 << 20, 0, 1 << 20, TIMEOUT, taken::release), Keep.both())
            .run(KIT.system());
    for (int round = 0; round < 2; round++) {
      stream.first().offer(ByteString.fromArray(new byte[bytes]));
      // The sink is done with one piece when it takes the next.
      stream.first().offer(ByteString.fromArray(new byte[1]));
      taken.acquireUninterruptibly(2);
      ManualTime.get(KIT.system()).timePasses(Duration.ofSeconds(6));
    }
    stream.first().complete();
    return stream.second().toCompletableFuture().join();
  }

  @Test
  void aBodyThatAdvancesMayTakeLongerThanTheTimeout() {
    assertThat(send(64 << 10)).isInstanceOf(Body.Whole.class);
  }

  @Test
  void aBodyThatTricklesIsTooSlow() {
    assertThat(send(100)).isInstanceOf(Body.TooSlow.class);
  }
}
