package folkmoot.node.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import folkmoot.node.crdt.Peers.Peer;
import folkmoot.node.engine.Engine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.crdt.CrdtMessage;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Shown;
import folkmoot.protocol.merge.Update;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node is dead, or behind a narrow link that remoting and the messages of the stores share. */
@Tag("slow")
@Tag("long")
class CrdtSlowLinkTest {
  private static final int VALUE_BYTES = 50_000;
  private static final int FRAME_BYTES = 256 << 10;
  private static final long MEGABIT = 1_000_000;

  /** So many rounds of 400 kB fill the window of a stalled node, even if it is not late yet. */
  private static final int ROUNDS = 20;

  private final Random random = new Random(1);

  @TempDir Path folder;

  @Test
  void whatWaitsForAStalledNodeHasALimitAndTheValuesConvergeAfterwards() throws IOException {
    try (NarrowPort link = new NarrowPort(FreePorts.next(), 1000 * MEGABIT);
        Peers peers = new Peers(folder, 2)) {
      Peer near = peers.start("near");
      Peer far = peers.startBehind("far", link);
      peers.form(near, far);
      keep(new Keyspace.Group(Peers.GROUP, disks(near, far)), near, far);
      for (String key : List.of("local", "both", "local", "both"))
        assertThat(near.get(merge(key, newValue(), new Breadth.Nodes(2)), Duration.ofMinutes(1)))
            .isInstanceOf(ClientReply.Merged.class);
      // The links have a limit of their own.
      peers.isLost = (node, message) -> true;
      link.stall();

      for (int i = 0; i < 150; i++) {
        set(near, "local", newValue());
        Operation toBoth = merge("both", newValue(), new Breadth.Nodes(2));
        assertThat(near.get(toBoth, Duration.ofMillis(10))).isInstanceOf(ClientReply.Unknown.class);
      }
      List<CompletionStage<ClientReply>> reads = new ArrayList<>();
      Operation read = new Operation.ReadMerged("local", new Breadth.Nodes(2));
      for (int i = 0; i < 100; i++) reads.add(far.ask(Peers.GROUP, read, Duration.ofMillis(500)));
      assertThat(reads).allMatch(reply -> Peers.wait(reply) instanceof ClientReply.Unavailable);
      String last = newValue();
      set(near, "local", last);
      long queued = queuedInRemoting(link, near, far);

      assertThat(queued).isLessThan(6 << 20);
      far.awaitShown("local", new Shown.Value(Optional.of(last)));
      far.awaitShown("both", near.shown("both"));
      Poll.until(
          "a read of both nodes",
          () -> far.get(read, Duration.ofSeconds(1)) instanceof ClientReply.Merged);
      Poll.until("the budget is free again", () -> near.sendBudget.used() == 0);
    }
  }

  /** The replicator would draw the nodes that a write waits for. */
  @Test
  void writesAskAllCopiesWhileANodeIsFar() throws IOException {
    try (NarrowPort link = new NarrowPort(FreePorts.next(), 2 * MEGABIT);
        Peers peers = new Peers(folder, 3)) {
      Peer a = peers.start("a");
      Peer b = peers.start("b");
      Peer far = peers.startBehind("far", link);
      peers.form(a, b, far);
      keep(new Keyspace.Group(Peers.GROUP, disks(a, b, far)), a, b, far);
      AtomicBoolean hasAsked = new AtomicBoolean();
      peers.isLost =
          (node, message) -> {
            if (message.body() instanceof CrdtMessage.Write) hasAsked.set(true);
            return false;
          };

      // Each write waits for the far node, so its window never becomes full.
      Poll.until(
          "a write that the store sends itself",
          () ->
              a.get(merge("key", newValue(), new Breadth.Nodes(3)), Duration.ofMinutes(1))
                      instanceof ClientReply.Merged
                  && hasAsked.get());
    }
  }

  /** Lets the link go on, and counts the bytes up to a message that is sent behind all others. */
  private static long queuedInRemoting(NarrowPort link, Peer near, Peer far) {
    String marker = "the end of the queue";
    StringBuffer crossed = link.record();
    var replicator =
        Adapter.toClassic(near.system)
            .actorSelection("pekko://folkmoot@" + far.address() + "/user/crdt/replicator");
    replicator.tell(marker, ActorRef.noSender());
    link.resume();
    Poll.until("the marker has crossed", () -> crossed.indexOf(marker) >= 0);
    return crossed.indexOf(marker);
  }

  @Test
  void theDeltasThatAStalledNodeMissesDoNotStayInTheHeap() throws IOException {
    try (NarrowPort link = new NarrowPort(FreePorts.next(), 1000 * MEGABIT);
        Peers peers = new Peers(folder, 3)) {
      Trio trio = new Trio(peers, peers.startBehind("third", link));
      link.stall();

      for (int round = 0; round < ROUNDS; round++) {
        trio.overwriteAll();
        assertThat(trio.probe.deltaBytes()).isLessThan(FRAME_BYTES);
      }
      assertThat(trio.probe.leavesOut(trio.third)).isTrue();

      link.resume();
      trio.awaitReturnOf(trio.third);
    }
  }

  @Test
  void theDeltasThatADeadNodeMissesDoNotStayInTheHeap() throws IOException {
    try (Peers peers = new Peers(folder, 3)) {
      Trio trio = new Trio(peers, peers.start("third"));
      Member dead = Cluster.get(trio.third.system).selfMember();
      trio.third.kill();
      Poll.until(
          "the cluster misses the node",
          () -> Cluster.get(trio.writer.system).state().getUnreachable().contains(dead));

      for (int round = 0; round < ROUNDS; round++) {
        trio.overwriteAll();
        assertThat(trio.probe.deltaBytes()).isLessThan(FRAME_BYTES);
        // Otherwise direct writes would wait for the dead node.
        assertThat(trio.probe.leavesOut(trio.third)).isTrue();
      }

      Peer again = peers.start("third");
      again.join(trio.writer);
      trio.awaitReturnOf(again);
    }
  }

  /** Three nodes that have had deltas of all keys. Gossip is off, so only deltas carry a change. */
  private final class Trio {
    final Peer writer;
    final Peer healthy;
    final Peer third;
    final ReplicatorProbe probe;
    private final Map<String, String> values = new TreeMap<>();

    Trio(Peers peers, Peer third) throws IOException {
      this.writer = peers.start("writer");
      this.healthy = peers.start("healthy");
      this.third = third;
      peers.form(writer, healthy, third);
      keep(new Keyspace.Group(Peers.GROUP, disks(writer, healthy, third)), writer, healthy, third);
      // Together the keys are larger than a frame.
      for (int i = 0; i < 8; i++) values.put("key-" + i, "");
      // The first values split the buckets.
      overwriteAll();
      overwriteAll();
      awaitAllAt(third);
      this.probe = new ReplicatorProbe(writer);
      for (ReplicatorProbe each :
          List.of(probe, new ReplicatorProbe(healthy), new ReplicatorProbe(third)))
        each.gossip(false);
      // On an overloaded machine the cluster may miss the healthy node, too.
      probe.onUnreachable(healthy, () -> probe.gossip(true));
    }

    /** Gives each key a new value, and waits until the healthy node has them all. */
    void overwriteAll() {
      values.replaceAll((key, old) -> newValue());
      values.forEach((key, value) -> set(writer, key, value));
      awaitAllAt(healthy);
    }

    /** Gossip brings the node what it has missed, and the writer leaves it out no longer. */
    void awaitReturnOf(Peer node) {
      node.awaitMembers(3);
      probe.gossip(true);
      awaitAllAt(node);
      Poll.until("nothing waits", () -> writer.sendBudget.used() == 0 && !probe.leavesOut(node));
      assertThat(probe.errors).noneMatch(error -> error.contains("oversized"));
    }

    private void awaitAllAt(Peer node) {
      values.forEach((key, value) ->
          Poll.until(
              node.name + " has " + key,
              () -> new Shown.Value(Optional.of(value)).equals(node.shown(key))));
    }
  }

  @Test
  void aMoveCostsAtMostTwiceTheLackingBytesAndFetchesWhatOnlyOneSourceHas() throws IOException {
    try (NarrowPort link = new NarrowPort(FreePorts.next(), 10 * MEGABIT);
        Peers peers = new Peers(folder, 3, CrdtSettings.DEFAULT)) {
      Peer a = peers.start("a");
      Peer b = peers.start("b");
      Peer c = peers.start("c");
      // No gossip reaches c, so only the move can bring its update to another node.
      peers.form(a, b);
      Keyspace.Group before = new Keyspace.Group(Peers.GROUP, disks(a, b, c));
      keep(before, a, b, c);
      List<String> values = new ArrayList<>();
      for (int i = 0; i < 160; i++) {
        values.add(newValue());
        set(a, "key-" + i, values.get(i));
      }
      Poll.until("all entries at b", () -> b.entries().equals(a.entries()));
      set(c, "only-at-c", "1");

      Peer added = peers.startBehind("d", link);
      added.join(a);
      Keyspace.Group moving = before.movingTo(disks(a, b, added));
      keep(moving, a, b, c, added);
      Engine.Notice done = new Engine.StepDone(moving.id(), moving.revision(), true);
      Poll.until("the move ends", () -> peers.notices.contains(done));
      assertThat(link.bytes()).isLessThan(2L * values.size() * VALUE_BYTES);
      assertThat(added.shown("only-at-c")).isEqualTo(new Shown.Value(Optional.of("1")));
      for (int i = 0; i < values.size(); i++)
        assertThat(added.shown("key-" + i)).isEqualTo(new Shown.Value(Optional.of(values.get(i))));
    }
  }

  /** Gossip is compressed, so the value is random. */
  private String newValue() {
    byte[] bytes = new byte[VALUE_BYTES / 4 * 3];
    random.nextBytes(bytes);
    return '"' + Base64.getEncoder().encodeToString(bytes) + '"';
  }

  private static Operation merge(String key, String value, Breadth breadth) {
    return new Operation.Merge(key, "lww_register", new Update.Set(value), breadth);
  }

  private static void set(Peer at, String key, String value) {
    assertThat(at.update(key, "lww_register", new Update.Set(value)))
        .isInstanceOf(ClientReply.Merged.class);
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
