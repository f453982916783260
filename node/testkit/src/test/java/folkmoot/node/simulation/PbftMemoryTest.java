package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.raft.RaftSettings.Snapshots;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.pbft.PbftMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Large values keep the members and clients of a PBFT group within their shares of the heap. */
@Tag("slow")
@Tag("long")
class PbftMemoryTest {
  private static final int VALUE_BYTES = 100_000;
  private static final long SHARE_BYTES = 1 << 20;
  private static final long FAST = 1L << 30;
  private static final int SLOW_NODE = 3;

  /** They are fewer than the batches between two checkpoints. */
  private static final List<String> KEYS =
      IntStream.range(1000, 1026).mapToObj(number -> "key-" + number).toList();

  private final SlowLinkCluster cluster = new SlowLinkCluster(1, "pbft", 1, Snapshots.DEFAULT);

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void membersGiveUpBatchesWithoutACheckpointAndAnAbsentOneStillCatchesUp() {
    for (int node = 0; node < SLOW_NODE; node++)
      account(node, Share.PBFT_BATCHES).limitTo(SHARE_BYTES);

    for (String key : KEYS) {
      write(key);
      assertThat(account(0, Share.PBFT_BATCHES).used()).isBetween(1L, SHARE_BYTES);
    }

    cluster.connectTheSlowNode(FAST);
    awaitAllKeys();
  }

  /**
   * One correct member has executed a batch and forgotten it. The primary says that it has executed
   * it, too, so the other two take themselves to be behind, and nobody gives them a state.
   */
  @Test
  void aFaultyPrimaryIsReplacedAlthoughTwoMembersSeemToBeBehind() {
    cluster.connectTheSlowNode(FAST);
    cluster.run(Duration.ofSeconds(2));
    ClientReply.Written first = (ClientReply.Written) askAll(List.of(put("first", 100))).get(0);
    String primary = first.served().leaderId().orElseThrow();
    List<String> backups = new ArrayList<>();
    cluster.members().forEach(machine -> backups.add(machine.voter.nodeId()));
    assertThat(backups.get(SLOW_NODE)).isNotEqualTo(primary);
    backups.remove(primary);
    for (int node = 0; node <= SLOW_NODE; node++) account(node, Share.PBFT_BATCHES).limitTo(1);
    cluster.run(Duration.ofSeconds(1));
    long next = first.at().index() + 1;
    cluster.sendOnly((sender, draft) -> {
      PbftMessage message = draft.message();
      if (!sender.equals(primary)) return !(message instanceof PbftMessage.CommittedBatch);
      if (message instanceof PbftMessage.Commit) return draft.nodeId().equals(backups.get(0));
      if (message instanceof PbftMessage.Prepare proposal) return proposal.sequence() == next;
      return seemsInnocent(message);
    });
    cluster.put("second", 100, isAcknowledged -> {});
    // The absent member will refuse the batch for its age.
    cluster.interruptTheSlowNode(Duration.ofSeconds(12));
    cluster.sendOnly((sender, draft) -> !sender.equals(primary) || seemsInnocent(draft.message()));

    cluster.runUntil(
        "a write in a new view",
        () -> {
          cluster.put("third", 100, isAcknowledged -> {});
          cluster.run(Duration.ofSeconds(1));
          return cluster.slowNodeHas("third");
        });
    assertThat(cluster.slowNodeHas("second")).isTrue();
  }

  private static boolean seemsInnocent(PbftMessage message) {
    return message instanceof PbftMessage.Status status
        ? status.view() == 0 && !status.suspects()
        : message instanceof PbftMessage.Request;
  }

  @Test
  void aMemberWhoseDiskHangsTakesNoMoreThanItsShare() {
    HeapAccount batches = account(SLOW_NODE, Share.PBFT_BATCHES).limitTo(SHARE_BYTES);
    HeapAccount unsynced = account(SLOW_NODE, Share.UNSYNCED_WRITES);
    writeAllWhileADiskHangs();

    assertThat(batches.used()).isBetween(SHARE_BYTES, SHARE_BYTES + 2L * VALUE_BYTES);
    awaitAllKeys();
    cluster.runUntil(
        "empty shares", () -> unsynced.used() == 0 && batches.used() <= SHARE_BYTES / 2);
  }

  @Test
  void whatWaitsForTheJournalOfAMemberHasALimit() {
    HeapAccount unsynced = account(SLOW_NODE, Share.UNSYNCED_WRITES).limitTo(SHARE_BYTES);
    writeAllWhileADiskHangs();

    assertThat(unsynced.used()).isBetween(SHARE_BYTES, SHARE_BYTES + 2L * VALUE_BYTES);
    awaitAllKeys();
  }

  @Test
  void aLargeWriteIsRefusedWhileTheShareIsFullAndASmallOneIsNot() {
    HeapAccount batches = account(0, Share.PBFT_BATCHES);
    batches.add(batches.limit());

    assertRefused(askAll(List.of(put("large", VALUE_BYTES))).get(0), Share.PBFT_BATCHES);
    assertThat(askAll(List.of(put("small", 100))).get(0)).isInstanceOf(ClientReply.Written.class);
    assertThat(askAll(reads("large", ReadLevel.STRONG, 1)).get(0))
        .isInstanceOf(ClientReply.Absent.class);
  }

  @Test
  void largeWritesThatTheGroupCannotOrderInTimeAreRefusedAndNotApplied() {
    write("first");
    cluster.members().forEach(machine -> machine.disk().hang(4500));
    List<ClientReply> burst = new ArrayList<>();
    KEYS.forEach(key -> cluster.ask(put(key, VALUE_BYTES), burst));
    cluster.run(Duration.ofSeconds(2));

    List<ClientReply> late = new ArrayList<>();
    cluster.ask(put("late", VALUE_BYTES), late);
    cluster.ask(put("small", 100), late);
    cluster.run(Duration.ofMillis(10));
    assertThat(late).singleElement().isInstanceOf(ClientReply.Overloaded.class);

    cluster.runUntil("the replies", () -> burst.size() == KEYS.size() && late.size() == 2);
    assertThat(late.get(1)).isInstanceOf(ClientReply.Written.class);
    long written = burst.stream().filter(ClientReply.Written.class::isInstance).count();
    assertThat(written).isBetween(1L, KEYS.size() / 2L);
    assertThat(burst)
        .filteredOn(ClientReply.Overloaded.class::isInstance)
        .hasSize(KEYS.size() - (int) written);
    List<Operation> reads = new ArrayList<>();
    KEYS.forEach(key -> reads.addAll(reads(key, ReadLevel.STRONG, 1)));
    assertThat(askAll(reads)).filteredOn(PbftMemoryTest::isLargeValue).hasSize((int) written);
  }

  @Test
  void manyStrongReadsOfLargeValuesComeInSmallReplies() {
    write("large");
    List<Operation> reads = new ArrayList<>(reads("large", ReadLevel.STRONG, 40));
    reads.addAll(20, reads("absent", ReadLevel.STRONG, 5));

    List<ClientReply> replies = askAll(reads);

    assertThat(replies).filteredOn(PbftMemoryTest::isLargeValue).hasSize(40);
    assertThat(replies).filteredOn(reply -> reply instanceof ClientReply.Absent).hasSize(5);
    assertThat(cluster.mostBudgetUsed()).isLessThan(SHARE_BYTES);
  }

  @Test
  void aStrongReadThatTheGatewayRepeatsWaitsOnlyOnce() {
    write("large");
    cluster.members().forEach(machine -> machine.disk().hang(900));

    assertThat(askAll(reads("absent", ReadLevel.STRONG, 300)))
        .allMatch(reply -> reply instanceof ClientReply.Absent);
  }

  @Test
  void eventualReadsOfLargeValuesAreRefusedWhileTheGatewayIsBehind() {
    write("large");
    assertThat(askAll(reads("large", ReadLevel.EVENTUAL, 40)))
        .allMatch(PbftMemoryTest::isLargeValue);

    HeapAccount answers = account(0, Share.READS);
    answers.add(answers.limit());
    assertRefused(askAll(reads("large", ReadLevel.EVENTUAL, 1)).get(0), Share.READS);
    assertThat(askAll(reads("absent", ReadLevel.EVENTUAL, 3)))
        .allMatch(reply -> reply instanceof ClientReply.Absent);
  }

  private static boolean isLargeValue(ClientReply reply) {
    return reply instanceof ClientReply.Found found && found.value().length == VALUE_BYTES;
  }

  private static void assertRefused(ClientReply reply, Share share) {
    assertThat(reply)
        .isInstanceOfSatisfying(
            ClientReply.Overloaded.class,
            refusal -> assertThat(refusal.share()).isEqualTo(Optional.of(share.label())));
  }

  private HeapAccount account(int node, Share share) {
    return cluster.node(node).orElseThrow().environment.heap().account(share);
  }

  private static Operation put(String key, int bytes) {
    return new Operation.Put(key, "1".repeat(bytes).getBytes(UTF_8), new WriteConcern.Majority());
  }

  private static List<Operation> reads(String key, ReadLevel level, int count) {
    return Collections.nCopies(count, new Operation.Read(key, level, 0));
  }

  private List<ClientReply> askAll(List<Operation> operations) {
    List<ClientReply> replies = new ArrayList<>();
    operations.forEach(operation -> cluster.ask(operation, replies));
    cluster.runUntil("the replies", () -> replies.size() == operations.size());
    return replies;
  }

  private void write(String key) {
    assertThat(askAll(List.of(put(key, VALUE_BYTES))).get(0))
        .isInstanceOf(ClientReply.Written.class);
  }

  private void writeAllWhileADiskHangs() {
    cluster.connectTheSlowNode(FAST);
    cluster.run(Duration.ofSeconds(2));
    cluster.members().get(SLOW_NODE).disk().hang(8000);
    KEYS.forEach(this::write);
  }

  private void awaitAllKeys() {
    for (String key : KEYS) cluster.runUntil(key, () -> cluster.slowNodeHas(key));
  }
}
