package folkmoot.node.store;

import folkmoot.node.store.RecordLayout.Progress;
import folkmoot.protocol.Internal;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.store.StateRules;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/**
 * A store in memory that loses what a store on disk may lose: for the simulation. Its {@link
 * Medium} takes the place of the disk and outlives it. Opening, flushing and crashing take constant
 * time, however many keys there are.
 */
public final class SortedMapStateStore extends RecordStateStore {
  /** Batches that are taken on a full medium before no more are. */
  private static final int UNFLUSHED_WHEN_FULL = 8;

  private final Medium medium;
  private final StagedTree load;
  private State state;

  private SortedMapStateStore(Medium medium, State state, StateRules rules) {
    super(rules, medium.hasSlowLookups ? 1 : Integer.MAX_VALUE);
    this.medium = medium;
    this.state = state;
    this.load =
        new StagedTree(rules.loads(), medium.load, this::keepLoad, () -> requireRoom("stage"));
    become(state.progress());
  }

  private void keepLoad(Optional<StagedTree.Sealed> sealed) {
    if (medium.writer == this) medium.load = sealed;
  }

  @Override
  protected StagedRecords stagedRecords() {
    return load;
  }

  /** What a store is at the end of a batch. */
  private record State(PersistentTree records, Progress progress) {
    static final State EMPTY = new State(PersistentTree.EMPTY, Progress.START);
  }

  /** What survives a crash: the flushed state, and perhaps more. */
  public static final class Medium {
    /** Without one, the heap holds all keys. */
    Optional<IdempotencyRoom> idempotencyRoom = Optional.empty();

    private State flushed = State.EMPTY;
    private final List<State> applied = new ArrayList<>();
    private Optional<State> staged = Optional.empty();
    private Optional<StagedTree.Sealed> load = Optional.empty();
    private SortedMapStateStore writer;
    private boolean full;
    private boolean late;
    private boolean hasSlowLookups;
    private boolean isStagedBySplit;

    /** What a flush was started of, and is not known to be durable yet. */
    private Optional<State> begun = Optional.empty();

    /** A record that is not as it was written, where it still is what was flushed. */
    private byte[] rotten;

    /** Null unless the damage is known to be in this state alone. */
    private String rottenStorage;

    private boolean unreadable;
    private boolean rebuilding;

    private Function<String, Medium> others = group -> new Medium();
    private Consumer<List<String>> deleteOthers = groups -> {};
    private Runnable onWrite = () -> {};
    private Runnable onSync = () -> {};

    /** Tells of each use for which a store on a real disk waits: a write of a page, or a sync. */
    @Internal
    public void onUse(Runnable write, Runnable sync) {
      onWrite = write;
      onSync = sync;
    }

    /** Puts it on a disk with other media, by their groups. The children of its state go there. */
    @Internal
    public void beside(Function<String, Medium> media, Consumer<List<String>> delete) {
      others = media;
      deleteOthers = delete;
    }

    /** Returns the hash of the staged state, if there is one. */
    @Internal
    public Optional<Long> stagedHash() {
      return staged.map(state -> state.records().hash());
    }

    /** Returns up to where the log is applied to the staged state, or 0. */
    @Internal
    public long stagedIndex() {
      return staged.map(state -> state.progress().applied().index()).orElse(0L);
    }

    /** Returns another medium, on which the staged state is installed. */
    @Internal
    public Medium copyOfStaged() {
      Medium copy = new Medium();
      copy.flushed = staged.orElseThrow();
      return copy;
    }

    /** Returns another medium with the flushed state, without its damage. */
    @Internal
    public Medium copyOfFlushed() {
      Medium copy = new Medium();
      copy.flushed = flushed;
      return copy;
    }

    void stage(PersistentTree records, Progress progress) {
      staged = Optional.of(new State(records, progress));
      isStagedBySplit = true;
      onSync.run();
    }

    /** Tells whether the staged state is a finished child of a split, and no fetched snapshot. */
    @Internal
    public boolean hasFinishedChild() {
      return staged.isPresent() && isStagedBySplit;
    }

    void clear() {
      flushed = State.EMPTY;
      staged = Optional.empty();
    }

    /** From now on a flush that is started takes until the next one is. */
    public void flushesLate() {
      late = true;
    }

    /** The stores that are opened from now on let their size lag at the least load. */
    @Internal
    public void makeLookupsSlow() {
      hasSlowLookups = true;
    }

    /** While it is full, nothing is flushed, and little is applied that is not. */
    public void full(boolean isFull) {
      full = isFull;
    }

    /**
     * Damages what is flushed: nothing of it can be opened any more, or one record not be read.
     *
     * @param chooser given how many choices there are, makes one
     * @return false if nothing is flushed
     */
    public boolean rot(IntUnaryOperator chooser) {
      List<byte[]> values = new ArrayList<>();
      try (RecordCursor records = flushed.records().from(new byte[0])) {
        while (records.next()) values.add(records.value());
      }
      if (values.isEmpty()) return false;
      int choice = chooser.applyAsInt(values.size() + 1);
      if (choice == values.size()) unreadable = true;
      else rotten = values.get(choice);
      return true;
    }

    /** Damages one flushed key. As in RocksDB, whoever meets it learns whose state is damaged. */
    @Internal
    public void rotKey(String storage, String key) {
      rotten = Objects.requireNonNull(flushed.records().get(RecordLayout.userKey(key)), key);
      rottenStorage = storage;
    }

    /** Tells whether the records of a load are sealed on it. */
    @Internal
    public boolean hasLoad() {
      return load.isPresent();
    }

    /** Damages the sealed records of a load. */
    @Internal
    public void rotLoad() {
      load.orElseThrow().rot();
    }

    /** True if it cannot even be opened. */
    public boolean isUnreadable() {
      return unreadable;
    }

    /** Up to where the log is applied to what would be there after a crash, at the least. */
    public long flushedIndex() {
      return flushed.progress().applied().index();
    }

    /** True if something was damaged that is not taken back, nor thrown away. */
    public boolean isRotten() {
      return rotten != null || unreadable;
    }

    /** Takes back what {@link #rot} did and nobody met. */
    public void mend() {
      rotten = null;
      rottenStorage = null;
      unreadable = false;
    }

    /** Throws away what is there: what comes is a state that is being rebuilt. */
    public void putAside() {
      flushed = State.EMPTY;
      staged = Optional.empty();
      load = Optional.empty();
      rebuilding = true;
      mend();
      release();
    }

    private void requireSound(byte[] value) {
      if (value != null && value == rotten) throw damaged("cannot read a record").in(rottenStorage);
    }

    private static StoreFailedException damaged(String what) {
      return StoreFailedException.forDamage(what, new IOException("the medium is rotten"));
    }

    /**
     * The machine stops. A store that is open on this goes on in its own memory, if anything still
     * uses it, but no longer reaches the medium.
     *
     * @param chooser given how many states there are to choose from, says which is found
     *     afterwards: 0 is the flushed one, and each later one is that of one more batch, as if a
     *     memtable had been flushed after it
     */
    public void crash(IntUnaryOperator chooser) {
      int survivor = chooser.applyAsInt(1 + applied.size());
      if (survivor > 0) flushed = applied.get(survivor - 1);
      release();
    }

    private void release() {
      applied.clear();
      begun = Optional.empty();
      writer = null;
    }
  }

  /** Opens what the medium has, by the rules of the papers; see the other. */
  public static SortedMapStateStore open(Medium medium) {
    return open(medium, StateRules.paper());
  }

  /**
   * Opens what the medium has.
   *
   * @param rules by which it applies commands
   * @throws folkmoot.protocol.Invariants.InvariantBroken if another store is open on it
   * @throws StoreFailedException if it is damaged
   */
  public static SortedMapStateStore open(Medium medium, StateRules rules) {
    Invariants.check(medium.writer == null, "a medium has one store at a time");
    if (medium.unreadable) throw Medium.damaged("cannot open the medium");
    medium.writer = new SortedMapStateStore(medium, medium.flushed, rules);
    medium.writer.dropEndedLoad();
    return medium.writer;
  }

  @Override
  protected void write(Progress next, StateBatch batch) {
    boolean adopts = batch.adoption().isPresent();
    if (adopts || medium.applied.size() >= UNFLUSHED_WHEN_FULL) requireRoom("apply");
    PersistentTree records = adopts ? load.addTo(state.records()) : state.records();
    for (Map.Entry<ByteBuffer, Optional<byte[]>> change : batch.changed().entrySet()) {
      byte[] key = change.getKey().array();
      records =
          change.getValue().isPresent()
              ? records.put(key, batch.complete(key, change.getValue().get()))
              : records.remove(key);
    }
    state = new State(records, next);
    if (medium.writer == this) medium.applied.add(state);
    if (adopts) keep();
  }

  @Override
  public byte[] value(byte[] key) {
    byte[] found = state.records().get(key);
    requireSound(found);
    return found;
  }

  private void requireSound(byte[] value) {
    if (medium.writer == this) medium.requireSound(value);
  }

  @Override
  public boolean has(byte[] key) {
    boolean isFound = value(key) != null;
    if (isFound) onFound(/* isOnDisk= */ true);
    return isFound;
  }

  @Override
  public byte[] head(byte[] key) {
    return value(key);
  }

  @Override
  protected RecordCursor from(byte[] key) {
    return sound(state.records().from(key));
  }

  @Override
  protected RecordCursor descending(byte[] lower, byte[] upper) {
    return sound(state.records().downFrom(upper));
  }

  private RecordCursor sound(RecordCursor records) {
    return medium.rotten == null ? records : new SoundRecords(records);
  }

  /** Does not go past a record that is not as it was written. */
  private final class SoundRecords implements RecordCursor {
    private final RecordCursor records;

    SoundRecords(RecordCursor records) {
      this.records = records;
    }

    @Override
    public boolean next() {
      boolean there = records.next();
      if (there) requireSound(records.value());
      return there;
    }

    @Override
    public void seek(byte[] from) {
      records.seek(from);
    }

    @Override
    public byte[] key() {
      return records.key();
    }

    @Override
    public byte[] value() {
      return records.value();
    }

    @Override
    public void close() {
      records.close();
    }
  }

  @Override
  public boolean isRebuilding() {
    return medium.rebuilding;
  }

  @Override
  public void rebuilt() {
    checkOpen();
    if (medium.writer == this) medium.rebuilding = false;
  }

  @Override
  public long flushedIndex() {
    checkOpen();
    return medium.flushed.progress().applied().index();
  }

  @Override
  public void flush() {
    checkOpen();
    requireRoom("flush");
    medium.onSync.run();
    keep();
  }

  private void keep() {
    if (medium.writer != this) return;
    medium.flushed = state;
    medium.applied.clear();
    medium.begun = Optional.empty();
  }

  /** Mostly does the whole of it: "already durable" is one of the things that may happen. */
  @Override
  public void startFlush() {
    checkOpen();
    requireRoom("flush");
    if (!medium.late || medium.writer != this) {
      keep();
      return;
    }
    medium.begun.ifPresent(this::keep);
    medium.begun = Optional.of(state);
  }

  /** What was applied since stays at risk. */
  private void keep(State durable) {
    medium.flushed = durable;
    int last = medium.applied.lastIndexOf(durable);
    medium.applied.subList(0, last + 1).clear();
  }

  @Override
  public long contentHash() {
    checkOpen();
    return state.records().hash();
  }

  private void requireRoom(String what) {
    if (medium.full && medium.writer == this)
      throw StoreFailedException.forWantOfRoom(
          "cannot " + what, new IOException("the medium is full"));
  }

  @Override
  protected Runnable whenReleased() {
    return () -> {};
  }

  @Override
  public Staging stage() {
    checkOpen();
    unstage();
    return new MapStaging();
  }

  @Override
  public Optional<AppliedPoint> staged() {
    return medium.staged.map(state -> state.progress().applied());
  }

  /** What is staged is on the medium already: it takes no room. */
  @Override
  protected Progress replaceByStaged() {
    requireRoom("install a snapshot");
    medium.onSync.run();
    state = medium.staged.orElseThrow();
    unstage();
    keep();
    return state.progress();
  }

  @Override
  public void unstage() {
    checkOpen();
    if (medium.writer == this) medium.staged = Optional.empty();
  }

  @Override
  protected ChildStaging stageChildren(List<String> groups, SplitRule rule) {
    return new TreeChildStaging(
        groups,
        rule,
        group -> medium.writer == this ? medium.others.apply(group) : new Medium(),
        () -> {
          requireRoom("fill a new partition");
          medium.onWrite.run();
        });
  }

  @Override
  protected void deleteChildren(List<String> groups) {
    if (medium.writer == this) medium.deleteOthers.accept(groups);
  }

  private final class MapStaging extends RecordStaging {
    private PersistentTree records = PersistentTree.EMPTY;

    @Override
    protected void put(byte[] key, byte[] value) {
      records = records.put(key, value);
    }

    @Override
    protected void pieceEnds() {
      medium.onWrite.run();
    }

    @Override
    protected void complete(Progress all) {
      requireRoom("take in a snapshot");
      medium.onSync.run();
      if (medium.writer == SortedMapStateStore.this) {
        medium.staged = Optional.of(new State(records, all));
        medium.isStagedBySplit = false;
      }
    }
  }

  @Override
  public long storedBytes() {
    long bytes = 0;
    try (RecordCursor records = state.records().from(new byte[0])) {
      while (records.next()) bytes += (long) records.key().length + records.value().length;
    }
    return bytes;
  }

  @Override
  protected IdempotencyRoom idempotencyRoom() {
    return medium.idempotencyRoom.orElseGet(() -> new IdempotencyRoom(Integer.MAX_VALUE));
  }

  @Override
  protected void release() {
    if (medium.writer == this) medium.release();
  }
}
