package folkmoot.node.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.Poll;
import folkmoot.node.crdt.Peers.Peer;
import folkmoot.node.engine.Engine;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Shown;
import folkmoot.protocol.merge.Update;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves a group between stores. No gossip runs between them, so it cannot hide a fault. */
@Tag("slow")
@Tag("long")
class CrdtMoveTest {
  private static final Breadth MAJORITY = new Breadth.Majority();
  private static final Update ONE = new Update.Increment(1);

  @TempDir Path folder;

  @Test
  void whatALeavingNodeAcknowledgedIsOnTheNewDiskWhenTheMoveEnds() throws IOException {
    try (Peers peers = new Peers(folder, 1)) {
      Peer old = peers.start("old");
      Peer added = peers.start("added");
      Keyspace.Group before = new Keyspace.Group(Peers.GROUP, disks(old));
      old.keep(before);
      // Each text is an entry, so they take several pages.
      for (int i = 0; i < 40; i++) old.update("t" + i, "text", new Update.Insert(0, "text " + i));
      AtomicInteger sent = new AtomicInteger();
      peers.isLost = (node, message) -> sent.incrementAndGet() % 5 == 0;
      List<CompletionStage<ClientReply>> underWay = new ArrayList<>();
      for (int i = 0; i < 200; i++) underWay.add(Peers.increment(old, "count", 1));

      Keyspace.Group moving = before.movingTo(disks(added));
      keep(moving, old, added);

      assertThat(old.update("count", "g_counter", ONE)).isInstanceOf(ClientReply.Unavailable.class);
      assertThat(underWay).allMatch(reply -> Peers.wait(reply) instanceof ClientReply.Merged);
      awaitDone(peers, moving);
      added.kill();
      old.kill();
      added = peers.start("added");
      assertThat(added.shown("count")).isEqualTo(Peers.number(200));
      for (int i = 0; i < 40; i++)
        assertThat(added.shown("t" + i)).isEqualTo(new Shown.Text("text " + i));

      old = peers.start("old");
      old.keep(before);
      assertThat(old.update("count", "g_counter", ONE))
          .as("with an older catalog")
          .isInstanceOf(ClientReply.Unavailable.class);

      Keyspace things =
          new Keyspace(
              "things",
              1,
              new KeyspaceSettings("crdt", 1, 1, new TreeSet<>()),
              List.of(moving.moved()));
      peers.catalog =
          Optional.of(
              new Catalog(
                  1,
                  Optional.empty(),
                  DiskAssignments.NONE,
                  5,
                  new TreeMap<>(),
                  new TreeMap<>(Map.of("things", things))));
      old.keep();
      old.system.tell(new Engine.DeleteGroups(group -> true));
      old.keep(before);
      assertThat(old.shown("count")).as("a deletion would spread").isEqualTo(Peers.number(200));
    }
  }

  @Test
  void aMajorityCountsNeitherAnEmptyDiskNorALaterRevision() throws IOException {
    try (Peers peers = new Peers(folder, 3)) {
      Peer a = peers.start("a");
      Peer b = peers.start("b");
      Peer c = peers.start("c");
      peers.form(a, b, c);
      for (Peer peer : List.of(a, b, c)) peer.deafTo(a, b, c);
      SortedSet<Voter> founders = disks(a, b);
      founders.add(new Voter("c", "lost-disk"));
      Keyspace.Group before = new Keyspace.Group(Peers.GROUP, founders).moved();
      Keyspace.Group moving = before.movingTo(disks(a, b, c));
      // This stands for an update that a and the lost disk have acknowledged.
      a.update("count", "g_counter", ONE);
      Operation read = new Operation.ReadMerged("count", MAJORITY);
      Duration briefly = Duration.ofMillis(400);

      peers.isLost = (node, message) -> node.equals("a");
      a.keep(before);
      keep(moving, b, c);
      assertThat(b.get(read, briefly)).isInstanceOf(ClientReply.Unavailable.class);

      peers.isLost = (node, message) -> false;
      assertThat(a.get(new Operation.Merge("other", "g_counter", ONE, MAJORITY), briefly))
          .isInstanceOf(ClientReply.Unknown.class);
      assertThat(value(b.read("count", MAJORITY))).isEqualTo(Peers.number(1));
      assertThat(peers.notices).isEmpty();

      a.keep(moving);
      awaitDone(peers, moving);
      assertThat(c.shown("count")).isEqualTo(Peers.number(1));
      keep(moving.moved(), a, b, c);
      peers.isLost = (node, message) -> node.equals("b");
      assertThat(value(a.update("note", "text", new Update.Insert(0, "hi"), MAJORITY)))
          .isEqualTo(new Shown.Text("hi"));
      peers.isLost = (node, message) -> node.equals("a");
      assertThat(b.shown("note")).isNull();
      assertThat(value(b.read("note", MAJORITY))).isEqualTo(new Shown.Text("hi"));
    }
  }

  private static Shown value(ClientReply reply) {
    assertThat(reply).isInstanceOf(ClientReply.Merged.class);
    return ((ClientReply.Merged) reply).value();
  }

  private static void awaitDone(Peers peers, Keyspace.Group moving) {
    Engine.Notice done = new Engine.StepDone(moving.id(), moving.revision(), true);
    Poll.until("the move ends", () -> peers.notices.contains(done));
  }

  private static void keep(Keyspace.Group group, Peer... peers) {
    for (Peer peer : peers) peer.keep(group);
  }

  private static SortedSet<Voter> disks(Peer... peers) {
    SortedSet<Voter> disks = new TreeSet<>();
    for (Peer peer : peers) disks.add(peer.self);
    return disks;
  }
}
