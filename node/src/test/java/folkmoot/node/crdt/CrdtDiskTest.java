package folkmoot.node.crdt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.crdt.MalformedValueException;
import folkmoot.crdt.OrSet;
import folkmoot.crdt.ReplicaId;
import folkmoot.node.Poll;
import folkmoot.node.store.rocks.SyncedRocks;
import folkmoot.protocol.raft.Voter;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrdtDiskTest {
  private static final Voter OWNER = new Voter("a", "disk");
  private static final ReplicaId FIRST = CrdtDisk.replica(OWNER, 1);

  @TempDir private Path folder;

  @Test
  void older_releases_open_the_disk_until_it_has_a_compact_value() throws Exception {
    OrSet set = OrSet.EMPTY.add(FIRST, "1");
    write(set, 1);
    assertThat(ownerAsOlderReleasesReadIt()).isEqualTo(FIRST);

    write(set.compacted(), 2);
    assertThatThrownBy(this::ownerAsOlderReleasesReadIt)
        .isInstanceOf(MalformedValueException.class);

    write(set, 3);
  }

  @Test
  void a_full_disk_refuses_values_but_takes_fences_and_drops() throws Exception {
    List<Row> rows = List.of(Row.part("bucket", "key", OrSet.CODEC.encode(OrSet.EMPTY)));
    try (CrdtDisk disk = CrdtDisk.open(folder, OWNER, 1)) {
      disk.guard(() -> false);
      assertThatThrownBy(() -> disk.write(new TreeSet<>(), rows)).hasMessageContaining("reserve");
      assertThat(disk.trouble()).contains("the disk is full");

      disk.raise("group", new Fence(1, false));
      disk.write(new TreeSet<>(List.of("bucket")), List.of(Row.head("bucket", Rows.deleted())));
      assertThat(disk.trouble()).isEmpty();
    }
  }

  /** The actor that asks shares its thread with the HTTP server. */
  @Test
  void what_is_known_of_the_disk_does_not_wait_for_a_write() throws Exception {
    List<Row> rows = List.of(Row.part("bucket", "key", OrSet.CODEC.encode(OrSet.EMPTY)));
    try (CrdtDisk disk = CrdtDisk.open(folder, OWNER, 1)) {
      disk.is("bucket", true);
      Supplier<Boolean> knowsAll =
          () ->
              disk.names(any -> true).contains("bucket")
                  && disk.namesAfter("", any -> true, 1).contains("bucket")
                  && disk.disks().decisions() == 0;
      // The guard is called in the middle of a write.
      disk.guard(() ->
          CompletableFuture.supplyAsync(knowsAll)
              .completeOnTimeout(false, Poll.PATIENCE.toSeconds(), TimeUnit.SECONDS)
              .join());
      disk.write(new TreeSet<>(), rows);
      assertThat(disk.trouble()).isEmpty();
    }
  }

  private void write(OrSet set, long incarnation) throws Exception {
    try (CrdtDisk disk = CrdtDisk.open(folder, OWNER, incarnation)) {
      assertThat(disk.replica()).isEqualTo(FIRST);
      disk.write(new TreeSet<>(), List.of(Row.part("bucket", "key", OrSet.CODEC.encode(set))));
    }
  }

  private ReplicaId ownerAsOlderReleasesReadIt() throws Exception {
    try (SyncedRocks database = new SyncedRocks(folder)) {
      return new folkmoot.crdt.ValueReader(database.get(new byte[] {0})).replica();
    }
  }
}
