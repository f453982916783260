package folkmoot.protocol.monitor;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Describes how the members and the places of the copies differ between two observations. */
public final class MembershipEvents {
  private MembershipEvents() {}

  /** Returns a sentence for each node that waits, was added, is leaving or was removed. */
  public static List<String> ofNodes(Observation earlier, Observation now) {
    List<String> events = new ArrayList<>();
    for (NodeView node : now.nodes().values())
      if (node.state() == NodeView.State.JOINING && !earlier.nodes().containsKey(node.id()))
        events.add(node.id() + " waits to be added.");
    SortedMap<String, NodeView.State> before = new TreeMap<>(earlier.layout().states());
    now.layout()
        .states()
        .forEach((id, state) -> {
          NodeView.State was = before.remove(id);
          if (was != state)
            events.add(
                id
                    + (state == NodeView.State.MEMBER
                        ? " is a member."
                        : " is " + state.label() + "."));
          else if (!earlier.layout().disks().of(id).equals(now.layout().disks().of(id))
              && hadAnotherDisk(earlier.layout(), id, now.layout().disks()))
            events.add("The disk of " + id + " was replaced.");
        });
    before.keySet().forEach(id -> events.add(id + " was removed."));
    return events;
  }

  private static boolean hadAnotherDisk(Layout earlier, String nodeId, DiskAssignments disks) {
    return earlier.groups().values().stream()
        .flatMap(group -> group.copies().stream())
        .anyMatch(copy -> copy.nodeId().equals(nodeId) && !disks.say(copy.disk()));
  }

  /** Returns a sentence for each move that has begun or ended. */
  public static List<String> ofMoves(Layout earlier, Layout now) {
    List<String> events = new ArrayList<>();
    for (Keyspace.Group group : now.groups().values()) {
      Keyspace.Group was = earlier.groups().get(group.id());
      if (was == null || was.revision() == group.revision()) continue;
      if (group.move().isEmpty() || !was.settled().equals(group.settled()))
        events.add(group.id() + " is now at " + nodes(group.settled()) + ".");
      if (group.move().isPresent() && !was.members().equals(group.members()))
        events.add(group.id() + " moves to " + nodes(group.members()) + ".");
    }
    return events;
  }

  private static String nodes(SortedSet<Voter> copies) {
    return Phrases.list(copies.stream().map(Voter::nodeId).toList());
  }
}
