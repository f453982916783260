package folkmoot.protocol.membership;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * On which disks nodes are, as a node says it in its {@link Hello}.
 *
 * <p>The other two fields are for nodes of earlier versions, which refuse a Hello without them.
 * Such a node writes on under the replica ids of its lost disks once it is in {@code ready} of all
 * other nodes. This version writes under no such id and is never ready, so a node of an earlier
 * version takes over no further ids beside it.
 *
 * @param disks on which disks nodes are, as far as the speaker knows: it hears no others
 * @param asks from this version, false
 * @param ready from this version, empty
 */
public record Successions(DiskAssignments disks, boolean asks, SortedSet<String> ready) {
  /** Of a node that knows of none. */
  public static final Successions NONE = of(DiskAssignments.NONE);

  public Successions {
    ready = Collections.unmodifiableSortedSet(new TreeSet<>(ready));
  }

  /** As this version says it. */
  public static Successions of(DiskAssignments disks) {
    return new Successions(disks, false, new TreeSet<>());
  }
}
