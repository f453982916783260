package folkmoot.protocol.catalog;

import folkmoot.protocol.Internal;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Keeps a type of entities at one version of its code, whatever else the nodes have.
 *
 * @param except the partitions that run compatible newer code instead
 * @param partitions of the keyspace when the pin was set
 */
@Internal
public record VersionPin(int version, SortedSet<Integer> except, int partitions) {
  public VersionPin {
    except = Collections.unmodifiableSortedSet(new TreeSet<>(except));
  }

  /** A split gives the keys of a partition to those with the same remainder. */
  public boolean excepts(int partition) {
    return except.contains(partition % partitions);
  }
}
