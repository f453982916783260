package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.testkit.Moot;
import folkmoot.testkit.TestCluster;
import folkmoot.testkit.TestNode;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Raft §7: who was away while the log was let go of gets a snapshot, and the log goes on. */
@Tag("long")
class SnapshotTest {
  private static final Duration LONG = Duration.ofSeconds(10);

  private final TestCluster cluster = Moot.of(3).seed(11).spareEntries(3).start();
  private final TestNode leader = cluster.awaitLeader();
  private final TestNode away = cluster.others(leader).get(0);

  @AfterEach
  void close() {
    cluster.close();
  }

  private void writes(int count) {
    writes(cluster, count);
  }

  private static void writes(TestCluster cluster, int count) {
    for (int i = 0; i < count; i++) {
      String value = String.format(Locale.ROOT, "\"%s\"", cluster.now());
      assertThat(cluster.client("a").put("key-" + i % 7, value).atLeader().await()).isPresent();
    }
  }

  private boolean hasInstalled() {
    return cluster.trace().stream()
        .anyMatch(line -> line.contains(away.id() + " has installed the snapshot"));
  }

  @Test
  void aDeadFollowerDoesNotHoldTheLogAndComesBackBySnapshot() {
    cluster.crash(away);
    writes(40);
    cluster.run(Duration.ofSeconds(2));
    cluster.restart(away);
    assertThat(cluster.runUntil(this::hasInstalled, LONG)).isTrue();
    writes(5);
    cluster.verify();
  }

  @Test
  void aCrashBetweenTheLogsNewBeginningAndTheStatesLeavesNoMix() {
    cluster.crash(away);
    writes(40);
    cluster.run(Duration.ofSeconds(2));
    cluster.restart(away);
    cluster.slowDisk(away, LONG);
    String begins = away.id() + " takes in a snapshot";
    assertThat(
            cluster.runUntil(
                () -> cluster.trace().stream().anyMatch(line -> line.contains(begins)), LONG))
        .isTrue();
    assertThat(hasInstalled()).isFalse();
    cluster.crash(away);
    cluster.restart(away);
    writes(5);
    cluster.verify();
  }

  @Test
  void aTransferGoesOnWhenTheLeaderChanges() {
    cluster.crash(away);
    writes(40);
    cluster.run(Duration.ofSeconds(2));
    cluster.restart(away);
    cluster.runUntil(() -> cluster.trace().stream().anyMatch(l -> l.contains("Fetch")), LONG);
    cluster.handOver(leader);
    assertThat(cluster.runUntil(this::hasInstalled, LONG)).isTrue();
    cluster.verify();
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void theLogIsKeptUntilTheReceiverHasCaughtUp() {
    try (TestCluster busy = Moot.of(3).seed(11).spareEntries(3).oneEntryInAMessage().start()) {
      TestNode receiver = busy.others(busy.awaitLeader()).get(0);
      // The trace has only the latest events.
      Set<String> fetched = new TreeSet<>();
      IntSupplier snapshots =
          () -> {
            busy.trace().stream()
                .filter(line -> line.contains(receiver.id() + " takes in a snapshot"))
                .forEach(fetched::add);
            return fetched.size();
          };
      busy.crash(receiver);
      // The transfer takes longer than a heartbeat, so the leader learns where the snapshot ends.
      busy.client("a").put("large", "\"" + "x".repeat(20_000) + "\"").atLeader().await();
      writes(busy, 40);
      busy.run(Duration.ofSeconds(2));
      busy.restart(receiver);

      assertThat(busy.runUntil(() -> snapshots.getAsInt() == 1, LONG)).isTrue();
      busy.slowDisk(receiver, LONG);
      busy.pause(receiver, Duration.ofSeconds(3));
      writes(busy, 200);

      assertThat(busy.runUntil(() -> snapshots.getAsInt() > 1, LONG)).as("%s", fetched).isFalse();
      busy.verify();
    }
  }
}
