package folkmoot.node.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.StateStore.Change;
import folkmoot.node.store.rocks.RocksSettings;
import folkmoot.node.store.rocks.RocksStores;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.Outcome.Kind;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key of a caller lasts its whole lifetime, and a new one is refused at the bound. */
class LastingKeysTest {
  private static final Keeping OF_FORMAT_20 = Keeping.ofKeys(3, 1000, 10_000);
  private static final Keeping LASTING = OF_FORMAT_20.withMostOfCallers(1000);
  private static final Digest REQUEST = new Digest(1, 2);
  private static final StoreCommand.Change COUNT = new StoreCommand.Increment("count", 1);

  private final SortedMapStateStore.Medium medium = new SortedMapStateStore.Medium();
  private RecordStateStore store = SortedMapStateStore.open(medium);
  private long index;
  private long millis;

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void aKeyOutlastsAllOthersAndTheHeapDoesNotGrowWithThem() {
    Outcome first = apply(0, LASTING);
    for (int key = 1; key < 1000; key++) {
      apply(key, LASTING);
      apply(-key, OF_FORMAT_20);
    }
    assertThat(store.lastingKeys().inHeap()).isEqualTo(LastingKeys.PAGE);
    restart();
    assertThat(store.lastingKeys().inHeap()).isZero();

    millis = 999;
    assertThat(apply(0, LASTING).told()).isEqualTo(first.told());
    assertThat(apply(0, OF_FORMAT_20).told()).isEqualTo(first.told());
    assertThat(store.lastingKeys().inHeap()).isEqualTo(LastingKeys.PAGE);
    millis = 1000;
    assertThat(apply(0, LASTING).first()).as("the answer after the lifetime").isEmpty();
  }

  @Test
  void atTheBoundANewKeyIsRefusedUntilAnyOtherHasExpired() {
    Keeping two = LASTING.withMostOfCallers(2);
    apply(1, Keeping.ofKeys(3, 1_000_000, 0).withMostOfCallers(2));
    apply(2, two);

    assertThat(apply(3, two).kind()).isEqualTo(Kind.TOO_MANY_KEYS);
    assertThat(apply(2, two).first()).isPresent();
    assertThat(store.get("count").orElseThrow().value()).asString(UTF_8).isEqualTo("2");
    millis = 1000;
    assertThat(apply(3, two).kind()).isEqualTo(Kind.COUNTED);
    assertThat(apply(1, two).first()).isPresent();
  }

  @Test
  void expiredKeysDoNotCountAgainstALowerBound() {
    for (int key = 0; key < 100; key++) apply(key, LASTING);
    millis = 1000;
    assertThat(apply(100, LASTING.withMostOfCallers(2)).kind()).isEqualTo(Kind.COUNTED);
  }

  @Test
  void aKeyFromFormat20StaysAndMatchesByItsBytes() {
    Outcome first = apply(0, OF_FORMAT_20);
    for (int key = 1; key < 10; key++) apply(key, LASTING);

    assertThat(apply(0, LASTING, new Digest(1, 9), 0, COUNT).told()).isEqualTo(first.told());
    assertThat(apply(0, OF_FORMAT_20, new Digest(1, 9), 0, COUNT).kind())
        .isEqualTo(Kind.KEY_REUSED);
    assertThat(apply(1, LASTING, new Digest(9, 2), 0, COUNT).first()).isPresent();
    assertThat(apply(1, LASTING, new Digest(9, 9), 0, COUNT).kind()).isEqualTo(Kind.KEY_REUSED);
  }

  @Test
  void aLateAttemptOfTheLastCallIsRefusedAfterItsKeyHasExpired() {
    millis = 10;
    for (int key = 0; key < 2; key++) {
      apply(key, LASTING, REQUEST, 1000, COUNT);
      apply(key, LASTING, REQUEST, 2000 + key, COUNT);
    }
    restart();
    millis = 2000;
    assertThat(apply(1, LASTING, REQUEST, 2001, COUNT).kind()).isEqualTo(Kind.STAMP_TOO_OLD);
    assertThat(apply(1, LASTING, REQUEST, 2002, COUNT).kind()).isEqualTo(Kind.COUNTED);
  }

  @Test
  void aKeyWhoseLargeAnswerIsDroppedIsNotAppliedAgain() {
    apply(-1, LASTING, REQUEST, 0, new StoreCommand.Put("large", "1".repeat(1000).getBytes(UTF_8)));
    List<Transaction.Step> steps =
        List.of(new Transaction.Step.Increment("count", 1), new Transaction.Step.Get("large"));
    var read = new StoreCommand.Transact(new Transaction(List.of(), steps, List.of(), 2000));
    for (int key = 0; key < 20; key++) apply(key, LASTING, REQUEST, 0, read);

    assertThat(apply(0, LASTING, REQUEST, 0, read).kind()).isEqualTo(Kind.KEY_FORGOTTEN);
    assertThat(apply(19, LASTING, REQUEST, 0, read).kind()).isEqualTo(Kind.SUCCEEDED);
    assertThat(store.get("count").orElseThrow().value()).asString(UTF_8).isEqualTo("20");

    millis = 1000;
    for (int key = 20; key < 22; key++) apply(key, OF_FORMAT_20);
    assertThat(store.lastingKeys().size()).isZero();
    assertThat(new LargeAnswers(store, true).bytes()).isZero();
  }

  /** One store gets large batches and keeps running. The other restarts after single entries. */
  @Test
  void theAnswersAreThoseOfAModelWhateverTheBatchesAndRestarts(@TempDir Path folder) {
    Random random = new Random(1);
    Map<Integer, Long> untilByKey = new HashMap<>();
    try (RocksStores stores = RocksStores.open(folder, RocksSettings.DEFAULT, new Random(1));
        StateStore batched = stores.store("group", StateRules.paper())) {
      for (int round = 0; round < 40; round++) {
        List<Change> batch = new ArrayList<>();
        List<Outcome> outcomes = new ArrayList<>();
        for (int left = 1 + random.nextInt(200); left > 0; left--) {
          millis += random.nextInt(400) == 0 ? 300 : random.nextInt(2);
          int key = random.nextInt(400);
          Keeping keeping = Keeping.ofKeys(3, 1 + random.nextInt(400), 0).withMostOfCallers(150);
          batch.add(entry(key, keeping, REQUEST, 0, COUNT));
          Outcome outcome = store.apply(List.of(batch.getLast())).getFirst();
          outcomes.add(outcome);
          if (random.nextInt(50) == 0) restart();

          untilByKey.values().removeIf(until -> until <= millis);
          boolean isKnown = untilByKey.containsKey(key);
          boolean isRefused = !isKnown && untilByKey.size() == 150;
          assertThat(outcome.first().isPresent()).isEqualTo(isKnown);
          assertThat(outcome.kind()).isEqualTo(isRefused ? Kind.TOO_MANY_KEYS : Kind.COUNTED);
          if (!isRefused) untilByKey.putIfAbsent(key, millis + keeping.millis());
        }
        assertThat(batched.apply(batch)).isEqualTo(outcomes);
        assertThat(batched.contentHash()).isEqualTo(store.contentHash());
      }
    }
  }

  private void restart() {
    store.flush();
    store.close();
    store = SortedMapStateStore.open(medium);
  }

  private Outcome apply(int key, Keeping keeping) {
    return apply(key, keeping, REQUEST, 0, COUNT);
  }

  private Outcome apply(
      int key, Keeping keeping, Digest request, long stamp, StoreCommand.Change change) {
    return store.apply(List.of(entry(key, keeping, request, stamp, change))).getFirst();
  }

  private Change entry(
      int key, Keeping keeping, Digest request, long stamp, StoreCommand.Change change) {
    Keyed keyed =
        new Keyed(
            new Digest(key * 0x9E3779B97F4A7C15L, key),
            request,
            2,
            "node-1",
            keeping,
            Optional.empty(),
            Optional.of(stamp).filter(given -> given > 0),
            /* isOfCaller= */ true);
    byte[] command =
        StoreCommandCodec.encode(
            new StoreCommand.Once(Optional.empty(), Optional.of(keyed), change));
    return new Change(++index, 1, millis, Optional.of(StoreCommandCodec.decode(command)));
  }
}
