package folkmoot.node.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.StateStore.Change;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A group has more idempotency keys than its share of the heap holds. */
class IdempotencyKeysTest {
  /** Callers have chosen the keys from this one on. */
  private static final int OF_CALLERS = 10_000;

  @Test
  void eachKindOfKeysPushesOutOnlyItsOwnAlsoAfterARestart() {
    Keeping keeping = new Keeping(5, 1000);
    for (int kept : List.of(0, OF_CALLERS)) {
      SortedMapStateStore.Medium medium = new SortedMapStateStore.Medium();
      medium.idempotencyRoom = Optional.of(new IdempotencyRoom(2));
      for (int index = 1; index <= 30; index++)
        try (StateStore store = SortedMapStateStore.open(medium)) {
          int key = index == 1 || index == 30 ? kept : OF_CALLERS - kept + index;
          store.apply(List.of(increment(index, 0, key, keeping)));
          assertThat(store.get("count").orElseThrow().value())
              .asString(UTF_8)
              .isEqualTo("" + Math.min(index, 29));
          store.flush();
        }
    }
  }

  @Test
  void theShareChangesNoAnswerAndNoRecord() {
    for (int seed = 0; seed < 20; seed++) compareWithUnlimited(withShare(1 + seed % 4), seed);
  }

  private static void compareWithUnlimited(StateStore small, int seed) {
    Random random = new Random(seed);
    try (small;
        StateStore large = withShare(Integer.MAX_VALUE)) {
      long index = 0;
      long millis = 0;
      for (int batch = 0; batch < 60; batch++) {
        List<Change> changes = new ArrayList<>();
        for (int left = 1 + random.nextInt(20); left > 0; left--) {
          millis += random.nextInt(100) == 0 ? 150 : random.nextInt(3);
          int most = random.nextInt(50) == 0 ? 10 : 40;
          Keeping keeping = new Keeping(most, 20 + random.nextInt(200), 0, seed % 2 == 1, 0);
          int key = random.nextInt(60) + (seed % 4 > 1 && random.nextBoolean() ? OF_CALLERS : 0);
          changes.add(increment(++index, millis, key, keeping));
        }
        assertThat(small.apply(changes)).as("seed %d", seed).isEqualTo(large.apply(changes));
        assertThat(small.contentHash()).as("seed %d", seed).isEqualTo(large.contentHash());
      }
    }
  }

  @Test
  void theHeapHoldsTheShareOrOneKeyInSixteen() {
    assertThat(inHeapOf(100, 10)).isEqualTo(10);
    assertThat(inHeapOf(320, 10)).isEqualTo(20);
  }

  @Test
  void aGroupTakesWhatIdleOnesLeaveAndGivesItBackWhenItIsIdleItself() {
    IdempotencyRoom room = new IdempotencyRoom(160);
    List<StateStore> stores = Stream.generate(() -> in(room)).limit(10).toList();
    fill(stores.get(0), 150);
    assertThat(room.used()).isEqualTo(150);

    fill(stores.get(1), 60);
    assertThat(room.used()).isBetween(150L, 160L);
    stores.get(0).close();
    assertThat(room.used()).as("the keys of the second group").isEqualTo(60);

    stores.subList(1, 10).forEach(StateStore::close);
    assertThat(room.used()).isZero();
  }

  @Test
  void groupsThatTakeTheRoomFromEachOtherOnTheirThreadsGiveTheSameAnswers() {
    IdempotencyRoom room = new IdempotencyRoom(50);
    List<CompletableFuture<Void>> groups = new ArrayList<>();
    for (int group = 0; group < 4; group++) {
      int seed = group;
      groups.add(
          CompletableFuture.runAsync(
              () -> compareWithUnlimited(in(room), seed), task -> new Thread(task).start()));
    }
    groups.forEach(CompletableFuture::join);
    assertThat(room.used()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 976"})
  void onlyAnOldEntryDeletesAllExpiredKeys(boolean isGradual, int left) {
    IdempotencyRoom room = new IdempotencyRoom(10_000);
    Keeping keeping = new Keeping(100_000, 1000, 0, isGradual, 0);
    try (StateStore store = in(room)) {
      fill(store, 1000);
      Change sent = increment(1001, 5000, 0, keeping);
      byte[] entry = StoreCommandCodec.encode(sent.command().orElseThrow());
      store.apply(List.of(new Change(1001, 1, 5000, Optional.of(StoreCommandCodec.decode(entry)))));
      assertThat(room.used()).isEqualTo(left);

      store.apply(List.of(increment(1002, 5000, 900, keeping)));
      assertThat(store.get("count").orElseThrow().value())
          .as("the count after an expired key has come again")
          .asString(UTF_8)
          .isEqualTo("1002");
      assertThat(room.used()).isEqualTo(2);
    }
  }

  private static void fill(StateStore store, int keys) {
    for (int key = 1; key <= keys; key++)
      store.apply(List.of(increment(key, 0, key, new Keeping(1000, 1000))));
  }

  @Test
  void theOldestLargeAnswersAreDroppedButTheirWritesAreNotAppliedAgain() {
    Keeping keeping = new Keeping(1000, 1000, 10_000, false, 0);
    try (StateStore store = withShare(3)) {
      store.apply(List.of(putLargeValue()));
      for (int key = 1; key <= 20; key++) store.apply(List.of(read(1 + key, 0, key, keeping)));

      for (int key = 1; key <= 20; key++)
        assertThat(store.apply(List.of(read(21 + key, 0, key, keeping))).get(0).kind())
            .as("the retry with key %d", key)
            .isEqualTo(key <= 11 ? Outcome.Kind.KEY_FORGOTTEN : Outcome.Kind.SUCCEEDED);
      assertThat(store.get("count").orElseThrow().value()).asString(UTF_8).isEqualTo("20");
    }
  }

  @Test
  void theListOfLargeAnswersSurvivesRestartsAndEndsWithItsKeys() {
    Random random = new Random(1);
    SortedMapStateStore.Medium medium = new SortedMapStateStore.Medium();
    try (StateStore running = withShare(2)) {
      for (long index = 1; index <= 200; index++) {
        Keeping keeping =
            new Keeping(
                5 + random.nextInt(20),
                5 + random.nextInt(40),
                3000L * random.nextInt(4),
                false,
                0);
        List<Change> batch =
            List.of(index == 1 ? putLargeValue() : read(index, index, random.nextInt(30), keeping));
        try (StateStore restarted = SortedMapStateStore.open(medium)) {
          assertThat(restarted.apply(batch))
              .usingRecursiveComparison()
              .isEqualTo(running.apply(batch));
          assertThat(restarted.contentHash()).isEqualTo(running.contentHash());
          restarted.flush();
        }
      }
      running.apply(List.of(read(201, 201, 99, new Keeping(100, 10, 10_000, false, 0))));
      assertThat(new LargeAnswers((RecordStateStore) running, false).bytes())
          .isBetween(1000L, 10_000L);
      running.apply(List.of(increment(202, 1000, 0, new Keeping(10, 10))));
      assertThat(new LargeAnswers((RecordStateStore) running, false).bytes()).isZero();
    }
  }

  private static Change putLargeValue() {
    byte[] value = "1".repeat(1000).getBytes(UTF_8);
    return new Change(1, 1, 0, Optional.of(new StoreCommand.Put("large", value)));
  }

  private static Change read(long index, long millis, int key, Keeping keeping) {
    List<Transaction.Step> steps =
        List.of(new Transaction.Step.Increment("count", 1), new Transaction.Step.Get("large"));
    Transaction transaction = new Transaction(List.of(), steps, List.of(), 2000);
    return keyed(index, millis, key, keeping, new StoreCommand.Transact(transaction));
  }

  private static int inHeapOf(int keys, int share) {
    IdempotencyRoom room = new IdempotencyRoom(share);
    SortedMapStateStore.Medium medium = new SortedMapStateStore.Medium();
    try (StateStore store = SortedMapStateStore.open(medium)) {
      fill(store, keys);
      store.flush();
    }
    medium.idempotencyRoom = Optional.of(room);
    try (StateStore reopened = SortedMapStateStore.open(medium)) {
      assertThat(reopened.appliedIndex()).isEqualTo(keys);
      return (int) room.used();
    }
  }

  private static StateStore withShare(int share) {
    return in(new IdempotencyRoom(share));
  }

  private static StateStore in(IdempotencyRoom room) {
    SortedMapStateStore.Medium medium = new SortedMapStateStore.Medium();
    medium.idempotencyRoom = Optional.of(room);
    return SortedMapStateStore.open(medium);
  }

  private static Change increment(long index, long millis, int key, Keeping keeping) {
    return keyed(index, millis, key, keeping, new StoreCommand.Increment("count", 1));
  }

  private static Change keyed(
      long index, long millis, int key, Keeping keeping, StoreCommand.Change change) {
    Keyed keyed =
        new Keyed(
            new Digest(0, key),
            new Digest(0, 0),
            2,
            "node-1",
            keeping,
            Optional.empty(),
            Optional.empty(),
            key >= OF_CALLERS);
    StoreCommand once = new StoreCommand.Once(Optional.empty(), Optional.of(keyed), change);
    return new Change(index, 1, millis, Optional.of(once));
  }
}
