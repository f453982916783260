package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.store.StateStore.Change;
import folkmoot.node.store.rocks.TableFiles;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.store.HistoryPage;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.watch.ChangeEvent;
import folkmoot.protocol.watch.HistoryBounds;
import folkmoot.protocol.watch.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A large value is stored once, and nobody can tell from the history. */
class LargeValuesOfStoresTest extends BothStores {
  private static final int LARGE = HistoryBounds.LARGE_VALUE_BYTES;
  private static final HistoryBounds BOUNDS = new HistoryBounds(1000, 12 * LARGE);

  private static byte[] value(Random chance, int length) {
    byte[] value = new byte[length];
    chance.nextBytes(value);
    return value;
  }

  private static StoreCommand draw(Random chance) {
    String key = "k" + chance.nextInt(12);
    byte[] value =
        value(chance, chance.nextInt(4) == 0 ? chance.nextInt(3) : LARGE - 1 + chance.nextInt(3));
    return switch (chance.nextInt(9)) {
      case 0 -> new StoreCommand.Delete(key);
      case 1, 2 -> new StoreCommand.PutFor(key, value, 1 + chance.nextInt(40));
      case 3 -> steps(new Step.Put(key, value(chance, LARGE)), new Step.Put(key, value));
      case 4 -> steps(new Step.Extend(key, 1 + chance.nextInt(40)));
      default -> new StoreCommand.Put(key, value);
    };
  }

  private static StoreCommand steps(Step... steps) {
    return new StoreCommand.Transact(new Transaction(List.of(), List.of(steps), List.of(), 0));
  }

  private static void assertSameHistory(StateStore actual, StateStore expected) {
    StateStore.Changes found = actual.changes(Position.START, 1 << 20);
    StateStore.Changes wanted = expected.changes(Position.START, 1 << 20);
    assertThat(found.oldest()).isEqualTo(wanted.oldest());
    assertThat(found.pages()).hasSameSizeAs(wanted.pages());
    for (int page = 0; page < wanted.pages().size(); page++) {
      assertThat(found.pages().get(page).first()).isEqualTo(wanted.pages().get(page).first());
      assertThat(
              Arrays.mismatch(
                  found.pages().get(page).changes(), wanted.pages().get(page).changes()))
          .isEqualTo(-1);
    }
  }

  private static List<Change> first(HistoryBounds bounds) {
    return List.of(new Change(1, 1, 0, Optional.of(new StoreCommand.KeepHistory(bounds))));
  }

  @ParameterizedTest
  @EnumSource
  void theHistoryHasEveryValueWhateverHappensToItsKey(Ground ground) {
    open(ground);
    Random chance = new Random(1);
    try (StateStore copying = SortedMapStateStore.open(new SortedMapStateStore.Medium());
        StateStore neverReopened = SortedMapStateStore.open(new SortedMapStateStore.Medium())) {
      copying.apply(first(BOUNDS));
      neverReopened.apply(first(BOUNDS.withReferences()));
      store.apply(first(BOUNDS.withReferences()));
      long index = 1;
      for (int batch = 0; batch < 150; batch++) {
        List<Change> changes = new ArrayList<>();
        for (int left = chance.nextInt(5); left >= 0; left--)
          changes.add(new Change(++index, 1, 3 * index, Optional.of(draw(chance))));
        assertThat(store.apply(changes)).isEqualTo(copying.apply(changes));
        changes.forEach(change -> neverReopened.apply(List.of(change)));
        if (batch % 10 == 0) reopen();
        assertSameHistory(store, copying);
      }
      assertThat(store.contentHash()).isEqualTo(neverReopened.contentHash());
    }
  }

  @ParameterizedTest
  @EnumSource
  void aSessionRepeatsLargeResultsThatItKeepsOnlyInTheStore(Ground ground) {
    open(ground);
    byte[] value = value(new Random(1), 2 * LARGE);
    apply(new StoreCommand.Put("k", value));
    long session = apply(new StoreCommand.OpenSession(new Keeping(1, 10_000))).version();
    Outcome first = apply(getInSession(session, 1));
    assertThat(first.told().orElseThrow().steps().get(0).value()).isEqualTo(value);
    apply(new StoreCommand.Delete("k"));
    assertThat(apply(getInSession(session, 2)).told()).isNotEqualTo(first.told());

    assertThat(apply(getInSession(session, 1))).isEqualTo(first);
    reopen();
    assertThat(apply(getInSession(session, 1))).isEqualTo(first);
  }

  @ParameterizedTest
  @EnumSource
  void fromLevel15OnTheHistoryHasOnlyTheKeysOfEvents(Ground ground) {
    open(ground);
    store.apply(first(BOUNDS.withReferences()));
    StoreCommand append =
        steps(new Step.Append("s", List.of(StreamEvent.proposed("", new byte[100]))));
    apply(append);
    apply(new StoreCommand.KeepHistory(HistoryBounds.of(BOUNDS.events(), BOUNDS.bytes())));
    reopen();
    apply(append);
    apply(new StoreCommand.Put("k", new byte[1]));

    List<ChangeEvent> changes =
        store.changes(Position.START, 1 << 20).pages().stream()
            .flatMap(page -> HistoryPage.decode(page.first(), page.changes()).stream())
            .toList();
    assertThat(changes)
        .extracting(change -> change.key().charAt(0) + (change.value().length > 0 ? "=" : ""))
        .containsExactly("e=", "p=", "s=", "p=", "e", "p", "k=");
    assertThat(store.get(StreamKeys.event("s", 2)).orElseThrow().value()).hasSizeGreaterThan(100);
  }

  private static StoreCommand getInSession(long session, long sequence) {
    Transaction get = new Transaction(List.of(), List.of(new Step.Get("k")), List.of(), 1 << 20);
    return new StoreCommand.Once(
        Optional.of(new Turn(session, sequence, 1)),
        Optional.empty(),
        new StoreCommand.Transact(get));
  }

  @ParameterizedTest
  @EnumSource
  void aSnapshotHasEachValueOnce(Ground ground) {
    open(ground);
    store.apply(first(BOUNDS.withReferences()));
    for (int key = 0; key < 10; key++) apply(new StoreCommand.Put("k" + key, new byte[LARGE]));
    byte[] snapshot = StateStoreContract.bytesOf(store);
    assertThat(snapshot.length).isLessThan(11 * LARGE);
    try (StateStore other = SortedMapStateStore.open(new SortedMapStateStore.Medium())) {
      StateStoreContract.stage(other, snapshot, 10_000);
      other.install();
      other.apply(List.of(new Change(12, 1, 0, Optional.of(put("k3", "1")))));
      apply(put("k3", "1"));
      assertSameHistory(other, store);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aScanOfKeysEndsAfterSixteenMebibytesOfValues(Ground ground) {
    open(ground);
    for (int key = 0; key < 20; key++) apply(new StoreCommand.Put("k" + key, new byte[1 << 20]));
    for (boolean reverse : List.of(false, true)) {
      StateStore.Page page =
          store.scan(
              new ScanRange("", Optional.empty(), 1000, 1 << 20)
                  .within(
                      new ScanRange.Bounds("", Optional.empty(), reverse, ScanRange.Content.KEYS)));
      assertThat(page.items()).hasSize(16);
      assertThat(page.more()).isTrue();
    }
    assertThat(store.firstKeys(100)).hasSize(16);
  }

  /** The releases have the same RocksDB, without its options for blob files. */
  @Test
  void aReleaseReadsBlobFiles() throws RocksDBException {
    open(Ground.DISK);
    apply(new StoreCommand.Put("k", new byte[LARGE]));
    store.flush();
    store.close();
    stores.close();

    List<ColumnFamilyHandle> handles = new ArrayList<>();
    List<ColumnFamilyDescriptor> families =
        List.of(
            new ColumnFamilyDescriptor(json("default")),
            new ColumnFamilyDescriptor(json("group/default")));
    try (RocksDB plain = RocksDB.open(folder.toString(), families, handles)) {
      plain.compactRange(handles.get(1));
      assertThat(plain.get(handles.get(1), RecordLayout.userKey("k")))
          .hasSize(RecordLayout.VERSION_BYTES + LARGE);
      handles.forEach(ColumnFamilyHandle::close);
    }
  }

  @Test
  void aScrubAndAReadFindDamageInABlobFile() throws IOException {
    open(Ground.DISK);
    store.apply(first(BOUNDS.withReferences()));
    apply(new StoreCommand.Put("k", value(new Random(1), LARGE)));
    store.flush();
    Path file = folder.toFile().listFiles((in, name) -> name.endsWith(".blob"))[0].toPath();
    TableFiles files = stores.tables();
    assertThat(files.live()).contains(file);
    assertThat(files.damage(file)).isEmpty();

    byte[] intact = Files.readAllBytes(file);
    for (int at :
        new int[] {0, 8, 12, 13, 14, 29, 31, 40, 59, intact.length - 1, intact.length / 2}) {
      byte[] damaged = intact.clone();
      damaged[at] ^= 1;
      Files.write(file, damaged);
      assertThat(files.damage(file)).as("byte %d", at).isPresent();
    }
    assertThatThrownBy(() -> store.get("k"))
        .isInstanceOfSatisfying(
            StoreFailedException.class, failed -> assertThat(failed.isForDamage()).isTrue());
    Files.write(file, Arrays.copyOf(intact, intact.length / 2));
    assertThat(files.damage(file)).isPresent();
    Files.delete(file);
    assertThat(files.damage(file)).isPresent();
    Files.createDirectory(file);
    assertThat(files.damage(file)).as("a file that cannot be read").isPresent();
  }
}
