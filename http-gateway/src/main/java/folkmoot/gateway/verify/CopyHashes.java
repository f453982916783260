package folkmoot.gateway.verify;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Holds the hashes of the copies of a group at one index.
 *
 * @param hashes by node; it lacks the members that have not answered
 */
public record CopyHashes(
    String group, long index, SortedSet<String> members, SortedMap<String, Long> hashes) {

  public boolean areEqual() {
    return hashes.size() == members.size() && !differ();
  }

  public boolean differ() {
    return new TreeSet<>(hashes.values()).size() > 1;
  }

  /** Returns a node whose copy differs from those of a majority of the members. */
  Optional<String> outlier() {
    return hashes.values().stream()
        .filter(hash -> Collections.frequency(hashes.values(), hash) > members.size() / 2)
        .findFirst()
        .flatMap(right ->
            hashes.keySet().stream().filter(node -> !hashes.get(node).equals(right)).findFirst());
  }
}
