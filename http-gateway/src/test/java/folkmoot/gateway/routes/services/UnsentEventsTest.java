package folkmoot.gateway.routes.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.routes.common.StalledClientException;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class UnsentEventsTest {
  private static final ByteString LARGE = ByteString.fromArray(new byte[100_000]);

  private final ActorTestKit kit = ActorTestKit.create();
  private final HeapAccount share =
      CountedHeap.smallest().account(Share.UNSENT_EVENTS).limitTo(LARGE.size());
  private final Set<UnsentEvents> holders = ConcurrentHashMap.newKeySet();
  private final AtomicLong nanos = new AtomicLong();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void aStalledClientIsDisconnectedWhenAnotherFindsNoRoom() {
    UnsentEvents stalled = subscription();
    assertThat(stalled.tryAdd(LARGE)).isTrue();
    CompletableFuture<?> connection =
        stalled
            .releasing(Source.single(LARGE))
            .toMat(Sink.never(), Keep.right())
            .run(kit.system())
            .toCompletableFuture();
    nanos.addAndGet(UnsentEvents.STALL_NANOS);

    assertThat(subscription().tryAdd(LARGE)).isFalse();

    assertThatThrownBy(connection::join).hasCauseInstanceOf(StalledClientException.class);
  }

  private UnsentEvents subscription() {
    return new UnsentEvents(share, holders, nanos::get);
  }
}
