package folkmoot.node.store;

import folkmoot.protocol.Internal;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.load.LoadAnswer;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitProgress;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.token.SessionToken;
import folkmoot.protocol.watch.HistoryBounds;
import folkmoot.protocol.watch.Position;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Where the state machine of a group keeps its data: keys with values, and the index up to which
 * the log is applied, changed together. Used by one thread. RocksDB in production, a sorted map
 * with the same semantics under simulation; one contract test for both.
 *
 * <p>What was applied but not flushed may be lost in a crash, but only as a whole suffix: reopening
 * finds the state of exactly {@link #flushedIndex()} or of a later batch's end.
 *
 * <p>Keys are what their UTF-8 bytes are; arrays that are handed in or out must not be changed.
 */
@Internal
public interface StateStore extends AutoCloseable {

  /** A value, and the index of the entry that wrote it plus the {@link #versionBase}. */
  record Versioned(byte[] value, long version) {}

  /**
   * What is to be applied of an entry.
   *
   * @param timeMillis the clock of the leader that made it
   * @param clientId who asked for it, or empty
   */
  record Change(
      long index, long term, long timeMillis, String clientId, Optional<StoreCommand> command) {
    /** One that nobody asked for. */
    public Change(long index, long term, long timeMillis, Optional<StoreCommand> command) {
      this(index, term, timeMillis, "", command);
    }

    @Internal
    public static Change of(LogEntry entry) {
      Invariants.check(entry.isIntact(), "%s is what the leader made of it", entry);
      Optional<StoreCommand> command =
          switch (entry.kind()) {
            case NO_OP -> Optional.empty();
            case COMMAND, CONFIGURATION -> Optional.of(StoreCommandCodec.decode(entry.command()));
          };
      return new Change(entry.index(), entry.term(), entry.timeMillis(), entry.clientId(), command);
    }
  }

  /**
   * Applies consecutive changes, the first at {@link #appliedIndex()} + 1, in one batch: all of
   * them or, if this throws, none.
   *
   * <p>What a {@link StoreCommand.Once} changes is changed once, however often it comes. What is
   * remembered for that is kept in records of the store: it is flushed, lost, found and hashed as
   * the users' keys are.
   *
   * @return for each change what it came to
   * @throws folkmoot.protocol.Invariants.InvariantBroken if an index is missing or comes again, or
   *     a term is lower than one before it; if a {@link StoreCommand.EndBatch} has not the sequence
   *     that is next, or not all entries of its batch are among the changes
   * @throws StoreFailedException if the disk fails
   */
  List<Outcome> apply(List<Change> changes);

  /** Sets the base with which the group was created. It holds until the log changes it. */
  default void startVersionsAt(long base) {}

  /**
   * Returns what is added to indices to make versions, see {@link VersionRule}. The versions of
   * keys and steps, and the positions of changes include it. {@link Outcome#version} does not.
   */
  default long versionBase() {
    return 0;
  }

  /** The value of a key, if there is one. */
  Optional<Versioned> get(String key);

  /**
   * Keys of a scan, and whether there are more behind them. Reads no more than it tells.
   *
   * @param more there are keys behind the last of them
   */
  record Page(List<ScanRange.Item> items, boolean more) {
    public Page {
      items = List.copyOf(items);
    }
  }

  /** The time in the state, in milliseconds since 1970, as the last entry applied made it. */
  long logTime();

  /**
   * The log time from which on some key that was put for a time is there no more, or earlier;
   * {@link Long#MAX_VALUE} if nothing was put for a time. What is over is absent for every read
   * from the entry on that bears that time, and goes from the disk with later ones.
   */
  long nextExpiry();

  /** The keys of a range as they are now. */
  Page scan(ScanRange range);

  /** Changes that follow each other, as of {@link folkmoot.protocol.store.HistoryPage}. */
  record ChangePage(Position first, byte[] changes) {}

  /**
   * What is remembered of changes.
   *
   * @param oldest all changes after this are remembered
   * @param appliedIndex of the state, plus the {@link #versionBase}
   * @param pages in their order, with none left out between them
   * @param more there are pages behind the last of them
   */
  record Changes(Position oldest, long appliedIndex, List<ChangePage> pages, boolean more) {
    public Changes {
      pages = List.copyOf(pages);
    }
  }

  /**
   * The changes after a position, as far as they are remembered: a function of the entries applied,
   * and as bounded as the log says ({@link StoreCommand.KeepHistory}). Changes up to it may come
   * with them.
   *
   * @param mostBytes about how many of them at the most; the first page may be larger, but for 0:
   *     then none is read, and {@code more} says nothing
   */
  Changes changes(Position seen, int mostBytes);

  /** How much of them is remembered. */
  HistoryBounds historyBounds();

  /** The first keys, at most {@code limit}, in the order of their UTF-8 bytes. */
  List<String> firstKeys(int limit);

  /** How many keys there are. There may be more, unless {@link #isSizeExact}. */
  long size();

  /** Lets the count of keys lag behind many puts, while this is true. By default it is exact. */
  default void letSizeLag(BooleanSupplier isAllowed) {}

  default boolean isSizeExact() {
    return true;
  }

  /**
   * Takes a step toward an exact size. It is called once a second while the size is not exact.
   *
   * @return true if the next step is to follow at once
   */
  default boolean countKeys() {
    return false;
  }

  /** Index of the last entry applied, 0 at the beginning. */
  long appliedIndex();

  /** Term of the last entry applied, 0 at the beginning. */
  long appliedTerm();

  /**
   * What those who made this state had seen of other groups, as {@link StoreCommand.After} said.
   */
  SessionToken behind();

  /** The first entry of each term that was applied, from the beginning of the log on. */
  List<AppliedPoint> termStarts();

  /** The end of the last batch that was applied, {@link BatchEnd#START} if there was none. */
  BatchEnd lastBatch();

  /** Index up to which the state is certain to survive a crash; never descends. */
  long flushedIndex();

  /**
   * The formation of the Pekko Cluster that stands: the first applied of the highest epoch. A later
   * one of the same epoch and another founder, or of a lower epoch, is without effect, so that an
   * epoch has one founder whatever was proposed twice; one that downs others in it takes its place.
   */
  Optional<StoreCommand.FormCluster> formation();

  /** Returns the last configuration that was applied; empty while the founders vote. */
  Optional<ConfigurationEntry> configuration();

  /**
   * Does the work that {@link #apply} may leave until its results are on their way to the clients.
   */
  default void afterApply() {}

  /** Makes all that is applied durable, and returns when it is. */
  void flush();

  /**
   * Begins to make durable what is applied now, and does not wait: {@link #flushedIndex()} tells
   * when it is. Without effect while an earlier one is under way.
   */
  void startFlush();

  /** Returns true if it has room for much more, and a later flush would write no more than now. */
  default boolean gainsByLaterFlush() {
    return false;
  }

  /** The state as it is now, to be read by whatever thread while this store goes on. */
  StateSnapshot snapshot();

  /**
   * Begins to take in a snapshot, on the thread of this store. The state does not change until
   * {@link #install}; a snapshot that was staged before is forgotten.
   */
  Staging stage();

  /** Up to where the snapshot is applied that is staged, whole and durable, and not installed. */
  Optional<AppliedPoint> staged();

  /**
   * Puts what is staged in the place of the state, all of it, and returns when that is durable:
   * whatever crash comes finds one or the other.
   *
   * @throws folkmoot.protocol.Invariants.InvariantBroken if nothing is staged, or what is staged is
   *     not further than the state
   * @throws StoreFailedException if the disk fails; for want of room it may be tried again
   */
  void install();

  /** Forgets what is staged, if anything is. */
  void unstage();

  /**
   * True if the state that was here was damaged and thrown away, and this one may lack what was
   * answered from that; until {@link #rebuilt}, over whatever crash.
   */
  boolean isRebuilding();

  /** It lacks nothing any more: durable when this returns. */
  void rebuilt();

  /**
   * A hash over all keys, values and versions, over what is remembered of commands, and whatever
   * else the log made: equal at replicas that applied the same log up to the same index.
   */
  long contentHash();

  /** Lets go of the store without flushing; flush first to keep what is applied. */
  @Override
  void close();

  /** Returns the holds, decisions and freeze: the same object until one of them changes. */
  @Internal
  default HoldState holds() {
    return HoldState.NONE;
  }

  /**
   * Stages records beside the state. The entry that adopts them must be applied alone, and fails
   * with a {@link MissingLoadException} if they are not sealed here.
   */
  @Internal
  default LoadAnswer load(LoadCall call, boolean isAboveReserve) {
    return LoadAnswer.of(LoadAnswer.Status.ENDED, 0);
  }

  /** Returns the index up to which the log must be cut, since it lacks records of this state. */
  @Internal
  default long cutThrough() {
    return 0;
  }

  /** Returns true if damage was found in this state. Its intact records can still be read. */
  @Internal
  default boolean isDamaged() {
    return false;
  }

  /** Returns a snapshot whose export names damaged records and goes on behind them. */
  @Internal
  default StateSnapshot salvage() {
    return snapshot();
  }

  /** Returns how far this state is in its last split. */
  @Internal
  default SplitProgress split() {
    return SplitProgress.NONE;
  }

  /**
   * Copies a page to the children of a running split, or finishes them. Without room it deletes
   * them.
   */
  @Internal
  default void fillChildren(boolean isAboveReserve) {}

  /**
   * Copies a page to some children of a split that has ended without this copy, and returns true
   * once they are staged at the seal. No entry may be applied between the pages.
   *
   * @throws StoreFailedException if the disk fails
   */
  @Internal
  default boolean divide(SplitCommand sealing, Seal seal, List<String> children) {
    throw new UnsupportedOperationException("This store cannot be split");
  }

  /** Returns false while it is sealed, since its children may have newer values. */
  @Internal
  default boolean servesReads() {
    return true;
  }

  /** Sets the room on the disk that snapshots and splits may take. */
  @Internal
  default void limitTo(DiskBudget.Room room) {}

  @Internal
  default DiskBudget.Room room() {
    return DiskBudget.unlimited();
  }

  /** Estimates how much of a disk a copy of this state takes. */
  @Internal
  default long storedBytes() {
    return 0;
  }

  /** Returns how many idempotency keys the state remembers. */
  @Internal
  default int idempotencyKeys() {
    return 0;
  }

  /** Returns an index at or after the last entry that has involved other partitions. */
  @Internal
  default long lastCrossing() {
    return appliedIndex();
  }
}
