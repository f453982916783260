package folkmoot.protocol.quorum.check;

import folkmoot.protocol.quorum.ConflictPolicy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Remembers what clients have written, and what each write was to replace. Each value is the number
 * of the write that wrote it, and each write has a context: that of a read that has found a value,
 * or an empty one. What happens is told in the order of time.
 */
public final class KnownWrites {
  private static final long NEVER = Long.MAX_VALUE;

  private static final class Write {
    private final int number;
    private final boolean deletes;

    /** The writes that its client knew of. */
    private final BitSet replaces;

    private final long invoked;
    private boolean isRefused;

    /** When it was answered with success. */
    private long done = NEVER;

    /** From then on each read that asks enough members sees it. */
    private long safe = NEVER;

    /** Its time, once that is known. */
    private long version;

    Write(int number, boolean deletes, BitSet replaces, long invoked) {
      this.number = number;
      this.deletes = deletes;
      this.replaces = replaces;
      this.invoked = invoked;
    }
  }

  /**
   * Something that must not be.
   *
   * @param write the number of the write that is missing, or whose value has come back
   */
  public record Violation(int write, String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  private final ConflictPolicy policy;
  private final List<Write> all = new ArrayList<>();
  private final SortedMap<String, List<Write>> byKey = new TreeMap<>();

  public KnownWrites(ConflictPolicy policy) {
    this.policy = policy;
  }

  private List<Write> of(String key) {
    return byKey.computeIfAbsent(key, first -> new ArrayList<>());
  }

  // ---- writes

  /**
   * A client begins a write.
   *
   * @param replaces the numbers of the writes that it knows of
   * @return its number
   */
  public int begin(String key, boolean deletes, BitSet replaces, long now) {
    Write write = new Write(all.size(), deletes, replaces, now);
    all.add(write);
    of(key).add(write);
    return write.number;
  }

  /** The write has changed nothing, and never will. */
  public void refused(int number) {
    all.get(number).isRefused = true;
  }

  /**
   * The write was answered with success.
   *
   * @param isSafe whether so many members have it that each read of enough members sees it
   * @param version its time
   */
  public void done(int number, boolean isSafe, long version, long now) {
    Write write = all.get(number);
    write.done = now;
    write.version = version;
    if (isSafe) write.safe = now;
  }

  /** The writes that a client knows of who has read these values. */
  public BitSet known(List<Integer> read) {
    BitSet known = new BitSet();
    for (int number : read) {
      known.set(number);
      known.or(all.get(number).replaces);
    }
    return known;
  }

  // ---- reads

  /**
   * A read that has asked enough members is answered.
   *
   * @param version of the value, if there is one
   * @param invoked when it was asked
   * @return what is wrong with it
   */
  public Optional<Violation> read(
      String key, List<Integer> values, long version, long invoked, long now) {
    Optional<Violation> missed = missed(key, values, version, invoked, now);
    // Whoever reads later must see it, too.
    for (int number : values) {
      Write write = all.get(number);
      write.safe = Math.min(write.safe, now);
      if (policy == ConflictPolicy.LWW) write.version = version;
    }
    return missed;
  }

  /** Judges a read as {@link #read} does, but later reads need not see what this one shows. */
  public Optional<Violation> missed(
      String key, List<Integer> values, long version, long invoked, long now) {
    return of(key).stream()
        .filter(write -> write.safe < invoked && isMissed(key, write, values, version, now))
        .findFirst()
        .map(write ->
            new Violation(
                write.number,
                String.format(
                    Locale.ROOT,
                    "a read of %s shows %s at %d, and not the write %d that was there before",
                    key,
                    values,
                    version,
                    write.number)));
  }

  private boolean isMissed(String key, Write write, List<Integer> values, long version, long now) {
    if (policy == ConflictPolicy.SIBLINGS)
      return !write.deletes && !values.contains(write.number) && !isReplaced(key, write, now);
    return values.isEmpty() ? !mayBeDeleted(key, write.version, now) : write.version > version;
  }

  private boolean isReplaced(String key, Write write, long now) {
    return of(key).stream()
        .anyMatch(
            other -> !other.isRefused && other.invoked < now && other.replaces.get(write.number));
  }

  /** Whether a client may have deleted the key at this time or later. */
  private boolean mayBeDeleted(String key, long version, long now) {
    return of(key).stream()
        .anyMatch(write ->
            write.deletes
                && !write.isRefused
                && write.invoked < now
                && (write.version == 0 || write.version >= version));
  }

  // ---- the end

  /** The keys that were written. */
  public SortedSet<String> keys() {
    return new TreeSet<>(byKey.keySet());
  }

  /**
   * Judges what all members show of a key when nothing is under way any more.
   *
   * @param version of the value, if there is one
   * @return what is wrong with it
   */
  public List<Violation> judge(String key, List<Integer> shown, long version, long now) {
    List<Violation> wrong = new ArrayList<>();
    for (Write write : of(key)) {
      if (write.isRefused) continue;
      boolean isDone = write.done < NEVER;
      if (isDone && isMissed(key, write, shown, version, now))
        wrong.add(
            new Violation(
                write.number,
                String.format(
                    Locale.ROOT,
                    "lost: %s shows %s, and not the acknowledged write %d",
                    key,
                    shown,
                    write.number)));
      if (policy == ConflictPolicy.LWW || !isDone && !shown.contains(write.number)) continue;
      for (int other : shown)
        if (write.replaces.get(other))
          wrong.add(
              new Violation(
                  other,
                  String.format(
                      Locale.ROOT,
                      "resurrection: %s shows %d, which the write %d has replaced",
                      key,
                      other,
                      write.number)));
    }
    return wrong;
  }
}
