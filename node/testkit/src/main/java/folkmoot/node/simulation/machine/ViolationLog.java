package folkmoot.node.simulation.machine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** What was found broken, and what happened lately: the end of the story that led there. */
public final class ViolationLog {
  private static final class Happening {
    private final long atNanos;
    private final String what;
    private final Object[] facts;

    /** Is written once, because a scenario may read the trace after every step. */
    private String line = "";

    Happening(long atNanos, String what, Object[] facts) {
      this.atNanos = atNanos;
      this.what = what;
      this.facts = facts;
    }

    String line() {
      if (line.isEmpty()) {
        String text = IDENTITY.matcher(String.format(Locale.ROOT, what, facts)).replaceAll("");
        line = String.format(Locale.ROOT, "%10.3f ms  %s", atNanos / 1e6, text);
      }
      return line;
    }
  }

  private static final int REMEMBERED = 80;

  /** The hashes of arrays and the ids of actors differ between two runs of a seed. */
  private static final Pattern IDENTITY = Pattern.compile("(?<=\\[B)@\\p{XDigit}+|#-?\\d{4,}(?=])");

  private final LongSupplier nowNanos;
  private final Consumer<String> listener;
  private final boolean listening;
  private final List<String> violations = new ArrayList<>();
  private final Deque<Happening> lately = new ArrayDeque<>();
  private Predicate<String> counts = kind -> true;

  /** Remembers the last events only. */
  public ViolationLog(LongSupplier nowNanos) {
    this(nowNanos, line -> {}, false);
  }

  /**
   * Tells of every event as it comes, too.
   *
   * @param listener gets a line each
   */
  ViolationLog(LongSupplier nowNanos, Consumer<String> listener) {
    this(nowNanos, listener, true);
  }

  private ViolationLog(LongSupplier nowNanos, Consumer<String> listener, boolean listening) {
    this.nowNanos = nowNanos;
    this.listener = listener;
    this.listening = listening;
  }

  /** The invariant that a violation is of: what stands before the first colon. */
  public static String kind(String violation) {
    int colon = violation.indexOf(':');
    return colon < 0 ? violation : violation.substring(0, colon);
  }

  public long nowNanos() {
    return nowNanos.getAsLong();
  }

  /** In the order in which they were found. */
  public List<String> violations() {
    return List.copyOf(violations);
  }

  public boolean none() {
    return violations.isEmpty();
  }

  /** From now on only violations of these kinds count. */
  public void keepOnly(List<String> kinds) {
    counts = kinds::contains;
  }

  public void check(boolean holds, String invariant, Object... facts) {
    if (!holds) violated(invariant, facts);
  }

  public void violated(String invariant, Object... facts) {
    String violation = String.format(Locale.ROOT, invariant, facts);
    if (!counts.test(kind(violation))) return;
    violations.add(violation);
    if (listening) listener.accept("VIOLATION " + violations.getLast());
  }

  /** Remembers an event; it is written out only if anybody wants to read it. */
  public void note(String what, Object... facts) {
    if (!violations.isEmpty()) return;
    if (lately.size() == REMEMBERED) lately.removeFirst();
    Happening happening = new Happening(nowNanos.getAsLong(), what, facts);
    lately.addLast(happening);
    if (listening) listener.accept(happening.line());
  }

  /** The last events before the first violation, a line each. */
  public List<String> trace() {
    return lately.stream().map(Happening::line).toList();
  }
}
