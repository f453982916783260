package folkmoot.node.statemachine;

import folkmoot.node.statemachine.StateMachine.Command;
import folkmoot.node.statemachine.StateMachine.Event;
import folkmoot.node.statemachine.StateMachine.FlushDue;
import folkmoot.node.statemachine.StateMachine.Flushed;
import folkmoot.node.statemachine.StateMachineBehavior.Timer;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.raft.LogEntry;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Decides when the store flushes what is applied, and tells the replica how far the state survives
 * a crash.
 */
final class StateFlusher {
  /** A store that gains by it lets so many flushes in a row pass. */
  private static final int MOST_OMITTED = 3;

  private final StateStore store;
  private final StateMachineSettings settings;
  private final TimerScheduler<Command> timers;
  private final ActorRef<Event> replica;

  /** Bytes of entries applied since a flush was last started. */
  private long unflushedBytes;

  /** So many flushes were omitted since the flushed index last rose. */
  private int omitted;

  /** The flushed index that the replica knows. */
  private long reportedIndex;

  StateFlusher(
      StateStore store,
      StateMachineSettings settings,
      TimerScheduler<Command> timers,
      ActorRef<Event> replica) {
    this.store = store;
    this.settings = settings;
    this.timers = timers;
    this.replica = replica;
    this.reportedIndex = store.flushedIndex();
  }

  long reportedIndex() {
    return reportedIndex;
  }

  /**
   * Starts a flush if these entries make it worth one; otherwise one starts after the flush
   * interval.
   *
   * @param now true if the flush cannot wait
   */
  void applied(List<LogEntry> entries, boolean now) {
    for (LogEntry entry : entries) unflushedBytes += entry.encodedBytes();
    if (unflushedBytes >= settings.flushBytes() && !now && store.gainsByLaterFlush()) omitFlush();
    if (unflushedBytes >= settings.flushBytes() || now) flush();
    else if (!entries.isEmpty() && !timers.isTimerActive(Timer.FLUSH)) startTimer();
  }

  private void omitFlush() {
    reportProgress();
    if (++omitted <= MOST_OMITTED) unflushedBytes = 0;
  }

  /** Starts a flush of what is not flushed, and reports how far earlier ones have come. */
  void flush() {
    try {
      store.startFlush();
    } catch (StoreFailedException failed) {
      if (!failed.isForWantOfRoom()) throw failed;
    }
    report();
    if (reportedIndex < store.appliedIndex()) startTimer();
  }

  /** Reports the progress, and counts the bytes for the next flush from now on. */
  void report() {
    reportProgress();
    unflushedBytes = 0;
  }

  /** Tells the replica how far the state is flushed, if that is further than it knows. */
  void reportProgress() {
    long flushed = store.flushedIndex();
    if (flushed > reportedIndex) {
      replica.tell(new Flushed(flushed));
      omitted = 0;
    }
    reportedIndex = flushed;
  }

  /** Begins anew with an installed snapshot; {@link StateMachine.Installed} reports it flushed. */
  void installed() {
    unflushedBytes = 0;
    reportedIndex = store.flushedIndex();
  }

  private void startTimer() {
    timers.startSingleTimer(Timer.FLUSH, new FlushDue(), settings.flushInterval());
  }

  void flushBeforeStop() {
    try {
      store.flush();
    } catch (StoreFailedException failed) {
      if (!failed.isForWantOfRoom()) throw failed;
    }
  }
}
