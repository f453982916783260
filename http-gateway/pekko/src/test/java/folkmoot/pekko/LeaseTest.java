package folkmoot.pekko;

import static folkmoot.pekko.Fixture.failure;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.coordination.lease.LeaseException;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("long")
class LeaseTest {
  private static final ActorSystem system =
      Fixture.application("unused", "folkmoot.pekko.lease.lease-operation-timeout = 3m");

  @AfterAll
  static void stop() {
    Fixture.stop(system);
  }

  private static Lease lease(ActorSystem of, String name, String owner) {
    return LeaseProvider.get(of).getLease(name, "folkmoot.pekko.lease", owner);
  }

  @Test
  void oneOwnerHoldsItUntilItsRelease() {
    Lease ann = lease(system, "shop-singleton-pekko://shop/system/one", "ann");
    Lease bob = lease(system, "shop-singleton-pekko://shop/system/one", "bob");
    assertThat(within(ann.release())).isTrue();
    CompletionStage<Boolean> first = ann.acquire();
    assertThat(within(ann.acquire())).as("the holder again").isTrue();
    assertThat(within(first)).isTrue();
    assertThat(within(bob.acquire())).isFalse();
    assertThat(within(bob.release())).isTrue();
    assertThat(List.of(ann.checkLease(), bob.checkLease())).containsExactly(true, false);
    assertThat(within(ann.release())).isTrue();
    assertThat(within(bob.acquire())).isTrue();
    assertThat(List.of(ann.checkLease(), bob.checkLease())).containsExactly(false, true);
  }

  /** A sixth of the TTL is left for the callback, so a slower machine needs a longer TTL. */
  @Test
  void aHolderThatIsCutOffHearsOfTheLossBeforeTheNextGrant() throws IOException {
    within(lease(system, "makes the services", "bob").acquire());
    for (long ttlSeconds = 3; !hearsOfTheLossInTime(ttlSeconds); ttlSeconds *= 2)
      assertThat(2 * ttlSeconds).as("the next TTL").isLessThan(Fixture.PATIENCE.toSeconds());
  }

  private static boolean hearsOfTheLossInTime(long ttlSeconds) throws IOException {
    Link link = new Link(Fixture.NODE.httpPort());
    ActorSystem cutOff =
        Fixture.application(
            "unused",
            """
            folkmoot.pekko.urls = ["http://127.0.0.1:%d"]
            folkmoot.pekko.lease { heartbeat-timeout = %2$ds, lease-operation-timeout = %2$ds }
            """
                .formatted(link.port(), ttlSeconds));
    try {
      String name = "cut " + ttlSeconds;
      Lease ann = lease(cutOff, name, "ann");
      CompletableFuture<Optional<Throwable>> lost = new CompletableFuture<>();
      if (!within(ann.acquire(lost::complete).exceptionally(late -> false))) return false;
      link.cut();
      var next = Fixture.NODE.client().lock(name, "bob", Fixture.PATIENCE, Fixture.PATIENCE);
      assertThat(within(next)).isPresent();
      boolean hasHeard = lost.isDone();
      assertThat(ann.checkLease()).isFalse();
      assertThat(within(lost)).containsInstanceOf(LeaseException.class);
      assertThat(failure(ann.acquire())).isInstanceOf(LeaseException.class);
      return hasHeard;
    } finally {
      link.cut();
      Fixture.stop(cutOff);
    }
  }

  @Test
  void aNameAboveTheLimitFailsWithTheLimit() {
    assertThat(failure(lease(system, "x".repeat(201), "ann").acquire()))
        .isInstanceOf(LeaseException.class)
        .hasMessageContaining("200 bytes");
  }

  /** Passes connections on to the node until it is cut. */
  private static final class Link {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

    Link(int target) throws IOException {
      inThread(
          () -> {
            while (true) {
              Socket client = server.accept();
              Socket node = new Socket(InetAddress.getLoopbackAddress(), target);
              sockets.addAll(List.of(client, node));
              if (server.isClosed()) cut();
              inThread(() -> client.getInputStream().transferTo(node.getOutputStream()));
              inThread(() -> node.getInputStream().transferTo(client.getOutputStream()));
            }
          });
    }

    private static void inThread(Callable<?> untilCut) {
      new Thread(new FutureTask<>(untilCut)).start();
    }

    int port() {
      return server.getLocalPort();
    }

    void cut() throws IOException {
      server.close();
      for (Socket socket : sockets) socket.close();
    }
  }
}
