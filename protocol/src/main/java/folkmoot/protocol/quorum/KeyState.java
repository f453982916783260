package folkmoot.protocol.quorum;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The state of a key at one replica. It travels whole, so two of them can always be merged. */
public sealed interface KeyState {
  /** Whether clients see no value. The state of a deleted key stays until all members have it. */
  boolean isDeleted();

  /** Returns the values that clients see: one for each sibling. */
  default SortedMap<Dot, Version> values() {
    if (this instanceof Siblings siblings) return siblings.distinct();
    SortedMap<Dot, Version> values = new TreeMap<>();
    switch (this) {
      case Latest latest ->
          latest.version().ifPresent(version -> values.put(latest.dot(), version));
      case Fields fields ->
          new Siblings(fields.writes(), fields.past())
              .latest()
              .ifPresent(latest ->
                  values.put(
                      latest.getKey(),
                      new Version(
                          latest.getValue().timeMicros(),
                          FieldRule.object(fields.shown()),
                          expiresMicros())));
      case Siblings _, Nothing _ -> {}
    }
    return values;
  }

  /** Returns the time of the latest write that this state has; 0 if it has none. */
  default long timeMicros() {
    return 0;
  }

  /** Returns the earliest time at which {@link #at} differs from this state. */
  default long expiresMicros() {
    return Version.NEVER;
  }

  /** Returns this state without the versions that have expired. They stay replaced. */
  default KeyState at(long wallMicros) {
    return this;
  }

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

    @Override
    public long timeMicros() {
      long latest = 0;
      for (Version version : versions.values()) latest = Math.max(latest, version.timeMicros());
      return latest;
    }

    /** Returns the latest version; equal times are decided the same way everywhere. */
    public Optional<Map.Entry<Dot, Version>> latest() {
      return versions.entrySet().stream()
          .max(
              Comparator.<Map.Entry<Dot, Version>>comparingLong(
                      each -> each.getValue().timeMicros())
                  .thenComparing(Map.Entry::getKey));
    }

    @Override
    public long expiresMicros() {
      return versions.values().stream()
          .mapToLong(Version::expiresMicros)
          .min()
          .orElse(Version.NEVER);
    }

    @Override
    public Siblings at(long wallMicros) {
      if (expiresMicros() > wallMicros) return this;
      SortedMap<Dot, Version> left = new TreeMap<>(versions);
      left.values().removeIf(version -> version.isExpiredAt(wallMicros));
      return new Siblings(left, past);
    }
  }

  /**
   * For the policy {@link ConflictPolicy#MERGE}: each field has its own versions and its own past.
   *
   * @param fields by their names as JSON strings, and {@link #WHOLE}
   * @param past of each field that is not listed; such a field has no versions
   */
  record Fields(SortedMap<String, Siblings> fields, VersionVector past) implements KeyState {
    /** Every put sets this hidden field. It has the lifetime, and makes {} a value. */
    public static final String WHOLE = "";

    public Fields {
      SortedMap<String, Siblings> listed = new TreeMap<>(fields);
      listed.values().removeIf(field -> field.isDeleted() && field.past().equals(past));
      fields = Collections.unmodifiableSortedMap(listed);
    }

    /** Returns a state without versions. */
    public static Fields empty(VersionVector past) {
      return new Fields(new TreeMap<>(), past);
    }

    public Siblings field(String name) {
      Siblings listed = fields.get(name);
      return listed == null ? new Siblings(new TreeMap<>(), past) : listed;
    }

    /** Returns the writes whose effect on every field this state has. A reader knows these. */
    public VersionVector known() {
      return fields.values().stream().map(Siblings::past).reduce(past, VersionVector::meet);
    }

    /** Returns the writes that any field knows of. */
    public VersionVector reach() {
      return fields.values().stream().map(Siblings::past).reduce(past, VersionVector::with);
    }

    /** Returns a version of each write that has one in some field. */
    public SortedMap<Dot, Version> writes() {
      SortedMap<Dot, Version> writes = new TreeMap<>();
      fields.values().forEach(field -> writes.putAll(field.versions()));
      return writes;
    }

    /** Returns the latest value of each field, as JSON. */
    public SortedMap<String, byte[]> shown() {
      SortedMap<String, byte[]> shown = new TreeMap<>();
      fields.forEach((name, field) ->
          field.latest().ifPresent(latest -> shown.put(name, latest.getValue().value())));
      shown.remove(WHOLE);
      return shown;
    }

    @Override
    public long timeMicros() {
      return fields.values().stream().mapToLong(Siblings::timeMicros).max().orElse(0);
    }

    @Override
    public boolean isDeleted() {
      return fields.values().stream().allMatch(Siblings::isDeleted);
    }

    @Override
    public long expiresMicros() {
      return field(WHOLE)
          .latest()
          .map(latest -> latest.getValue().expiresMicros())
          .orElse(Version.NEVER);
    }

    @Override
    public Fields at(long wallMicros) {
      return expiresMicros() > wallMicros ? withoutEndedLife() : empty(reach());
    }

    /** A write that has not seen a lifetime does not bring back what had expired before it. */
    private Fields withoutEndedLife() {
      if (field(WHOLE).versions().size() < 2) return this;
      List<Version> lives =
          field(WHOLE).versions().values().stream()
              .sorted(Comparator.comparingLong(Version::timeMicros))
              .toList();
      for (int i = lives.size() - 2; i >= 0; i--)
        if (lives.get(i).isExpiredAt(lives.get(i + 1).timeMicros()))
          return after(lives.get(i).timeMicros());
      return this;
    }

    private Fields after(long timeMicros) {
      SortedMap<String, Siblings> later = new TreeMap<>();
      fields.forEach((name, field) -> {
        SortedMap<Dot, Version> versions = new TreeMap<>(field.versions());
        versions.values().removeIf(version -> version.timeMicros() <= timeMicros);
        later.put(name, new Siblings(versions, field.past()));
      });
      return new Fields(later, past);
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
    public long expiresMicros() {
      return version.map(Version::expiresMicros).orElse(Version.NEVER);
    }

    @Override
    public Latest at(long wallMicros) {
      return expiresMicros() > wallMicros
          ? this
          : new Latest(timeMicros, dot, replaced, Optional.empty());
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
