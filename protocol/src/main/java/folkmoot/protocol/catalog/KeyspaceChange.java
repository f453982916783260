package folkmoot.protocol.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Holds the settings that a request changes; the others stay.
 *
 * @param concern the setting {@code w}, as it was sent
 */
public record KeyspaceChange(
    Optional<Integer> replicas,
    Optional<SortedSet<String>> members,
    Optional<String> concern,
    SortedMap<String, String> options) {
  /** Returns the names of the settings that it has. */
  public List<String> fields() {
    List<String> fields = new ArrayList<>(options.keySet());
    if (replicas.isPresent()) fields.add("replicas");
    if (members.isPresent()) fields.add("members");
    if (concern.isPresent()) fields.add("w");
    return fields;
  }
}
