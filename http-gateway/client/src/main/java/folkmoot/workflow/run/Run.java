package folkmoot.workflow.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import folkmoot.entity.EntityType;
import folkmoot.workflow.RunInfo;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Is the state of the entity that is one run. Times are milliseconds since 1970.
 *
 * @param phase null before the start
 * @param origin tells it from all other runs, also from earlier ones with its id. A restore gives
 *     it the same origin again
 * @param parent null unless a run or a schedule waits for its end
 * @param cancelled true once it was asked to end
 * @param wake when its timer is due; 0 if it has none
 * @param problem null unless it is stuck, has failed or was terminated
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Run(
    RunInfo.Phase phase,
    String origin,
    Json input,
    Parent parent,
    long started,
    long ended,
    List<Entry> journal,
    List<Signal> signals,
    Json status,
    boolean cancelled,
    long wake,
    Problem problem,
    Json result) {
  /** By this index a node without the code tells that a type is one of workflows. */
  public static final String PHASE_INDEX = "workflow-phase";

  private static final byte[] RUNNING = "{\"phase\":\"RUNNING\"".getBytes(UTF_8);

  static final Run NONE =
      new Run(null, null, null, null, 0, 0, null, null, null, false, 0, null, null);

  /** Names the entity that waits for a run, and its call. */
  public record Parent(String type, String id, long ticket) {}

  /** Holds a signal that the code has not received yet. */
  public record Signal(String name, Json value, long at) {
    private static final int FIXED_BYTES = 50;

    int bytes() {
      return FIXED_BYTES + name.length() + value.bytes().length;
    }
  }

  /**
   * Says what is wrong.
   *
   * @param version of the code that has met it
   */
  public record Problem(String reason, String path, String text, int version) {
    static final String CHANGED_CODE = "changed_code";
    static final String CODE_FAILED = "code_failed";
    static final String TOO_LARGE = "too_large";
    static final String UNDO_REJECTED = "undo_rejected";
    static final String NO_RESULT = "no_result";
    static final String NO_WORKER = "no_worker";
    static final String ENDLESS = "endless";

    private static final int MOST_CODE_POINTS = 600;

    public Problem {
      reason = brief(reason);
      text = brief(text);
    }

    /** A lone surrogate cannot be stored, so it becomes a question mark. */
    private static String brief(String text) {
      int length = Math.min(MOST_CODE_POINTS, text.codePointCount(0, text.length()));
      return new String(
          text.substring(0, text.offsetByCodePoints(0, length)).getBytes(UTF_8), UTF_8);
    }
  }

  public Run {
    input = Json.orNull(input);
    journal = journal == null ? List.of() : List.copyOf(journal);
    signals = signals == null ? List.of() : List.copyOf(signals);
    status = Json.orNull(status);
    result = Json.orNull(result);
  }

  /** Tells whether the entities of a type are runs. */
  public static boolean isStateOf(EntityType<?, ?, ?> type) {
    return type.stateClass() == Run.class;
  }

  /** Tells the phase from a stored state without parsing it, since that is its first field. */
  public static boolean isRunning(byte[] state) {
    return Arrays.mismatch(state, RUNNING) == RUNNING.length;
  }

  /** Returns the value that the index of phases has for one. */
  public static String indexValue(RunInfo.Phase phase) {
    return phase.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the entries that a rewind to a path drops.
   *
   * @throws RunRefusal if one of them must stay
   */
  public List<Entry> from(String path) {
    Entry first =
        journal.stream().filter(entry -> entry.path().equals(path)).findFirst().orElse(null);
    if (first == null) return List.of();
    List<Entry> dropped =
        journal.stream().filter(entry -> Paths.isFrom(path, entry.path())).toList();
    dropped.forEach(entry -> requireDroppable(entry, first.kind()));
    return dropped;
  }

  private static void requireDroppable(Entry entry, Entry.Kind first) {
    String call = entry.call() + " at " + entry.path();
    if (entry.waits() && entry.kind().isStep())
      throw new RunRefusal(
          RunRefusal.Reason.STEP_OPEN, "The step " + call + " is open: await or resolve it first");
    if (entry.hasFoldedSignals())
      throw new RunRefusal(
          RunRefusal.Reason.UNSAFE_REWIND,
          "The finished rounds of the " + call + " have received signals, which would be lost");
    if (entry.kind() == Entry.Kind.UNDO
        && entry.end() == Entry.End.SUCCEEDED
        && first != Entry.Kind.UNDO)
      throw new RunRefusal(
          RunRefusal.Reason.UNSAFE_REWIND,
          "The " + call + " has run, and the code would go on as if its step still held");
  }
}
