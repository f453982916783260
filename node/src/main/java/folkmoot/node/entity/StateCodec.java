package folkmoot.node.entity;

import com.fasterxml.jackson.core.JsonProcessingException;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.entity.json.NewerJson;
import folkmoot.entity.json.TypeJson;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.RolloutRule;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.StoredEntity;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads and writes the states of one type, and computes the values of their indexes. */
final class StateCodec<S> {
  /**
   * Holds a state that was read.
   *
   * @param code under which the next state is stored
   * @param newer has the unknown fields, if compatible newer code has written the state
   */
  record Read<S>(S state, CodeVersion code, Optional<NewerJson<S>> newer) {}

  private final EntityType<?, S, ?> type;

  /** Holds the functions by the stored names of their indexes. */
  private final SortedMap<String, Function<? super S, String>> indexes = new TreeMap<>();

  private volatile byte[] emptyState = new byte[0];

  StateCodec(EntityType<?, S, ?> type) {
    this.type = type;
    type.indexes()
        .forEach((name, function) ->
            indexes.put(type.isSorted(name) ? IndexKeys.sorted(name) : name, function));
  }

  Set<String> indexNames() {
    return Collections.unmodifiableSet(indexes.keySet());
  }

  Read<S> read(StoredEntity stored) throws IOException {
    if (!isCompatibleNewer(stored)) return own(stored);
    try {
      return newer(stored.code(), stored.state());
    } catch (JsonProcessingException unfit) {
      throw new NeedsNewerCode(type, "state", stored.version(), EntityJson.describe(unfit));
    }
  }

  /** Reads the state that an operator gives, and migrates it if that is of an older version. */
  Read<S> given(byte[] json, Optional<Integer> named, StoredEntity stored, StepList recorded)
      throws IOException {
    LimitExceeded.check(
        named.isPresent() || !isCompatibleNewer(stored),
        "the stored state is of version "
            + stored.version()
            + ", and would lose its newer fields: name the stateVersion of yours");
    // Only its version tells 5 euros from 5 cents.
    LimitExceeded.check(
        named.isPresent()
            || (type.lastMigratedVersion() == 1 && missingStep(1, recorded).isEmpty()),
        "the type has a migration, so name the version of your JSON with stateVersion or --state-version"
            + (stored.hasState() ? ". The stored state is of version " + stored.version() : ""));
    int version = named.orElse(type.version());
    requireSteps(version, recorded);
    if (version == type.version())
      return own(TypeJson.of(type).readerOfClients().readValue(json, type.stateClass()));
    if (version < type.version()) return migrated(version, json);
    LimitExceeded.check(
        version == stored.version() && isCompatibleNewer(stored),
        "it cannot read a state of version " + version);
    return newer(stored.code(), json);
  }

  private boolean isCompatibleNewer(StoredEntity stored) {
    return stored.hasState()
        && stored.version() > type.version()
        && stored.code().compatibleWith() <= type.version();
  }

  private Read<S> own(S state) {
    return new Read<>(state, Requests.versionOf(type), Optional.empty());
  }

  private Read<S> migrated(int version, byte[] json) throws IOException {
    return own(TypeJson.state(type, version, json));
  }

  /** Refuses the states of a version if earlier code had a migration for them that this lacks. */
  void requireSteps(int version, StepList recorded) {
    Optional<Integer> missing = missingStep(version, recorded);
    if (missing.isPresent())
      throw new LimitExceeded(
          String.format(
              Locale.ROOT,
              "In %s, a state of version %d needs the migration to version %d, which earlier code had: add it, or declare withoutMigrationTo",
              type,
              version,
              missing.get()));
  }

  private Optional<Integer> missingStep(int version, StepList recorded) {
    return recorded.versions().stream()
        .filter(step -> step > version && type.lacksMigrationTo(step))
        .findFirst();
  }

  private Read<S> newer(CodeVersion code, byte[] json) throws IOException {
    NewerJson<S> newer = NewerJson.state(type, json);
    return new Read<>(newer.value(), code, Optional.of(newer));
  }

  /** Returns the JSON of the state that follows one which was read. */
  byte[] write(S next, Read<S> before, RolloutRule rule) throws IOException {
    byte[] json = encode(next);
    if (before.newer().isEmpty() || !rule.keepsUnknownFields()) return json;
    try {
      byte[] whole = before.newer().get().keptIn(next, json);
      LimitExceeded.check(
          whole.length <= EntityLimits.STATE_BYTES,
          "The state has more than "
              + (EntityLimits.STATE_BYTES >> 10)
              + " KiB as JSON, in "
              + type.name());
      return whole;
    } catch (NewerJson.UnknownField lost) {
      throw new NeedsNewerCode(type, "state", before.code().number(), EntityJson.describe(lost));
    }
  }

  /** Tells whether a stored state has this JSON once it is migrated. */
  boolean isSame(StoredEntity stored, byte[] json) {
    try {
      Read<S> read = read(stored);
      return stored.hasState()
          && Arrays.equals(json, write(read.state(), read, RolloutRule.STANDARD));
    } catch (IOException | RuntimeException unreadable) {
      return false;
    }
  }

  private Read<S> own(StoredEntity stored) throws IOException {
    try {
      if (stored.hasState()) return migrated(stored.version(), stored.state());
    } catch (JsonProcessingException unfit) {
      LimitExceeded refusal =
          new LimitExceeded(
              "The state of version "
                  + stored.version()
                  + " does not fit "
                  + type
                  + ": "
                  + EntityJson.describe(unfit));
      refusal.initCause(unfit);
      throw refusal;
    }
    if (emptyState.length == 0) emptyState = encode(type.emptyState());
    return own(TypeJson.state(type, type.version(), emptyState));
  }

  private byte[] encode(S state) {
    Objects.requireNonNull(state, "the state is null");
    return BoundedJson.writeFaithfully(
        state, type.stateClass(), EntityLimits.STATE_BYTES, "The state", type);
  }

  SortedMap<String, String> indexValues(S state, Set<String> names) {
    SortedMap<String, String> values = new TreeMap<>();
    indexes.forEach((name, function) -> {
      if (names.contains(name))
        indexValue(name, function, state).ifPresent(value -> values.put(name, value));
    });
    return values;
  }

  private Optional<String> indexValue(String name, Function<? super S, String> function, S state) {
    String index = "The index " + IndexKeys.nameOf(name) + " of " + type.name();
    String value;
    try {
      value = function.apply(state);
    } catch (RuntimeException failed) {
      LimitExceeded refusal = new LimitExceeded(index + " has failed: " + failed);
      refusal.initCause(failed);
      throw refusal;
    }
    LimitExceeded.check(
        value == null || IndexKeys.isValue(value),
        index
            + " has a value that is not text of at most "
            + EntityLimits.INDEX_VALUE_BYTES
            + " bytes");
    LimitExceeded.check(
        value == null || !IndexKeys.isSorted(name) || IndexKeys.isSortedValue(value),
        index + " has a value with a control character: make it with SortKey.of");
    return Optional.ofNullable(value);
  }
}
