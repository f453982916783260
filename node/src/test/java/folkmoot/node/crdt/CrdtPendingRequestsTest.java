package folkmoot.node.crdt;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.crdt.Peers.Peer;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Update;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store that can no longer serve a pending request tells its client what may have happened. */
@Tag("slow")
@Tag("long")
class CrdtPendingRequestsTest {
  private static final Served BY_A = new Served("a", Role.PEER, Optional.empty());

  @TempDir Path folder;
  private Peers peers;
  private Peer a;
  private CompletionStage<ClientReply> update;
  private CompletionStage<ClientReply> read;

  /** Both requests wait for a node that does not hear them. */
  @BeforeEach
  void beginAnUpdateAndARead() throws IOException {
    peers = new Peers(folder, 2);
    a = peers.start("a");
    Peer b = peers.start("b");
    peers.form(a, b);
    b.deafTo(a);
    Breadth all = new Breadth.All();
    Operation increment = new Operation.Merge("views", "g_counter", new Update.Increment(1), all);
    update = a.ask(Peers.GROUP, increment, PATIENCE);
    read = a.ask(Peers.GROUP, new Operation.ReadMerged("views", all), PATIENCE);
    // The store takes requests in their order, so both are pending once it shows the update.
    a.awaitNumber("views", 1);
  }

  @AfterEach
  void stopNodes() {
    peers.close();
  }

  @Test
  void anUpdateIsUnknownIfItsGroupMovesAway() {
    SortedSet<Voter> others = new TreeSet<>(List.of(new Voter("c", "disk-c")));
    KeyspaceSettings settings = new KeyspaceSettings("crdt", 1, 1, new TreeSet<>());
    peers.catalog = Optional.of(Catalog.EMPTY.with("things", settings, List.of(others)));

    a.keep();

    String why = "This node is leaving the cluster: ask another one";
    assertThat(Peers.wait(update)).isEqualTo(new ClientReply.Unknown(1, why, BY_A));
    assertThat(Peers.wait(read)).isEqualTo(new ClientReply.Unavailable(1, why, BY_A));
  }

  @Test
  void anUpdateHasNoEffectIfItsKeyspaceIsDropped() {
    a.keep();

    ClientReply dropped = new ClientReply.Unavailable(1, "The keyspace was dropped", BY_A);
    assertThat(Peers.wait(update)).isEqualTo(dropped);
    assertThat(Peers.wait(read)).isEqualTo(dropped);
  }

  @Test
  void anUpdateIsUnknownIfTheReplicatorStops() {
    Cluster.get(a.system).shutdown();

    String why = "This node was removed from the Pekko Cluster, and joins it again";
    assertThat(Peers.wait(update)).isEqualTo(new ClientReply.Unknown(1, why, BY_A));
    assertThat(Peers.wait(read)).isEqualTo(new ClientReply.Unavailable(1, why, BY_A));
  }
}
