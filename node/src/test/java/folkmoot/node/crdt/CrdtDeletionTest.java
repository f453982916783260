package folkmoot.node.crdt;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.crdt.update.Limits;
import folkmoot.node.Poll;
import folkmoot.node.crdt.Peers.Peer;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.MergedKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Shown;
import folkmoot.protocol.merge.Update;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
class CrdtDeletionTest {
  private static final Breadth LOCAL = new Breadth.Local();
  private static final Breadth MAJORITY = new Breadth.Majority();
  private static final Breadth ALL = new Breadth.All();

  /** Small buckets, and no gossip that could hide what a node has missed. */
  private static final CrdtSettings SILENT =
      new CrdtSettings(
          1 << 10, Limits.DEFAULT, 10_000, 16, Duration.ofMinutes(10), Duration.ofMillis(20), 500);

  @TempDir Path folder;

  private static ClientReply delete(Peer at, String key, Breadth breadth) {
    return at.get(
        new Operation.DeleteMerged(key, breadth), Peers.timeLeft(breadth).multipliedBy(2));
  }

  private static List<String> keys(Peer at, int limit) {
    Operation scan = new Operation.ScanMerged(new ScanRange("", Optional.empty(), limit, 1 << 20));
    return ((ClientReply.MergedPage) at.get(scan, PATIENCE))
        .items().stream().map(MergedKey::key).toList();
  }

  @Test
  void aDeletedKeyStaysDeletedInSplitBucketsAndAfterARestart() throws IOException {
    try (Peers peers = new Peers(folder, 1, SILENT)) {
      Peer a = peers.start("a");
      peers.form(a);
      for (int round = 0; round < 2; round++)
        for (int i = 100; i < 200; i++) a.update("k" + i, "g_counter", new Update.Increment(1));

      for (int i = 100; i < 198; i++)
        assertThat(delete(a, "k" + i, LOCAL)).isInstanceOf(ClientReply.Written.class);

      assertThat(delete(a, "k100", LOCAL)).isInstanceOf(ClientReply.Absent.class);
      assertThat(delete(a, "never", LOCAL)).isInstanceOf(ClientReply.Absent.class);
      assertThat(keys(a, 1)).containsExactly("k198");
      a.update("k100", "g_counter", new Update.Increment(5));
      a.update("k101", "g_set", new Update.Add("x"));
      a.kill();
      Peer again = peers.start("a");
      assertThat(keys(again, 10)).containsExactly("k100", "k101", "k198", "k199");
      assertThat(again.shown("k100")).isEqualTo(Peers.number(5));
      assertThat(again.shown("k101")).isEqualTo(new Shown.Values(List.of("x")));
    }
  }

  @Test
  void aNodeThatMissedADeletionLosesNoAcknowledgedUpdate() throws IOException {
    try (Peers peers = new Peers(folder, 3, SILENT)) {
      Peer a = peers.start("a");
      Peer b = peers.start("b");
      Peer c = peers.start("c");
      peers.form(a, b, c);
      for (String key : List.of("first", "second"))
        a.update(key, "g_counter", new Update.Increment(7), ALL);
      c.kill();
      for (String key : List.of("first", "second"))
        assertThat(delete(a, key, MAJORITY)).isInstanceOf(ClientReply.Written.class);
      Peer lagging = peers.start("c");
      lagging.join(a);
      lagging.awaitMembers(3);

      ClientReply first = lagging.update("first", "g_counter", new Update.Increment(1), MAJORITY);
      ClientReply second = lagging.update("second", "g_counter", new Update.Increment(1), MAJORITY);

      // Only the update that discovers the deletions of the keyspace may go into a dead generation.
      if (first instanceof ClientReply.Merged)
        assertThat(((ClientReply.Merged) b.read("first", MAJORITY)).value())
            .isEqualTo(Peers.number(1));
      else assertThat(first).isInstanceOf(ClientReply.Unknown.class);
      assertThat(second).isInstanceOf(ClientReply.Merged.class);
      assertThat(((ClientReply.Merged) b.read("second", MAJORITY)).value())
          .isEqualTo(Peers.number(1));
    }
  }

  @Test
  void aRemovalAtAMajorityRemovesWhatItsNodeHasMissed() throws IOException {
    try (Peers peers = new Peers(folder, 3, SILENT)) {
      Peer a = peers.start("a");
      Peer b = peers.start("b");
      Peer c = peers.start("c");
      peers.form(a, b, c);
      a.update("guests", "or_set", new Update.Add("eve"), ALL);
      c.deafTo(a);
      updateGuests(a, new Update.Add("dave"));

      updateGuests(c, new Update.Remove("dave"));

      assertThat(((ClientReply.Merged) b.read("guests", MAJORITY)).value())
          .isEqualTo(new Shown.Values(List.of("eve")));
    }
  }

  /** If one node is silent, the next one is asked after a part of the timeout. */
  private static void updateGuests(Peer at, Update update) {
    Operation merge = new Operation.Merge("guests", "or_set", update, MAJORITY);
    assertThat(at.get(merge, Duration.ofSeconds(20))).isInstanceOf(ClientReply.Merged.class);
  }

  @Test
  void aDeletionWinsOverUnseenEditsAndFreesTheChunks() throws IOException {
    try (Peers peers = new Peers(folder, 2)) {
      Peer a = peers.start("a");
      Peer b = peers.start("b");
      peers.form(a, b);
      a.update("note", "text", new Update.Insert(0, "old"), ALL);
      a.update("stock", "bounded_counter", new Update.Increment(3), ALL);
      assertThat(delete(a, "stock", LOCAL)).isInstanceOf(ClientReply.Refused.class);
      assertThat(delete(a, "stock", ALL)).isInstanceOf(ClientReply.Written.class);
      assertThat(b.update("stock", "bounded_counter", new Update.Decrement(1)))
          .isInstanceOf(ClientReply.Conflict.class);
      a.deafTo(b);
      b.deafTo(a);

      delete(a, "note", LOCAL);
      b.update("note", "text", new Update.Insert(0, "late "));
      a.update("note", "text", new Update.Insert(0, "new"));
      a.deafTo();
      b.deafTo();

      for (Peer peer : List.of(a, b)) {
        peer.awaitShown("note", new Shown.Text("new"));
        Poll.until(
            "one chunk is left",
            () -> peer.entries().stream().filter(name -> name.startsWith("chunk/")).count() == 1);
      }
    }
  }
}
