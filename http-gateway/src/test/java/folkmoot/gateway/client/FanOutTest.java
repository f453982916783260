package folkmoot.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.FakeCatalog;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.RoundTrips;
import folkmoot.gateway.hold.Coordinator;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.SplitRules;
import folkmoot.protocol.token.Point;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

/** Requests that ask all partitions hold little, and give back what they have held. */
class FanOutTest {
  private static final int PARTITIONS = 8;
  private static final int PAGE_BYTES = 100_000;
  private static final RequestOptions OPTIONS = RequestOptions.of(Duration.ofSeconds(5));
  private static final ClientReply.Served SERVED =
      new ClientReply.Served("node-1", Role.LEADER, Optional.empty());
  private static final Keyspace KEYSPACE =
      new Keyspace(
          "wide",
          1,
          new KeyspaceSettings("raft", 1, PARTITIONS, new TreeSet<>()),
          IntStream.range(0, PARTITIONS)
              .mapToObj(number ->
                  new Keyspace.Group(
                      "wide.1." + number, new TreeSet<>(List.of(new Voter("node-1", "d")))))
              .toList());

  private final TestInbox<Gateway.Command> gateway = TestInbox.create();
  private final StoreClient store =
      new StoreClient(
          "node-1",
          gateway.getRef(),
          new KeyspaceCache(FakeCatalog.TYPES),
          new FanOutBudget(2 * PARTITIONS, heapWithRoomForOnePage()),
          new Coordinator(
              HoldRules.STANDARD, SplitRules.STANDARD, System::nanoTime, RoundTrips.NONE, 1));

  @Test
  void theOrderOfTheAnswersDoesNotChangeThePage() {
    Random random = new Random(1);
    List<ScanRange.Item> items = new ArrayList<>(List.of(item("a", 1), item("b", 60_000)));
    items.addAll(List.of(item("c", 90_000), item("d", 1), item("e", 1)));
    items.addAll(List.of(item("f", 90_000), item("g", 90_000), item("h", 90_000)));
    for (int order = 0; order < 200; order++) {
      Collections.shuffle(items, random);
      CompletableFuture<Answer> answer = scan();
      List<Gateway.Submit> asked = asked();
      for (int at = 0; at < PARTITIONS; at++) answer(asked.get(at), List.of(items.get(at)));
      Answer.Merged page = (Answer.Merged) answer.getNow(null);
      assertThat(page.items()).extracting(ScanRange.Item::key).containsExactly("a", "b");
      assertThat(page.more()).isTrue();
    }
  }

  @Test
  void aScanIsRefusedWhileOthersAskManyPartitionsOrHoldMuch() {
    CompletableFuture<Answer> first = scan();
    List<Gateway.Submit> ofFirst = asked();
    CompletableFuture<Answer> second = scan();
    List<Gateway.Submit> ofSecond = asked();
    assertThat(scan()).isCompletedWithValue(FanOutBudget.TOO_MANY);
    assertThat(deleteAll().getNow(null).failure()).contains(FanOutBudget.TOO_MANY);
    assertThat(asked()).isEmpty();

    answer(ofFirst.get(0), List.of(item("a", PAGE_BYTES)));
    ofSecond.forEach(each -> answer(each, List.of(item("a", PAGE_BYTES))));
    assertThat(second).isCompletedWithValue(FanOutBudget.NO_ROOM);
    ofFirst.subList(1, PARTITIONS).forEach(each -> each.answer().accept(new Answer.Timeout()));
    assertThat(first).isCompletedWithValue(new Answer.Timeout());
    assertAllIsFree();
  }

  @Test
  void ofScansThatWouldFillTheRoomTogetherTheFirstEndsAndLaterOnesReadNothing() {
    CompletableFuture<Answer> first = scan();
    List<Gateway.Submit> ofFirst = asked();
    CompletableFuture<Answer> second = scan();
    List<Gateway.Submit> ofSecond = asked();
    for (int at = 0; at < PARTITIONS; at++) {
      answer(ofFirst.get(at), List.of(item("k" + at, 25_000)));
      answer(ofSecond.get(at), List.of(item("k" + at, 25_000)));
      if (at < PARTITIONS - 1) assertThat(scan()).isCompletedWithValue(FanOutBudget.NO_ROOM);
    }

    assertThat(first.getNow(null)).isInstanceOf(Answer.Merged.class);
    assertThat(second).isCompletedWithValue(FanOutBudget.NO_ROOM);
    assertThat(asked()).isEmpty();
    assertAllIsFree();
  }

  @Test
  void aRangeDeletionLeavesThePartitionsForWhichThereIsNoRoom() {
    List<ScanRange.Item> keys =
        IntStream.range(0, 1000).mapToObj(key -> item("k" + key, 0)).toList();
    CompletableFuture<RangeDeletion.Result> result = deleteAll();
    asked().forEach(scan -> answer(scan, keys));
    List<Gateway.Submit> deletions = asked();
    assertThat(deletions).hasSize(1);
    ClientReply ran =
        new ClientReply.Ran(0, true, List.of(), 1, 1, Point.NONE, SERVED, Optional.empty());
    deletions.get(0).answer().accept(new Answer.Replied(ran));
    assertThat(result.getNow(null).more()).isTrue();
    assertAllIsFree();
  }

  private void assertAllIsFree() {
    assertThat(store.fanOut().tryEnter(2 * PARTITIONS)).isTrue();
    assertThat(store.fanOut().tryHold(PAGE_BYTES - 1)).isTrue();
    assertThat(store.fanOut().tryHold(1)).isTrue();
    assertThat(store.fanOut().tryHold(1)).isFalse();
  }

  private CompletableFuture<Answer> scan() {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    ScanRange range = new ScanRange("", Optional.empty(), 1000, PAGE_BYTES);
    store.execute(KEYSPACE, new Operation.Scan(range, ReadLevel.STRONG), OPTIONS, answer::complete);
    return answer;
  }

  /** The first attempt may yet reach the partitions that have not stored its key. */
  @Test
  void aRepeatedDeletionWithAStampDoesNotHideAFailedPartition() {
    Digest name = new Digest(1, 1);
    IdempotencyKey key = new IdempotencyKey(name, name, Optional.of(100L), Optional.of(1L));
    CompletableFuture<RangeDeletion.Result> result = deleteAll(OPTIONS.withKey(Optional.of(key)));
    List<Gateway.Submit> scans = asked();
    answer(scans.get(0), List.of(item("k", 0)));
    scans.subList(1, PARTITIONS).forEach(scan -> scan.answer().accept(new Answer.NoLeader(SERVED)));
    ClientReply deleted =
        new ClientReply.Ran(
            0, true, List.of(StepResult.of(true, 0)), 1, 1, Point.NONE, SERVED, Optional.empty());
    asked().get(0).answer().accept(new Answer.Replied(deleted));
    assertThat(result.getNow(null).deleted()).isZero();
    assertThat(result.getNow(null).failure()).contains(new Answer.Timeout());
  }

  private CompletableFuture<RangeDeletion.Result> deleteAll() {
    return deleteAll(OPTIONS);
  }

  private CompletableFuture<RangeDeletion.Result> deleteAll(RequestOptions options) {
    CompletableFuture<RangeDeletion.Result> result = new CompletableFuture<>();
    new RangeDeletion(store, new WriteConcern.Majority(), options, result::complete)
        .start(KEYSPACE, "k", ScanRange.Bounds.NONE);
    return result;
  }

  private List<Gateway.Submit> asked() {
    return gateway.getAllReceived().stream().map(Gateway.Submit.class::cast).toList();
  }

  private static void answer(Gateway.Submit scan, List<ScanRange.Item> items) {
    ClientReply page = new ClientReply.Page(0, items, false, 1, ReadLevel.STRONG, SERVED);
    scan.answer().accept(new Answer.Replied(page));
  }

  private static ScanRange.Item item(String key, int bytes) {
    return new ScanRange.Item(key, 1, new byte[bytes]);
  }

  private static Heap heapWithRoomForOnePage() {
    Heap heap = CountedHeap.smallest();
    heap.account(Share.PARTIAL_RESULTS).limitTo(PAGE_BYTES);
    return heap;
  }
}
