package folkmoot.protocol.quorum;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The state of a key at one replica. It travels whole, so two of them can always be merged. */
public sealed interface KeyState {
  /** Whether clients see no value. The state of a deleted key stays until all members have it. */
  boolean isDeleted();

  /**
   * For the policy {@link ConflictPolicy#SIBLINGS}: the versions that no write has replaced.
   *
   * @param past covers all writes of the key that led here, those of the versions included
   */
  record Siblings(SortedMap<Dot, Version> versions, VersionVector past) implements KeyState {
    public Siblings {
      versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
    }

    /**
     * Returns the versions that clients see: of equal values only the latest. A write that was
     * repeated at another node has several.
     */
    public SortedMap<Dot, Version> distinct() {
      if (versions.size() < 2) return versions;
      Map<ByteBuffer, Dot> latest = new HashMap<>();
      versions.forEach(
          (dot, version) -> latest.merge(ByteBuffer.wrap(version.value()), dot, this::later));
      SortedMap<Dot, Version> distinct = new TreeMap<>(versions);
      distinct.keySet().retainAll(latest.values());
      return distinct;
    }

    private Dot later(Dot one, Dot other) {
      return versions.get(one).timeMicros() > versions.get(other).timeMicros() ? one : other;
    }

    @Override
    public boolean isDeleted() {
      return versions.isEmpty();
    }
  }

  /**
   * For the policy {@link ConflictPolicy#LWW}: the latest write.
   *
   * @param replaced the write that the coordinator had before this one
   * @param version empty if the write deleted the key
   */
  record Latest(long timeMicros, Dot dot, Optional<Dot> replaced, Optional<Version> version)
      implements KeyState, Comparable<Latest> {
    /** Equal times are decided the same way everywhere. */
    private static final Comparator<Latest> ORDER =
        Comparator.comparingLong(Latest::timeMicros).thenComparing(Latest::dot);

    @Override
    public boolean isDeleted() {
      return version.isEmpty();
    }

    @Override
    public int compareTo(Latest other) {
      return ORDER.compare(this, other);
    }
  }

  /**
   * A replica keeps nothing of the key: it was never written, or all members knew that it was
   * deleted.
   *
   * @param seen all writes up to there were seen by that replica
   */
  record Nothing(VersionVector seen) implements KeyState {
    @Override
    public boolean isDeleted() {
      return true;
    }
  }
}
