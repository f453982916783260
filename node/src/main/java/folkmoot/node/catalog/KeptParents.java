package folkmoot.node.catalog;

import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.split.Ancestor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Knows the partitions that were split, and whose copies this node must still keep. It stores
 * nothing: after a restart, each child says again that it needs its parent no longer.
 */
final class KeptParents {
  private final Set<String> released = new HashSet<>();

  /** Has the groups on this node that need each ancestor. */
  private final Map<String, Set<String>> needs = new HashMap<>();

  void follow(Catalog catalog, Predicate<Keyspace.Group> isHere) {
    Set<String> here = new HashSet<>();
    needs.clear();
    for (Keyspace keyspace : catalog.keyspaces().values())
      for (Keyspace.Group group : keyspace.groups()) {
        if (!isHere.test(group)) continue;
        here.add(group.id());
        if (released.contains(group.id())) continue;
        for (Ancestor ancestor : new Ancestry(keyspace).of(group.id()))
          needs.computeIfAbsent(ancestor.group(), first -> new HashSet<>()).add(group.id());
      }
    released.retainAll(here);
  }

  /** Notes that a child needs no ancestor, and tells whether one of them can now be deleted. */
  boolean release(String child) {
    released.add(child);
    needs.values().forEach(children -> children.remove(child));
    return needs.values().removeIf(Set::isEmpty);
  }

  Set<String> groups() {
    return new HashSet<>(needs.keySet());
  }
}
