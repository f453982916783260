package folkmoot.protocol.monitor;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tells which requests to a keyspace a node serves.
 *
 * @param writes at the write concern of the keyspace
 * @param reads at its default level, which is {@code strong} where there are leaders
 * @param eventualReads from any one copy
 * @param canLose how many more nodes may fail before a write or a read is rejected
 * @param problems why requests are rejected, or soon may be
 */
public record Availability(
    String keyspace,
    String strategy,
    String content,
    int replicas,
    int partitions,
    State writes,
    State reads,
    State eventualReads,
    int canLose,
    SortedSet<Problem> problems) {
  /** Tells what becomes of one kind of request, from the best to the worst. */
  public enum State {
    AVAILABLE,
    /** Writes are served, and the nodes that cannot be reached may take writes of their own. */
    DIVERGING,
    UNKNOWN,
    /** Some partitions reject requests. */
    DEGRADED,
    REJECTING;

    /** Combines the states of two partitions. */
    State and(State other) {
      if (this == other) return this;
      if (rejects() || other.rejects()) return DEGRADED;
      return compareTo(other) > 0 ? this : other;
    }

    public boolean rejects() {
      return this == DEGRADED || this == REJECTING;
    }
  }

  /** Names a cause, the most serious first. */
  public enum Problem {
    NO_ENGINE("it lacks the plug-in or the release with the strategy"),
    NO_QUORUM("it reaches too few copies"),
    NO_LEADER("it reaches no leader"),
    DISK_FULL("the disk of the leader is full"),
    REPLICA_REFUSES("a replica has a full disk, or a clock that is far ahead"),
    NO_REDUNDANCY("the next failure stops it");

    private final String text;

    Problem(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }
  }

  public Availability {
    problems = Collections.unmodifiableSortedSet(new TreeSet<>(problems));
  }

  /** Combines two partitions of one keyspace. */
  Availability and(Availability other) {
    SortedSet<Problem> both = new TreeSet<>(problems);
    both.addAll(other.problems);
    return new Availability(
        keyspace,
        strategy,
        content,
        replicas,
        partitions,
        writes.and(other.writes),
        reads.and(other.reads),
        eventualReads.and(other.eventualReads),
        Math.min(canLose, other.canLose),
        both);
  }

  static List<String> names(List<Availability> all, Predicate<Availability> wanted) {
    List<String> names = new ArrayList<>();
    for (Availability each : all) if (wanted.test(each)) names.add(each.keyspace());
    return names;
  }
}
