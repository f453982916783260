package folkmoot.node.quorum;

import folkmoot.node.store.RowStore;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.SeenWrites;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Shows to checks all that a replica has on its disk. */
public final class PartitionContent {
  private PartitionContent() {}

  /** The states of all keys, deleted ones included. */
  public static SortedMap<String, KeyState> of(String group, RowStore store) {
    SortedMap<String, KeyState> states = new TreeMap<>();
    new PartitionReader(store, new Rows(group))
        .page(Optional.empty(), Integer.MAX_VALUE)
        .changes()
        .forEach(change -> states.put(change.key(), change.state()));
    return states;
  }

  /** Whether the replica counts in all reads, and writes. */
  public static boolean isComplete(String group, RowStore store) {
    return new PartitionReader(store, new Rows(group))
        .progress()
        .filter(Progress::isComplete)
        .isPresent();
  }

  /** Returns the writes that the replica has seen. */
  public static SeenWrites seen(String group, RowStore store) {
    return new PartitionReader(store, new Rows(group))
        .progress()
        .map(Progress::seen)
        .orElse(SeenWrites.NONE);
  }
}
