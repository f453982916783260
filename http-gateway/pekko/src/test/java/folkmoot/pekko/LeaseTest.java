package folkmoot.pekko;

import static folkmoot.pekko.Fixture.failure;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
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
    assertThat(within(bob.release())).as("while another owner holds it").isFalse();
    assertThat(List.of(ann.checkLease(), bob.checkLease())).containsExactly(true, false);
    assertThat(within(ann.release())).isTrue();
    assertThat(within(bob.acquire())).isTrue();
    assertThat(List.of(ann.checkLease(), bob.checkLease())).containsExactly(false, true);
  }

  @Test
  void aNewProcessOfTheSameOwnerIsToldThatTheLeaseIsNotFree() {
    var earlier =
        within(Fixture.NODE.client().lock("a b+c", "ann", Fixture.PATIENCE)).orElseThrow();
    Lease restarted = lease(system, "a b+c", "ann");

    assertThat(within(restarted.release())).isFalse();
    within(earlier.release());
    assertThat(within(restarted.release())).isTrue();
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
            folkmoot.pekko.urls = ["%s"]
            folkmoot.pekko.lease { heartbeat-timeout = %2$ds, lease-operation-timeout = %2$ds }
            """
                .formatted(link.url(), ttlSeconds));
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
  void theLeaseOfAnActorSystemThatHasEndedRunsOut() {
    Config config =
        Fixture.config(
            "unused",
            "folkmoot.pekko.lease { heartbeat-timeout = 3s, lease-operation-timeout = 3m }");
    ActorSystem ending =
        ActorSystem.create(
            "ending",
            ActorSystemSetup.create(
                BootstrapSetup.create(config), FolkmootSetup.create(Fixture.NODE.client())));
    Lease ann = lease(ending, "ended", "ann");
    assertThat(within(ann.acquire())).isTrue();
    Fixture.stop(ending);
    var next = Fixture.NODE.client().lock("ended", "bob", Fixture.PATIENCE, Fixture.PATIENCE);
    assertThat(within(next)).isPresent();
    assertThat(ann.checkLease()).isFalse();
  }

  @Test
  void aNameAboveTheLimitFailsWithTheLimit() {
    assertThat(failure(lease(system, "x".repeat(201), "ann").acquire()))
        .isInstanceOf(LeaseException.class)
        .hasMessageContaining("200 bytes");
  }
}
