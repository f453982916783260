package folkmoot.entity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Holds the version of a type and the steps that lead to it. It is immutable. */
final class Migrations {
  static final Migrations NONE = new Migrations(1, new TreeMap<>());

  private final int version;

  /** Each step is kept under the version that it returns, which is at most that of the type. */
  private final NavigableMap<Integer, BiFunction<Integer, JsonNode, JsonNode>> steps;

  private Migrations(
      int version, NavigableMap<Integer, BiFunction<Integer, JsonNode, JsonNode>> steps) {
    this.version = version;
    this.steps = steps;
  }

  int version() {
    return version;
  }

  Migrations at(int other) {
    return new Migrations(other, steps);
  }

  Migrations to(int target, BiFunction<Integer, JsonNode, JsonNode> step) {
    var next = new TreeMap<>(steps);
    next.put(target, step);
    return new Migrations(Math.max(version, target), next);
  }

  SortedSet<Integer> targets() {
    return Collections.unmodifiableSortedSet(steps.navigableKeySet());
  }

  int lastVersion() {
    return steps.isEmpty() ? 1 : steps.lastKey();
  }

  JsonNode apply(int storedVersion, JsonNode stored) {
    int reached = storedVersion;
    JsonNode state = stored;
    for (var step : steps.tailMap(storedVersion, false).entrySet()) {
      state = step.getValue().apply(reached, state);
      if (state == null || state.isNull() || state.isMissingNode()) break;
      reached = step.getKey();
    }
    return state;
  }
}
