package folkmoot.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexList;
import folkmoot.protocol.entity.IndexRule;
import folkmoot.protocol.token.Point;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request of several steps has one deadline and one admission. */
class SeveralStepsTest {
  private static final int PARTITIONS = 16;
  private static final int BUDGET = 128 * PARTITIONS;
  private static final String TYPE = "seat";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final RequestOptions OPTIONS = RequestOptions.of(TIMEOUT);
  private static final Duration FAST = Duration.ofMillis(1);

  /** One step fits into the timeout, and two do not. */
  private static final Duration SLOW = Duration.ofSeconds(3);

  private final List<Answer> failures = new ArrayList<>();
  private FakePartitions partitions = new FakePartitions(PARTITIONS, BUDGET);

  private EntityFeed feed() {
    return new EntityFeed(
        FeedRule.STANDARD, partitions.store, partitions.keyspace, TYPE, OPTIONS, failures::add);
  }

  /** Returns how many steps it takes to do the same for each number, together or one by one. */
  private int steps(int count, boolean isTogether, Consumer<Integer> request) {
    int before = partitions.steps;
    for (int number = 0; number < count; number++) {
      request.accept(number);
      if (!isTogether) partitions.answerAll(FAST);
    }
    partitions.answerAll(FAST);
    return partitions.steps - before;
  }

  private void create(int number) {
    feed().create("c" + number, () -> {});
  }

  private void assertEachPartitionHasConsumers(int count) {
    assertThat(partitions.keyspace.groups())
        .allSatisfy(group ->
            assertThat(partitions.keys(group.id()).keySet())
                .filteredOn(key -> key.startsWith(EventKeys.consumers(TYPE)))
                .hasSize(count));
  }

  @Test
  void consumersThatAreCreatedTogetherTakeTheStepsOfOneByOne() {
    int oneByOne = steps(EntityLimits.CONSUMERS, false, this::create);
    partitions = new FakePartitions(PARTITIONS, BUDGET);
    int together = steps(EntityLimits.CONSUMERS, true, this::create);

    // Only those that find no count yet take a further step.
    assertThat(together).isLessThanOrEqualTo(oneByOne + EntityLimits.CONSUMERS * PARTITIONS);
    assertThat(failures).isEmpty();
    assertEachPartitionHasConsumers(EntityLimits.CONSUMERS);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 60})
  void consumersThatAreCreatedTogetherDoNotPassTheLimit(int earlier) {
    steps(earlier, false, this::create);
    steps(EntityLimits.CONSUMERS + 6 - earlier, true, number -> create(earlier + number));

    assertEachPartitionHasConsumers(EntityLimits.CONSUMERS);
    assertThat(failures)
        .extracting(answer -> ((ClientReply.Refused) answer.clientReply().orElseThrow()).code())
        .hasSize(6)
        .containsOnly("too_many_consumers");
  }

  @Test
  void aConsumerThatAnOlderNodeCreatesMeanwhileCounts() {
    steps(EntityLimits.CONSUMERS - 1, false, this::create);
    create(100);
    partitions.answerRound(FAST);
    partitions.answerRound(FAST);
    partitions.putEverywhere(feed().keyOf("older"), Counters.encode(0));
    partitions.putEverywhere(EventKeys.feed(TYPE), Counters.encode(0));
    partitions.answerAll(FAST);
    assertEachPartitionHasConsumers(EntityLimits.CONSUMERS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void resetsThatRunTogetherTakeTheStepsOfOneByOne(boolean toNow) {
    steps(1, false, this::create);
    Consumer<Integer> reset = any -> feed().reset("c0", toNow, () -> {});
    assertThat(steps(20, true, reset)).isEqualTo(steps(20, false, reset));
    assertThat(failures).isEmpty();
  }

  @Test
  void consumersAtOnePositionShareTheScanForTheirLag() {
    steps(10, false, this::create);
    Consumer<Integer> lags = any -> feed().lags(0, all -> assertThat(all).hasSize(10));
    assertThat(steps(1, false, lags)).isEqualTo(2 * PARTITIONS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"create", "reset", "delete", "lags", "read", "advance", "events"})
  void aRequestAboutAFeedEndsByItsDeadline(String request) {
    partitions.putEverywhere(feed().keyOf("c"), Counters.encode(0));
    var stale = new EntityFeed.Token("wide.1.0", feed().keyOf("c"), 999, 0, 0, 0);
    switch (request) {
      case "create" -> feed().create("new", () -> {});
      case "reset" -> feed().reset("c", true, () -> {});
      case "delete" -> feed().delete("absent", any -> {});
      case "lags" -> feed().lags(0, any -> {});
      case "read" -> feed().read("c", 0, 10, (page, token) -> {});
      case "advance" -> feed().advance(stale, any -> {});
      default -> feed().events("1", 0, 10, any -> {});
    }
    partitions.answerAll(SLOW);
    assertThat(partitions.now).isEqualTo(TIMEOUT);
    assertThat(failures).containsExactly(new Answer.Timeout());
    assertThat(partitions.store.fanOut().tryEnter(BUDGET)).isTrue();
  }

  @Test
  void noStepBeginsAfterTheDeadline() {
    create(0);
    partitions.answerAll(TIMEOUT);
    assertThat(partitions.steps).isEqualTo(PARTITIONS);
    assertThat(failures).containsExactly(new Answer.Timeout());
  }

  @Test
  void theConfirmationsOfASessionShareTheDeadlineOfItsWrite() {
    SessionToken token = SessionToken.EMPTY;
    for (String group : List.of("wide.1.1", "wide.1.2"))
      token = token.and(group, new Point(1, 1, true));
    Operation write = new Operation.Put("k", new byte[1], new WriteConcern.Majority());
    partitions.store.submit("wide.1.0", write, OPTIONS.withToken(token), failures::add);
    partitions.answerAll(SLOW);
    assertThat(partitions.now).isEqualTo(TIMEOUT);
    assertThat(failures).containsExactly(new Answer.SessionUnconfirmed());
  }

  private static byte[] listWith(String index) {
    var names = new TreeSet<>(Set.of(index));
    return new IndexList(IndexList.NONE.code(), names, names, true, 0).encode();
  }

  private void withIndex(int budget) {
    partitions = new FakePartitions(PARTITIONS, budget);
    partitions.putEverywhere(IndexKeys.list(TYPE), listWith(IndexKeys.sorted("price")));
  }

  private EntityQuery query() {
    return new EntityQuery(
        partitions.store, partitions.keyspace, TYPE, Optional.empty(), 10, 1 << 20, OPTIONS);
  }

  private CompletableFuture<EntityQuery.Result> sortedPage() {
    var result = new CompletableFuture<EntityQuery.Result>();
    query()
        .findRange(
            IndexRule.STANDARD, List.of(), "price", "", ScanRange.Bounds.NONE, result::complete);
    return result;
  }

  /** Another client takes each place as soon as it is free. */
  @Test
  void aSortedPageIsRefusedBeforeItsFirstStepOrNever() {
    withIndex(PARTITIONS + 1);
    FanOutBudget budget = partitions.store.fanOut();
    var page = sortedPage();
    assertThat(sortedPage()).isCompletedWithValue(new EntityQuery.Failed(FanOutBudget.TOO_MANY));
    int[] taken = {0};
    partitions.hangs =
        any -> {
          while (budget.tryEnter(1)) taken[0]++;
          return false;
        };
    partitions.answerAll(FAST);

    assertThat(page.getNow(null)).isInstanceOf(EntityQuery.Page.class);
    assertThat(partitions.mostInFlight).isEqualTo(PARTITIONS);
    budget.leave(taken[0]);
    assertThat(budget.tryEnter(PARTITIONS + 1)).isTrue();
  }

  @Test
  void aSortedPageThatWaitsForOnePartitionHoldsOnePlace() {
    withIndex(PARTITIONS);
    partitions.hangs = asked -> asked.group().equals("wide.1.3");
    var page = sortedPage();
    for (int round = 0; round < 10; round++) partitions.answerRound(FAST);
    assertThat(page).isNotDone();
    assertThat(partitions.store.fanOut().tryEnter(PARTITIONS - 1)).isTrue();
    assertThat(partitions.store.fanOut().tryEnter(1)).isFalse();
  }

  @Test
  void aSortedPageEndsByItsDeadline() {
    withIndex(BUDGET);
    var page = sortedPage();
    partitions.answerAll(SLOW);
    assertThat(partitions.now).isEqualTo(TIMEOUT);
    assertThat(page).isCompletedWithValue(new EntityQuery.Failed(new Answer.Timeout()));
  }

  @Test
  void aRestoreThatBeginsDuringTheScanVoidsThePage() {
    withIndex(BUDGET);
    var page = sortedPage();
    partitions.hangs =
        asked -> {
          if (asked.operation() instanceof Operation.Scan && asked.group().equals("wide.1.3"))
            partitions.put(asked.group(), EntityKeys.PAUSED, Counters.encode(0));
          return false;
        };
    partitions.answerAll(FAST);
    assertThat(page).isCompletedWithValue(new EntityQuery.Incomplete(true));
  }

  @Test
  void aValueIsNotFoundWhileThePartitionsDifferInTheKindOfTheIndex() {
    withIndex(BUDGET);
    partitions.put("wide.1.3", IndexKeys.list(TYPE), listWith("price"));
    var page = new CompletableFuture<EntityQuery.Result>();
    query().find(IndexRule.STANDARD, List.of(), "price", "1", page::complete);
    partitions.answerAll(FAST);
    assertThat(page).isCompletedWithValue(new EntityQuery.Incomplete(true));
  }
}
