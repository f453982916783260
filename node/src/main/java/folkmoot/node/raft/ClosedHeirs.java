package folkmoot.node.raft;

import folkmoot.protocol.client.ClientRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Knows the replicas of a node that are closed while their states are made from their ancestors.
 */
final class ClosedHeirs {
  static final String REASON = "This copy is being made from the partition that was split";

  /** The groups in each of these lists are divided together, once all of them have closed. */
  private final List<List<String>> closing = new ArrayList<>();

  /** Has all the groups, each with the inspection that waits for it. */
  private final Map<String, Optional<ClientRequest>> inspections = new HashMap<>();

  void add(List<String> groups) {
    if (!groups.isEmpty()) closing.add(groups);
    groups.forEach(group -> inspections.put(group, Optional.empty()));
  }

  boolean has(String group) {
    return inspections.containsKey(group);
  }

  /** Keeps an inspection instead of any earlier one. A refusal would mean that no copy is here. */
  void keep(ClientRequest inspection) {
    inspections.put(inspection.group(), Optional.of(inspection));
  }

  /** Returns groups that can be divided now, since none of them is still open. */
  Optional<List<String>> takeClosed(Set<String> stillOpen) {
    Optional<List<String>> closed =
        closing.stream().filter(groups -> Collections.disjoint(groups, stillOpen)).findFirst();
    closed.ifPresent(closing::remove);
    return closed;
  }

  /** Forgets a group, and returns the inspection that has waited for it. */
  Optional<ClientRequest> remove(String group) {
    return inspections.remove(group);
  }
}
