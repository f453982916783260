package folkmoot.entity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Holds the version of a type and the steps that lead to it. It is immutable. */
final class Migrations {
  /** Stands for the version until one is named. */
  private static final int UNNAMED = 0;

  static final Migrations NONE = new Migrations(UNNAMED, new TreeMap<>(), false);

  private final int named;

  /** Each step is kept under the version that it returns. */
  private final NavigableMap<Integer, BiFunction<Integer, JsonNode, JsonNode>> steps;

  private final boolean isExact;

  private Migrations(
      int named,
      NavigableMap<Integer, BiFunction<Integer, JsonNode, JsonNode>> steps,
      boolean isExact) {
    this.isExact = isExact;
    this.named = named;
    this.steps = steps;
  }

  int version() {
    return Math.max(1, named);
  }

  Migrations at(int version) {
    Migrations next = new Migrations(version, new TreeMap<>(steps), isExact);
    if (steps.containsKey(UNNAMED)) next.steps.put(version, next.steps.remove(UNNAMED));
    return next;
  }

  Migrations with(BiFunction<Integer, JsonNode, JsonNode> step) {
    Migrations next = new Migrations(named, new TreeMap<>(steps), isExact);
    next.steps.put(named, step);
    return next;
  }

  /** Returns the same steps, of which a single one also runs only below its own version. */
  Migrations exact() {
    return new Migrations(named, steps, true);
  }

  /** Released programs have a single function with all steps, wherever they name their version. */
  private NavigableMap<Integer, BiFunction<Integer, JsonNode, JsonNode>> chain() {
    return steps.size() == 1 && !isExact
        ? new TreeMap<>(Map.of(version(), steps.firstEntry().getValue()))
        : steps.subMap(1, true, version(), true);
  }

  int lastVersion() {
    return chain().isEmpty() ? 1 : chain().lastKey();
  }

  JsonNode apply(int storedVersion, JsonNode stored) {
    int version = storedVersion;
    JsonNode state = stored;
    for (var step : chain().tailMap(Math.min(storedVersion, version()), false).entrySet()) {
      state = step.getValue().apply(version, state);
      version = step.getKey();
    }
    return state;
  }
}
