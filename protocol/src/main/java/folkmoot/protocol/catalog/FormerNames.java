package folkmoot.protocol.catalog;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The names of keyspaces that are gone. Clients may still hold their versions, so a new keyspace of
 * such a name gets a {@linkplain folkmoot.protocol.data.VersionRule base}. Too many names become
 * "all", which costs only longer versions.
 */
public record FormerNames(SortedSet<String> names) {
  private static final String ANY = "*";
  private static final int MAX_NAMES = 256;

  public static final FormerNames NONE = new FormerNames(new TreeSet<>());
  public static final FormerNames ALL = new FormerNames(new TreeSet<>(List.of(ANY)));

  public FormerNames {
    names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
  }

  public boolean contains(String name) {
    return names.contains(name) || names.contains(ANY);
  }

  FormerNames with(String name) {
    if (contains(name)) return this;
    if (names.size() >= MAX_NAMES) return ALL;
    SortedSet<String> more = new TreeSet<>(names);
    more.add(name);
    return new FormerNames(more);
  }
}
