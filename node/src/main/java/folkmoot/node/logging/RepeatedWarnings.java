package folkmoot.node.logging;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Counts the warnings whose texts have come in this period or in the one before. */
final class RepeatedWarnings<W> {
  private static final int MAX_TEXTS = 256;
  private static final int MAX_CHARS = 500;

  record Sum<W>(long count, W last) {}

  private Set<String> earlier = Set.of();
  private Set<String> present = new HashSet<>();
  private Optional<Sum<W>> sum = Optional.empty();

  /** Returns true if the warning must be logged, and else counts it. */
  boolean isNew(String text, W warning) {
    String start = text.substring(0, Math.min(text.length(), MAX_CHARS));
    boolean isKnown = earlier.contains(start) || present.contains(start);
    if (present.size() < MAX_TEXTS) present.add(start);
    if (isKnown) sum = Optional.of(new Sum<>(1 + sum.map(Sum::count).orElse(0L), warning));
    return !isKnown;
  }

  /** Returns the repetitions of the period, if it had any. */
  Optional<Sum<W>> endPeriod() {
    Optional<Sum<W>> ended = sum;
    sum = Optional.empty();
    earlier = present;
    present = new HashSet<>();
    return ended;
  }

  boolean isEmpty() {
    return earlier.isEmpty() && present.isEmpty();
  }
}
