package folkmoot.node.catalog;

import folkmoot.node.catalog.CatalogWriter.Change;
import folkmoot.protocol.catalog.CatalogWriteRule;
import folkmoot.protocol.catalog.CatalogWriteRule.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Holds the changes that wait for the {@link CatalogWriter}, in a bounded queue for each kind. */
final class WaitingChanges {
  private final CatalogWriteRule rule;
  private final Map<Kind, Deque<Change>> queues = new EnumMap<>(Kind.class);

  WaitingChanges(CatalogWriteRule rule) {
    this.rule = rule;
    for (Kind kind : Kind.values()) queues.put(kind, new ArrayDeque<>());
  }

  /** Returns false if the queue is full. */
  boolean offer(Change change) {
    Deque<Change> queue = queues.get(change.kind());
    return queue.size() < rule.mostWaiting(change.kind()) && queue.offerLast(change);
  }

  /** Gives a change that has lost a race its place back. */
  void putBack(Change change) {
    queues.get(change.kind()).addFirst(change);
  }

  /** Returns false if the change does not wait. */
  boolean remove(Change change) {
    return queues.get(change.kind()).remove(change);
  }

  /** Takes out the change whose turn follows a write of this kind. There must be one. */
  Change takeAfter(Kind last) {
    return rule.order(last).stream()
        .map(queues::get)
        .filter(queue -> !queue.isEmpty())
        .findFirst()
        .orElseThrow()
        .removeFirst();
  }

  List<Change> all() {
    List<Change> all = new ArrayList<>();
    queues.values().forEach(all::addAll);
    return all;
  }

  boolean isEmpty() {
    return queues.values().stream().allMatch(Deque::isEmpty);
  }

  void clear() {
    queues.values().forEach(Deque::clear);
  }
}
