package folkmoot.node.crdt;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.Poll;
import folkmoot.node.crdt.Peers.Peer;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Shown;
import folkmoot.protocol.merge.Update;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
class CrdtMemoryTest {
  private static final int BUDGET = 200_000;
  private static final int LARGE = 10_000;

  @TempDir private Path folder;

  private static CrdtSettings budget(long bytes) {
    CrdtSettings usual = Peers.SETTINGS;
    return new CrdtSettings(
        usual.bucketBytes(),
        usual.limits(),
        usual.waiting(),
        usual.openTexts(),
        usual.gossip(),
        usual.notice(),
        usual.gossipEntries(),
        bytes);
  }

  private static CompletionStage<ClientReply> send(Peer at, String key, String type, Update how) {
    Operation merge = new Operation.Merge(key, type, how, new Breadth.Local());
    return at.ask(Peers.GROUP, merge, PATIENCE);
  }

  private static ClientReply set(Peer at, String key, String value) {
    return Peers.wait(send(at, key, "lww_register", new Update.Set(value)));
  }

  private static boolean isFull(ClientReply reply) {
    if (reply instanceof ClientReply.Merged) return false;
    assertThat(reply)
        .isInstanceOfSatisfying(
            ClientReply.Conflict.class, no -> assertThat(no.code()).isEqualTo("crdt_full"));
    return true;
  }

  /** Returns how many registers have fitted. */
  private static int fill(Peer at, String prefix) {
    int count = 0;
    while (!isFull(set(at, prefix + count, "x".repeat(LARGE))))
      assertThat(++count).isLessThanOrEqualTo(BUDGET / LARGE);
    return count;
  }

  @Test
  void at_the_budget_nothing_grows_until_the_keyspace_is_dropped() throws IOException {
    try (Peers peers = new Peers(folder, 1, budget(BUDGET))) {
      Peer first = peers.start("a");
      first.update("counter", "g_counter", new Update.Increment(1));
      first.update("set", "or_set", new Update.Add("1"));
      first.update("text", "text", new Update.Insert(0, "abc"));
      int registers = fill(first, "r");
      assertThat(registers).isGreaterThan(BUDGET / LARGE / 2);
      first.kill();

      Peer node = peers.start("a");
      assertThat(isFull(node.update("new", "flag", new Update.Enable()))).isTrue();
      assertThat(node.shown("new")).isNull();
      assertThat(isFull(node.update("set", "or_set", new Update.Add("2")))).isTrue();
      assertThat(isFull(node.update("text", "text", new Update.Insert(0, "d")))).isTrue();
      assertThat(isFull(set(node, "r0", "x".repeat(LARGE + 1)))).isTrue();

      assertThat(isFull(node.update("counter", "g_counter", new Update.Increment(999)))).isFalse();
      assertThat(isFull(node.update("set", "or_set", new Update.Remove("1")))).isFalse();
      assertThat(isFull(node.update("text", "text", new Update.Delete(0, 1)))).isFalse();
      // Most of them lie in buckets that were split: a copy in a child would be a new entry.
      var entries = node.entries();
      for (int i = 0; i < registers; i++)
        assertThat(isFull(set(node, "r" + i, "y".repeat(LARGE)))).isFalse();
      assertThat(node.entries()).isEqualTo(entries);
      assertThat(node.shown("r0")).isEqualTo(new Shown.Value(Optional.of("y".repeat(LARGE))));

      set(node, "r0", "1");
      set(node, "r1", "1");
      assertThat(fill(node, "more")).isPositive();

      node.keep("other.2.0");
      peers.catalog = Optional.of(Catalog.EMPTY);
      Operation put = new Operation.Merge("k", "flag", new Update.Enable(), new Breadth.Local());
      Poll.until("room", () -> !isFull(Peers.wait(node.ask("other.2.0", put, PATIENCE))));
    }
  }

  @Test
  void a_burst_does_not_pass_the_budget_and_loses_no_increment() throws IOException {
    try (Peers peers = new Peers(folder, 1, budget(BUDGET))) {
      Peer node = peers.start("a");
      int counters = 600;
      List<CompletionStage<ClientReply>> first = new ArrayList<>();
      for (int i = 0; i < counters; i++) first.add(Peers.increment(node, "c" + i, 1));
      first.forEach(reply -> assertThat(isFull(Peers.wait(reply))).isFalse());

      List<CompletionStage<ClientReply>> increments = new ArrayList<>();
      List<CompletionStage<ClientReply>> texts = new ArrayList<>();
      for (int i = 0; i < 3 * counters; i++) {
        increments.add(Peers.increment(node, "c" + i % counters, 1));
        if (i % 10 == 0)
          texts.add(send(node, "t" + i, "text", new Update.Insert(0, "x".repeat(LARGE))));
      }
      assertThat(texts.stream().map(Peers::wait).filter(reply -> !isFull(reply)).count())
          .isBetween(1L, (long) BUDGET / LARGE);
      increments.forEach(reply -> assertThat(isFull(Peers.wait(reply))).isFalse());
      for (int i = 0; i < counters; i++) assertThat(node.shown("c" + i)).isEqualTo(Peers.number(4));
    }
  }

  @Test
  void the_smallest_budget_counts_and_what_two_sides_have_added_is_merged() throws IOException {
    try (Peers peers = new Peers(folder, 2, budget(BUDGET))) {
      Peer small = peers.start("a");
      peers.settings = budget(10L * BUDGET);
      Peer large = peers.start("b");
      Keyspace.Group group =
          new Keyspace.Group(Peers.GROUP, new TreeSet<Voter>(List.of(small.self, large.self)));
      large.keep(group);
      small.keep(group);
      // They have not formed a cluster, so no value spreads yet.
      int atSmall = fill(small, "a");
      int atLarge = fill(large, "b");

      peers.form(small, large);

      Shown value = new Shown.Value(Optional.of("x".repeat(LARGE)));
      for (int i = 0; i < atSmall; i++) large.awaitShown("a" + i, value);
      for (int i = 0; i < atLarge; i++) small.awaitShown("b" + i, value);
    }
  }
}
