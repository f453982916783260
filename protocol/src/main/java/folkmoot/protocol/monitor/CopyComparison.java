package folkmoot.protocol.monitor;

import folkmoot.protocol.once.Digest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares pages of keys from the replicas of a group, while clients go on writing.
 *
 * <p>Replicas of a log need not be at the same index for that. If the later one has a key that was
 * last written at an index which the earlier one has applied, too, both must have the same.
 *
 * @param keys how many keys were compared
 * @param differences the first few keys whose copies differ
 * @param skipped what could not be compared, in words
 */
public record CopyComparison(long keys, List<Difference> differences, SortedSet<String> skipped) {
  public static final CopyComparison NONE = new CopyComparison(0, List.of(), new TreeSet<>());

  private static final int MAX_DIFFERENCES = 20;

  /** Holds the version of a key at one replica, and the hash of its value. */
  public record Copy(long version, Digest value) {}

  /**
   * Holds the keys that one replica has in a range.
   *
   * @param index the last entry that it had applied; empty if there is no log
   */
  public record Page(String node, OptionalLong index, SortedMap<String, Copy> copies) {}

  /**
   * Describes a key whose copies differ.
   *
   * @param index the lowest version among the copies; empty if there is no log
   * @param suspects the nodes that differ from the most others
   * @param copies by node id; a node without the key is left out
   */
  public record Difference(
      String group,
      String key,
      OptionalLong index,
      List<String> suspects,
      SortedMap<String, Copy> copies) {
    /**
     * Tells whether a copy of the key differed before and has not changed, whatever the others did.
     */
    boolean isStuckSince(Difference earlier) {
      return key.equals(earlier.key)
          && suspects.stream()
              .anyMatch(node ->
                  earlier.suspects.contains(node)
                      && Objects.equals(copies.get(node), earlier.copies.get(node)));
    }
  }

  public CopyComparison {
    differences =
        differences.stream()
            .sorted(Comparator.comparingLong(each -> each.index().orElse(Long.MAX_VALUE)))
            .limit(MAX_DIFFERENCES)
            .toList();
    skipped = Collections.unmodifiableSortedSet(new TreeSet<>(skipped));
  }

  /** Compares pages that cover the same range of keys. */
  public static CopyComparison of(String group, List<Page> pages) {
    SortedSet<String> keys = new TreeSet<>();
    pages.forEach(page -> keys.addAll(page.copies().keySet()));
    List<Difference> differences = new ArrayList<>();
    for (String key : keys) difference(group, key, pages).ifPresent(differences::add);
    return new CopyComparison(keys.size(), differences, new TreeSet<>());
  }

  private static Optional<Difference> difference(String group, String key, List<Page> pages) {
    SortedMap<String, Integer> contradictions = new TreeMap<>();
    SortedMap<String, Copy> copies = new TreeMap<>();
    for (Page one : pages) {
      if (one.copies().containsKey(key)) copies.put(one.node(), one.copies().get(key));
      for (Page other : pages)
        if (contradicts(one, other, key) || contradicts(other, one, key))
          contradictions.merge(one.node(), 1, Integer::sum);
    }
    if (contradictions.isEmpty()) return Optional.empty();
    int most = Collections.max(contradictions.values());
    contradictions.values().removeIf(count -> count < most);
    OptionalLong index =
        pages.get(0).index().isEmpty()
            ? OptionalLong.empty()
            : copies.values().stream().mapToLong(Copy::version).min();
    return Optional.of(
        new Difference(group, key, index, List.copyOf(contradictions.keySet()), copies));
  }

  private static boolean contradicts(Page later, Page earlier, String key) {
    Copy copy = later.copies().get(key);
    if (copy == null || copy.equals(earlier.copies().get(key))) return false;
    if (later.index().isEmpty()) return true;
    long applied = earlier.index().orElseThrow();
    return later.index().getAsLong() == applied
        || later.index().getAsLong() > applied && copy.version() <= applied;
  }

  public CopyComparison and(CopyComparison other) {
    return new CopyComparison(
            keys + other.keys,
            Stream.concat(differences.stream(), other.differences.stream()).toList(),
            skipped)
        .skipping(other.skipped);
  }

  public CopyComparison skipping(Collection<String> more) {
    SortedSet<String> all = new TreeSet<>(skipped);
    all.addAll(more);
    return new CopyComparison(keys, differences, all);
  }

  /**
   * Keeps the differences that an earlier look has found, too. Without a log, copies differ while a
   * write spreads.
   */
  public CopyComparison unchangedSince(CopyComparison earlier) {
    return new CopyComparison(
        keys,
        differences.stream()
            .filter(now -> earlier.differences.stream().anyMatch(now::isStuckSince))
            .toList(),
        skipped);
  }

  RunbookStep step() {
    String rest = skipped.isEmpty() ? "" : " This leaves out " + Phrases.list(skipped) + ".";
    if (differences.isEmpty())
      return RunbookStep.nothingFound(
          "copies",
          skipped.isEmpty(),
          "No difference was found in " + keys + (keys == 1 ? " key." : " keys.") + rest);
    Difference first = differences.get(0);
    String text =
        "The key \""
            + first.key()
            + "\" of "
            + first.group()
            + " differs at "
            + Phrases.list(first.suspects());
    if (first.index().isEmpty())
      return RunbookStep.found(
          "copies",
          text + "." + rest,
          RunbookStep.Remedy.advice(
              "These copies converge by themselves while the links work. Run the runbook replication-lag if they do not."));
    return RunbookStep.found(
        "copies",
        text + ", at index " + first.index().getAsLong() + "." + rest,
        RunbookStep.Remedy.advice(
            "Rebuild the replica that differs from the majority: stop its node, move state/ out of its data folder, and start it."));
  }
}
