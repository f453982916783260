package folkmoot.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.Move;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SnapshotInstallerTest {
  private static final Voter OLD = new Voter("node-1", "disk-1");
  private static final Voter NEW = new Voter("node-2", "disk-2");

  private static Keyspace.Group growing(String id) {
    SortedSet<Voter> before = new TreeSet<>(List.of(OLD));
    Move move = new Move(before, new TreeSet<>(), new TreeSet<>(), 0);
    return new Keyspace.Group(
        id, before, 1, new TreeSet<>(List.of(OLD, NEW)), Optional.of(move), 0);
  }

  @Test
  void onlyANewCopyOfAKeyspaceIsSlowedDown() {
    assertThat(SnapshotInstaller.isSlowedDown(growing("orders.1.0"), NEW)).isTrue();
    assertThat(SnapshotInstaller.isSlowedDown(growing("orders.1.0"), OLD)).isFalse();
    assertThat(SnapshotInstaller.isSlowedDown(growing(Keyspace.SYSTEM), NEW)).isFalse();
  }
}
