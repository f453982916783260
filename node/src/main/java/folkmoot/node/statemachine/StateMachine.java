package folkmoot.node.statemachine;

import folkmoot.node.store.BatchEnd;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.store.StateSnapshot;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStore.Versioned;
import folkmoot.node.store.StateStores;
import folkmoot.protocol.Internal;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.load.LoadAnswer;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.split.SplitProgress;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.token.SessionToken;
import folkmoot.protocol.watch.HistoryBounds;
import folkmoot.protocol.watch.Position;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Defines the actor that applies the committed entries of one group to its store, and answers reads
 * from it (Raft §5.3). It is a child of the replica, which decides what is committed.
 *
 * <p>Messages are handled in the order in which they were sent, so a read after an {@link Apply}
 * sees its entries. If the store fails, or an entry cannot be applied, the actor stops without an
 * answer. The replica then stops, too, and is opened from disk again.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>Opened</td><td>StateMachine</td><td>replica</td>
 *     <td>the state is open; sent once; only Announced, HoldsKnown and SplitKnown come before</td></tr>
 * <tr><td>Apply → Applied</td><td>replica</td><td>StateMachine</td><td>committed entries</td></tr>
 * <tr><td>FormationApplied</td><td>StateMachine</td><td>replica</td>
 *     <td>an entry about the Pekko Cluster was applied; follows its Applied</td></tr>
 * <tr><td>ExpiryKnown</td><td>StateMachine</td><td>replica</td>
 *     <td>when the next key expires; follows its Applied</td></tr>
 * <tr><td>Announced</td><td>StateMachine</td><td>replica</td>
 *     <td>a new value of the key that the node observes: the catalog</td></tr>
 * <tr><td>HistoryKept</td><td>StateMachine</td><td>replica</td>
 *     <td>the size of the watch history; precedes its Applied</td></tr>
 * <tr><td>HoldsKnown</td><td>StateMachine</td><td>Raft replica</td>
 *     <td>the holds have changed; precedes the Applied and the reads of that state</td></tr>
 * <tr><td>Flushed</td><td>StateMachine</td><td>replica</td>
 *     <td>a restart no longer needs the log up to this index</td></tr>
 * <tr><td>ReadKey → KeyRead</td><td>replica</td><td>StateMachine</td><td>read one key</td></tr>
 * <tr><td>ReadKeys → RangeScanned</td><td>replica</td><td>StateMachine</td>
 *     <td>read the keys of a bundle</td></tr>
 * <tr><td>ScanKeys → RangeScanned</td><td>replica</td><td>StateMachine</td>
 *     <td>read several keys of one state, or a page of an export</td></tr>
 * <tr><td>AnswersSent → AnswersPassedOn</td><td>StateMachine</td><td>Raft replica</td>
 *     <td>large reads take turns with entries</td></tr>
 * <tr><td>ReadDamaged</td><td>StateMachine</td><td>Raft replica</td>
 *     <td>a read needs a damaged record</td></tr>
 * <tr><td>ReadChanges → ChangesRead</td><td>ChangeFeed</td><td>StateMachine</td>
 *     <td>the next changes, for watches; answered when there are some</td></tr>
 * <tr><td>Summarize → Summary</td><td>replica</td><td>StateMachine</td>
 *     <td>an overview of the state, for status and comparison of replicas</td></tr>
 * <tr><td>FlushNow</td><td>replica</td><td>StateMachine</td>
 *     <td>flush at once, so that the log can be compacted</td></tr>
 * <tr><td>ReportFlushed</td><td>replica</td><td>StateMachine</td>
 *     <td>tell of a flush that has ended, without waiting for the next</td></tr>
 * <tr><td>OpenSnapshot → SnapshotOpened</td><td>SnapshotSender</td><td>StateMachine</td>
 *     <td>the present state, for another replica</td></tr>
 * <tr><td>Stage → Staged, Complete → Completed</td><td>SnapshotFetch</td><td>StateMachine</td>
 *     <td>store the state of another replica beside the own state</td></tr>
 * <tr><td>Install → Installed, Unstage</td><td>replica</td><td>StateMachine</td>
 *     <td>replace the own state by it, or delete it</td></tr>
 * <tr><td>Load → LoadAnswered</td><td>Raft replica</td><td>StateMachine</td>
 *     <td>stage or seal the records of a restore</td></tr>
 * <tr><td>LoadMissing</td><td>StateMachine</td><td>Raft replica</td>
 *     <td>an adoption cannot be applied; nothing is applied or read until an Install</td></tr>
 * <tr><td>CutNeeded</td><td>StateMachine</td><td>Raft replica</td>
 *     <td>the log lacks records of the state; follows its Applied or Installed</td></tr>
 * <tr><td>FillChildren → ChildrenFilled</td><td>Raft replica</td><td>StateMachine</td>
 *     <td>copy the next page of a split, or finish its children</td></tr>
 * <tr><td>SplitKnown</td><td>StateMachine</td><td>Raft replica</td>
 *     <td>a split has come further; precedes its Opened, Applied or Installed</td></tr>
 * <tr><td>ReadSealed</td><td>StateMachine</td><td>Raft replica</td>
 *     <td>a read has met the seal of a split</td></tr>
 * <tr><td>Rebuilt</td><td>replica</td><td>StateMachine</td>
 *     <td>the state that replaced a damaged one is complete</td></tr>
 * <tr><td>Close → Closed</td><td>replica</td><td>StateMachine</td><td>graceful stop</td></tr>
 * </table>
 */
@Internal
public final class StateMachine {

  /** What the state machine is asked. */
  public sealed interface Command {}

  /**
   * Applies committed entries; answered by one {@link Applied}.
   *
   * @param entries consecutive, the first being the one after the last that was sent, or after
   *     {@link Opened#appliedIndex()}
   */
  public record Apply(List<LogEntry> entries) implements Command {
    public Apply {
      entries = List.copyOf(entries);
    }
  }

  /** Reads a key as it is now; waiting until enough is applied is the asker's part. */
  public record ReadKey(long token, String key, ActorRef<? super KeyRead> replyTo)
      implements Command {}

  /** Reads these keys as they are now, up to so many bytes of values. */
  public record ReadKeys(
      long token, List<String> keys, int mostBytes, ActorRef<? super RangeScanned> replyTo)
      implements Command {}

  /** Reads keys as they are now: a bounded number of them. */
  public record ScanKeys(long token, ScanRange range, ActorRef<? super RangeScanned> replyTo)
      implements Command {}

  /**
   * Reads what has changed after a position.
   *
   * @param waits if that is as far as the state, to be answered when the state is further; one at a
   *     time waits, and a later one takes the place of an earlier
   */
  public record ReadChanges(
      long token,
      Position seen,
      int mostBytes,
      boolean waits,
      ActorRef<? super ChangesRead> replyTo)
      implements Command {}

  /**
   * Asks for an overview.
   *
   * @param keys how many of the first keys to name
   * @param withContentHash true to have the whole content hashed, which reads all of it from disk
   */
  public record Summarize(
      long token, int keys, boolean withContentHash, ActorRef<? super Summary> replyTo)
      implements Command {}

  /** Flush what is applied, and tell how far that has come. */
  public record FlushNow() implements Command {}

  /** Tell how far the flushes have come, if that is further than the replica knows. */
  public record ReportFlushed() implements Command {}

  /** Asks for the state of this moment, to be closed by who asks. */
  public record OpenSnapshot(long token, ActorRef<? super SnapshotOpened> replyTo)
      implements Command {}

  /**
   * Takes the next bytes of a snapshot; those of another transfer than before begin a new one.
   *
   * @param transfer number of the transfer; a lower one than that of the latest is not answered
   * @param storedBytes that the whole state takes on the disk of its source; 0 if that is not known
   */
  public record Stage(
      long transfer, byte[] bytes, ActorRef<? super Staged> replyTo, @Internal long storedBytes)
      implements Command {

    @Internal
    public Stage {}

    /** Creates one for a snapshot of unknown size. */
    public Stage(long transfer, byte[] bytes, ActorRef<? super Staged> replyTo) {
      this(transfer, bytes, replyTo, 0);
    }
  }

  /** Asks how many idempotency keys the state remembers. */
  @Internal
  public record CountIdempotencyKeys(IntConsumer replyTo) implements Command {}

  /** All bytes have come; answered by {@link Completed}. */
  public record Complete(long transfer, ActorRef<? super Completed> replyTo) implements Command {}

  /** Puts what is staged in the place of the state. */
  public record Install() implements Command {}

  /** Forgets what is staged. */
  public record Unstage() implements Command {}

  /** The state lacks nothing any more that was answered from one that was damaged. */
  public record Rebuilt() implements Command {}

  /** Stages records beside the state. */
  @Internal
  public record Load(LoadCall call, boolean isAboveReserve) implements Command {}

  /** Takes the next step of a split. */
  @Internal
  public record FillChildren(boolean isAboveReserve) implements Command {}

  /** Flushes, closes the store, answers {@link Closed} and stops. */
  public record Close() implements Command {}

  /** The replica has passed on all answers that came before {@link AnswersSent}. */
  public record AnswersPassedOn() implements Command {}

  /** The {@link ReadBudget} has room again. */
  record RoomForReads() implements Command {}

  /** The time has come to flush what is not flushed. */
  record FlushDue() implements Command {}

  /** The time has come for the next step of a count of the keys. */
  record CountDue() implements Command {}

  /** Nobody has read this export for long. */
  record ExportIdle(long id) implements Command {}

  /** There was no room; there may be by now. */
  record TryAgain() implements Command {}

  /** What the state machine says. */
  public sealed interface Event {}

  /**
   * The store is open.
   *
   * @param appliedIndex the next entry to apply is the one after this; 0 at the beginning
   * @param appliedTerm the term of that entry in the log, 0 at the beginning
   * @param flushedIndex see {@link Flushed}
   * @param staged the end of a snapshot that is whole, and was not installed
   * @param rebuilding true if the state may lack what was answered from one that was damaged
   * @param lineage the shape of the log from its beginning to {@code appliedIndex}
   * @param logMillis the time in the state
   * @param lastBatch the end of the last batch in the state
   */
  public record Opened(
      long appliedIndex,
      long appliedTerm,
      long flushedIndex,
      Optional<LogPosition> staged,
      Optional<StoreCommand.FormCluster> formation,
      boolean rebuilding,
      LogTerms lineage,
      long logMillis,
      BatchEnd lastBatch,
      Optional<ConfigurationEntry> configuration,
      long versionBase)
      implements Event {

    public LogPosition applied() {
      return new LogPosition(appliedTerm, appliedIndex);
    }
  }

  /**
   * Everything up to {@code throughIndex} is applied.
   *
   * @param results one per entry, in their order
   * @param logMillis the time in the state after that
   * @param lastBatch the end of the last batch in the state after that
   * @param versionBase what clients see added to the versions of the results
   */
  public record Applied(
      long throughIndex, List<Result> results, long logMillis, BatchEnd lastBatch, long versionBase)
      implements Event {
    public Applied {
      results = List.copyOf(results);
    }
  }

  /** What an entry came to. */
  public record Result(long index, long term, Outcome outcome) {}

  /** This formation stands now. */
  public record FormationApplied(StoreCommand.FormCluster formation) implements Event {}

  /** At this log time some key expires, or {@link Long#MAX_VALUE}. */
  public record ExpiryKnown(long atMillis) implements Event {}

  /** The key that is to be announced has this value now. */
  public record Announced(Versioned value) implements Event {}

  /** So much is remembered of changes; {@link HistoryBounds#DEFAULT} until it is told. */
  public record HistoryKept(HistoryBounds bounds) implements Event {}

  /** These are the holds of the state; there are none until it is told. */
  public record HoldsKnown(HoldState state) implements Event {}

  /** The state up to this index survives a crash; ascending. */
  public record Flushed(long flushedIndex) implements Event {}

  /**
   * The key as it was after {@code appliedIndex}, empty if there was none.
   *
   * @param behind what the state depends on in other groups
   */
  public record KeyRead(
      long token, String key, Optional<Versioned> value, long appliedIndex, SessionToken behind)
      implements Event {}

  /**
   * The keys as they were after {@code appliedIndex}.
   *
   * @param behind what the state depends on in other groups
   */
  public record RangeScanned(
      long token, StateStore.Page page, long appliedIndex, SessionToken behind, long versionBase)
      implements Event {
    /** Tells of a state without a base of versions. */
    public RangeScanned(long token, StateStore.Page page, long appliedIndex, SessionToken behind) {
      this(token, page, appliedIndex, behind, 0);
    }

    /** Returns the index on the scale of versions, from which a watch goes on. */
    public long shownIndex() {
      return versionBase + appliedIndex;
    }
  }

  /**
   * Reads have touched many bytes. Further ones may wait for {@link AnswersPassedOn}, and entries
   * do not.
   */
  public record AnswersSent() implements Event {}

  /** A watch waits for the next changes. */
  @Internal
  public record Watched() implements Event {}

  /** A read of a Raft replica has met damage. The rest of the state is still served. */
  public record ReadDamaged(long token) implements Event {}

  /** What was remembered of changes. */
  public record ChangesRead(long token, StateStore.Changes changes, boolean isSealed)
      implements Event {}

  /** The store as it was after {@code appliedIndex}. */
  public record Summary(
      long token, long size, List<String> firstKeys, long appliedIndex, OptionalLong contentHash)
      implements Event {
    public Summary {
      firstKeys = List.copyOf(firstKeys);
    }
  }

  /** The state as it was when it was asked for. */
  public record SnapshotOpened(long token, StateSnapshot snapshot) implements Event {}

  /** The bytes are taken; false if they are not those of a snapshot, or the disk has no room. */
  public record Staged(long transfer, boolean good) implements Event {}

  /** All is there, durably, and ends at {@code end}; empty if it is no snapshot. */
  public record Completed(long transfer, Optional<LogPosition> end) implements Event {}

  /**
   * What was staged is the state, durably.
   *
   * @param lineage the shape of the log from its beginning to {@code end}
   * @param logMillis the time in the state
   * @param lastBatch the end of the last batch in the state
   */
  public record Installed(
      LogPosition end,
      Optional<StoreCommand.FormCluster> formation,
      LogTerms lineage,
      long logMillis,
      BatchEnd lastBatch,
      Optional<ConfigurationEntry> configuration)
      implements Event {}

  /** A {@link Load} is done. */
  @Internal
  public record LoadAnswered(LoadAnswer answer) implements Event {}

  /** The entry at this index adopts records that this copy lacks. */
  @Internal
  public record LoadMissing(long index) implements Event {}

  /** The log up to this index cannot make the state, so it must go. */
  @Internal
  public record CutNeeded(long throughIndex) implements Event {}

  /** A {@link FillChildren} is done. */
  @Internal
  public record ChildrenFilled() implements Event {}

  /** The state is so far in its last split. */
  @Internal
  public record SplitKnown(SplitProgress progress) implements Event {}

  /** A read is not served, since the state is sealed. */
  @Internal
  public record ReadSealed(long token) implements Event {}

  /** All is flushed and closed; the last word. */
  public record Closed(long flushedIndex) implements Event {}

  private StateMachine() {}

  /**
   * To be run on a dispatcher with a thread of its own: it waits for the disk. On the event loop a
   * lone writer would be 13 % faster, but a disk that hangs would stop HTTP.
   *
   * @param opening opens the store, on the actor's thread
   * @param replica gets every {@link Event} that has no {@code replyTo} of its own
   */
  public static Behavior<Command> create(
      Supplier<StateStore> opening, StateMachineSettings settings, ActorRef<Event> replica) {
    return StateMachineBehavior.create(opening, settings, Optional.empty(), replica);
  }

  /** The same for a state that may have to be created first. No thread waits for that. */
  public static Behavior<Command> create(
      StateStores stores, String storage, StateMachineSettings settings, ActorRef<Event> replica) {
    return StateMachineBehavior.whenReady(
        stores, storage, create(() -> stores.open(storage), settings, replica));
  }

  /**
   * Creates the state machine of a Raft replica, whose reads may see entries that were sent after
   * them.
   *
   * @param maySizeLag tells whether the format in use lets the count of keys lag
   */
  public static Behavior<Command> createForRaft(
      StateStores stores,
      String storage,
      StateMachineSettings settings,
      ReadBudget reads,
      BooleanSupplier maySizeLag,
      ActorRef<Event> replica) {
    Supplier<StateStore> opening =
        () -> {
          StateStore store = stores.open(storage);
          store.letSizeLag(maySizeLag);
          return store;
        };
    return StateMachineBehavior.whenReady(
        stores,
        storage,
        StateMachineBehavior.create(opening, settings, Optional.of(reads), replica));
  }
}
