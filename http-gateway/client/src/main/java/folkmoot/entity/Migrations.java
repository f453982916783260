package folkmoot.entity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** Holds the version of a type and the steps that lead to it. It is immutable. */
final class Migrations {
  /** Stands for the version until one is named. */
  private static final int UNNAMED = 0;

  static final Migrations NONE = new Migrations(UNNAMED, new TreeMap<>(), false, 0);

  private final int named;

  /** Each step is kept under the version that it returns. */
  private final NavigableMap<Integer, BiFunction<Integer, JsonNode, JsonNode>> steps;

  private final boolean isExact;

  /** The highest version that a step has named itself, or 0. */
  private final int highestTarget;

  private Migrations(
      int named,
      NavigableMap<Integer, BiFunction<Integer, JsonNode, JsonNode>> steps,
      boolean isExact,
      int highestTarget) {
    this.isExact = isExact;
    this.named = named;
    this.steps = steps;
    this.highestTarget = highestTarget;
  }

  int version() {
    return Math.max(1, Math.max(named, highestTarget));
  }

  Migrations at(int version) {
    var next = new TreeMap<>(steps);
    if (next.containsKey(UNNAMED)) add(next, version, next.remove(UNNAMED));
    if (version < highestTarget) throw aboveVersion(highestTarget, version);
    return new Migrations(version, next, isExact, highestTarget).checked();
  }

  Migrations with(BiFunction<Integer, JsonNode, JsonNode> step) {
    var next = new TreeMap<>(steps);
    add(next, Math.max(named, highestTarget), step);
    return new Migrations(named, next, isExact, highestTarget).checked();
  }

  Migrations to(int version, BiFunction<Integer, JsonNode, JsonNode> step) {
    if (version < 2)
      throw new IllegalArgumentException("can migrate to version 2 or more, not " + version);
    var next = new TreeMap<>(steps);
    add(next, version, step);
    return new Migrations(named, next, true, Math.max(highestTarget, version)).checked();
  }

  /** Returns the same steps, of which a single one also runs only below its own version. */
  Migrations exact() {
    return new Migrations(named, steps, true, highestTarget);
  }

  private static void add(
      Map<Integer, BiFunction<Integer, JsonNode, JsonNode>> steps,
      int version,
      BiFunction<Integer, JsonNode, JsonNode> step) {
    if (steps.put(version, step) != null)
      throw new IllegalArgumentException(
          "has two migrations to "
              + (version == UNNAMED ? "one version" : "version " + version)
              + ": give each its own with migrateTo(version, step)");
  }

  /** Refuses a step that could never run. */
  Migrations checked() {
    if (version() > 1 && !isSingle() && !steps.headMap(1, true).isEmpty())
      throw new IllegalArgumentException(
          "has a migration to version 1, which never runs: use migrateTo(version, step)");
    if (!isSingle() && steps.higherKey(version()) != null)
      throw aboveVersion(steps.lastKey(), version());
    return this;
  }

  private static IllegalArgumentException aboveVersion(int step, int version) {
    return new IllegalArgumentException(
        "has a migration to version " + step + ", so it cannot be version " + version);
  }

  boolean lacksVersion() {
    return steps.containsKey(UNNAMED);
  }

  private boolean isSingle() {
    return steps.size() == 1 && !isExact;
  }

  /** Returns the version of a single step whose meaning depends on an index. */
  OptionalInt doubtfulStep() {
    return steps.size() == 1 && highestTarget == 0 && steps.firstKey() < version() && version() > 1
        ? OptionalInt.of(steps.firstKey())
        : OptionalInt.empty();
  }

  /** Released programs have a single function with all steps, wherever they name their version. */
  private NavigableMap<Integer, BiFunction<Integer, JsonNode, JsonNode>> chain() {
    return isSingle()
        ? new TreeMap<>(Map.of(version(), steps.firstEntry().getValue()))
        : steps.subMap(1, true, version(), true);
  }

  SortedSet<Integer> targets() {
    return Collections.unmodifiableSortedSet(
        new TreeSet<>(steps.subMap(1, false, version(), true).keySet()));
  }

  /** Tells whether a step leads to this version, or a single function stands for all steps. */
  boolean covers(int version) {
    return isSingle() || steps.containsKey(version);
  }

  int lastVersion() {
    return chain().isEmpty() ? 1 : chain().lastKey();
  }

  JsonNode apply(int storedVersion, JsonNode stored) {
    int version = storedVersion;
    JsonNode state = stored;
    for (var step : chain().tailMap(Math.min(storedVersion, version()), false).entrySet()) {
      state = step.getValue().apply(version, state);
      if (state == null || state.isNull() || state.isMissingNode()) break;
      version = step.getKey();
    }
    return state;
  }
}
