package folkmoot.workflow.run;

import folkmoot.workflow.run.Run.Problem;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Matches the calls of one replay with the journal, and records the new ones. It closes when a call
 * must wait or the run is stuck. Each further call then unwinds the stack again, so a {@code
 * finally} block does nothing before the real end.
 */
final class Recorder {
  /** Leaves the code of the user. */
  static final class Unwind extends Error {
    private static final long serialVersionUID = 1;

    private Unwind() {
      super("The workflow waits here, so this error must not be caught", null, false, false);
    }
  }

  /** A run of this size begins nothing. The rest of its record is left for an answer. */
  static final int MOST_BYTES = 90 << 10;

  /**
   * A run that is too large must still be able to take a cancellation, and to run its undos. While
   * a step is open, its answer needs that room.
   */
  private static final int MOST_BYTES_IF_CANCELLED = 124 << 10;

  /** Further activities of a run wait until one of these has ended. */
  static final int MOST_OPEN_ACTIVITIES = 64;

  // A turn that reaches one of these limits lets the next one go on at once.
  static final int REQUESTS_OF_TURN = 32;
  private static final int HISTORY_OF_TURN = 58;
  private static final int INPUT_BYTES_OF_TURN = 16 << 10;
  private static final int ROUNDS_OF_TURN = 100;

  /** Code that makes so many calls after it was told to leave is in an endless loop. */
  private static final int MOST_LATE_CALLS = 100_000;

  private final Draft draft;
  private final Consumer<String> warnings;
  private final Set<String> reached = new HashSet<>();
  private final Thread owner = Thread.currentThread();
  private volatile Problem problem;
  private boolean isWaiting;
  private boolean goesOnAtOnce;
  private int bytes;
  private int inputBytes;
  private int rounds;
  private int lateCalls;

  Recorder(Draft draft, Consumer<String> warnings) {
    this.draft = draft;
    this.warnings = warnings;
    this.bytes = draft.bytes();
  }

  Optional<Problem> problem() {
    return Optional.ofNullable(problem);
  }

  boolean goesOnAtOnce() {
    return goesOnAtOnce;
  }

  boolean isClosed() {
    return isWaiting || problem != null;
  }

  @SuppressWarnings("ReferenceEquality") // It asks for the very thread.
  void requireOpen() {
    if (Thread.currentThread() != owner)
      throw stick(Problem.CODE_FAILED, "", "The context is used by another thread: use parallel");
    if (!isClosed()) return;
    // No thread can be killed. Once its host has given it up, it shall at least use no processor.
    if (++lateCalls > MOST_LATE_CALLS && Thread.interrupted()) LockSupport.park();
    throw new Unwind();
  }

  /** Lets the next branch go on, although this one waits. */
  void reopen() {
    if (problem != null) throw new Unwind();
    isWaiting = false;
  }

  /** Closes the recorder until something arrives. The caller throws the result. */
  Unwind await() {
    isWaiting = true;
    return new Unwind();
  }

  /** Closes the recorder for good. The caller throws the result. */
  Unwind stick(String reason, String path, String text) {
    if (problem == null) problem = new Problem(reason, path, text, draft.version);
    return new Unwind();
  }

  void warn(String text) {
    warnings.accept(text);
  }

  /** Returns the recorded entry of a call, or nothing if the call is new. */
  Optional<Entry> match(Entry call) {
    reached.add(call.path());
    Entry recorded = draft.journal.get(call.path());
    if (recorded == null) return Optional.empty();
    boolean isSameCall = recorded.call().equals(call.call());
    if (isSameCall && recorded.hash() == call.hash()) return Optional.of(recorded);
    throw changed(
        recorded, isSameCall ? "has another input for it" : "has " + call.call() + " there");
  }

  /**
   * Makes the run stuck if the code has passed by an entry of this sequence or of one within it.
   */
  void requireReached(String prefix) {
    for (Entry entry : draft.journal.values())
      if (entry.path().startsWith(prefix) && !reached.contains(entry.path()))
        throw changed(entry, "does not get there");
  }

  /** Makes the run stuck, since this code does something else than the code of an entry. */
  Unwind changed(Entry recorded, String difference) {
    return stick(
        Problem.CHANGED_CODE,
        recorded.path(),
        String.format(
            Locale.ROOT,
            "Version %d has recorded %s at %s, but version %d %s",
            recorded.version(),
            recorded.call(),
            recorded.path(),
            draft.version,
            difference));
  }

  /** Returns if the run and this turn have room for a new call with this input. */
  void admit(Entry call, Json input) {
    boolean hasReserve =
        draft.isCancelled
            && draft.journal.values().stream()
                .noneMatch(open -> open.waits() && open.kind().isStep());
    int mostBytes = hasReserve ? MOST_BYTES_IF_CANCELLED : MOST_BYTES;
    if (bytes >= mostBytes)
      throw stick(
          Problem.TOO_LARGE,
          call.path(),
          "The run has "
              + bytes
              + " bytes in "
              + draft.journal.size()
              + " entries, and the limit is "
              + mostBytes
              + ": use loop, or child for parts of the work");
    if (bytes >= MOST_BYTES / 2)
      warn("it has more than half of the " + MOST_BYTES + " bytes that a run may have: use loop");
    if (call.kind().isActivity() && openActivities() >= MOST_OPEN_ACTIVITIES) throw await();
    int size = input.bytes().length;
    if (!call.kind().isFrame()) requireRoomInTurn(inputBytes == 0 ? 0 : inputBytes + size);
    inputBytes += size;
    bytes += call.bytes();
  }

  private long openActivities() {
    return draft.journal.values().stream()
        .filter(entry -> entry.waits() && entry.kind().isActivity())
        .count();
  }

  /** Returns if this turn has room to end a wait, or to pass a cancellation on. */
  void requireRoomInTurn() {
    requireRoomInTurn(0);
  }

  private void requireRoomInTurn(int allInputBytes) {
    if (draft.requests.size() >= REQUESTS_OF_TURN
        || draft.history.size() >= HISTORY_OF_TURN
        || allInputBytes > INPUT_BYTES_OF_TURN) throw awaitNextTurn();
  }

  private Unwind awaitNextTurn() {
    goesOnAtOnce = true;
    return await();
  }

  /** Drops the entries of a round that has ended, and stores its loop. */
  Entry fold(String prefix, Entry loop) {
    requireReached(prefix);
    boolean hasSignals =
        draft.journal.values().stream()
            .anyMatch(entry ->
                entry.path().startsWith(prefix) && (entry.hasSignal() || entry.hasFoldedSignals()));
    draft.journal.keySet().removeIf(path -> path.startsWith(prefix));
    Entry folded = draft.put(hasSignals ? loop.withFoldedSignals() : loop);
    bytes = draft.bytes();
    if (++rounds >= ROUNDS_OF_TURN) throw awaitNextTurn();
    return folded;
  }
}
