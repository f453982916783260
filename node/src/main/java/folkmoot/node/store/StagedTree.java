package folkmoot.node.store;

import folkmoot.protocol.load.LoadRule;
import folkmoot.protocol.load.StagedContent;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps the records of a load for a {@link SortedMapStateStore}. Only sealed ones reach its medium.
 */
final class StagedTree extends StagedRecords {
  /** Stands for the files on a disk. */
  static final class Sealed {
    private final StagedContent content;
    private PersistentTree records;
    private boolean isDamaged;

    private Sealed(StagedContent content, PersistentTree records) {
      this.content = content;
      this.records = records;
    }

    /** Changes the first record, which a check finds out. */
    void rot() {
      try (RecordCursor first = records.from(new byte[0])) {
        if (first.next()) records = records.put(first.key(), RecordLayout.value(1, new byte[0]));
      }
      isDamaged = true;
    }
  }

  private final Consumer<Optional<Sealed>> medium;
  private final Runnable requireRoom;
  private PersistentTree records = PersistentTree.EMPTY;
  private Optional<Sealed> sealed;

  StagedTree(
      LoadRule rule,
      Optional<Sealed> found,
      Consumer<Optional<Sealed>> medium,
      Runnable requireRoom) {
    super(rule);
    this.sealed = found;
    this.medium = medium;
    this.requireRoom = requireRoom;
    found.ifPresent(left -> found(left.content));
  }

  /** Returns a state with the sealed records. */
  PersistentTree addTo(PersistentTree state) {
    PersistentTree all = state;
    try (RecordCursor staged = sealed.orElseThrow().records.from(new byte[0])) {
      while (staged.next()) all = all.put(staged.key(), staged.value());
    }
    return all;
  }

  @Override
  protected boolean begin() {
    return true;
  }

  @Override
  protected void put(byte[] key, byte[] record) {
    requireRoom.run();
    records = records.put(key, record);
  }

  @Override
  protected boolean checkMore(long count) {
    if (sealed.filter(files -> files.isDamaged).isPresent())
      throw StoreFailedException.forDamage("a staged record is rotten", null);
    return true;
  }

  @Override
  protected void writeSeal(StagedContent content) {
    requireRoom.run();
    sealed = Optional.of(new Sealed(content, records));
    medium.accept(sealed);
  }

  @Override
  protected void delete() {
    records = PersistentTree.EMPTY;
    sealed = Optional.empty();
    medium.accept(sealed);
  }
}
