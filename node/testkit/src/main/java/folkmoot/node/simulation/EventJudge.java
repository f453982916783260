package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.protocol.stream.StreamEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Follows the events of all entities through their committed turns, and judges what is kept or
 * read.
 */
final class EventJudge {

  /** The ids of the events of each entity, in their order. */
  private final Map<EntityId, List<String>> emitted = new LinkedHashMap<>();

  private final Set<String> erasures = new HashSet<>();
  private final Set<String> erased = new HashSet<>();

  /** Has an entry for each erasure by code without events. Its host may add the event later. */
  final List<EntityId> unannounced = new ArrayList<>();

  void add(EntityId entity, Effects effects) {
    List<String> own = emitted.computeIfAbsent(entity, first -> new ArrayList<>());
    for (StoredEvent event : effects.events()) {
      own.add(event.idText());
      if (event.kind() == StoredEvent.Kind.ERASED) erasures.add(event.idText());
    }
    if (effects.next().isErased())
      own.stream().filter(id -> !erasures.contains(id)).forEach(erased::add);
  }

  /** No erasure may be under way. */
  void judgeStored(List<ScanRange.Item> items, ViolationLog log) {
    Map<EntityId, List<String>> kept = new LinkedHashMap<>();
    for (ScanRange.Item item : items) {
      EntityId entity = EventKeys.ownerOf(item.key()).orElseThrow();
      StoredEvent event = StoredEvent.of(StreamEvent.of(item));
      String id = event.idText();
      if (event.kind() == StoredEvent.Kind.ERASED
          && !erasures.contains(id)
          && unannounced.remove(entity)) continue;
      log.check(!erased.contains(id), "erasure: an event of %s has stayed", entity);
      kept.computeIfAbsent(entity, first -> new ArrayList<>()).add(id);
    }
    gaps("the store", kept, Set.of()).forEach(gap -> log.violated("%s", gap));
  }

  /**
   * Returns violations unless a reader has all events of each entity from the first that it has or
   * is owed. Only erased ones may be missing.
   */
  List<String> gaps(
      String reader, Map<EntityId, ? extends Collection<String>> read, Set<String> owed) {
    List<String> gaps = new ArrayList<>();
    read.keySet().forEach(entity -> emitted.putIfAbsent(entity, List.of()));
    emitted.forEach((entity, all) -> {
      Collection<String> has = read.containsKey(entity) ? read.get(entity) : List.of();
      List<String> wanted =
          all.stream()
              .dropWhile(id -> !has.contains(id) && !owed.contains(id))
              .filter(id -> !erased.contains(id) || has.contains(id))
              .toList();
      if (!wanted.equals(List.copyOf(has)))
        gaps.add("events: of " + entity + ", " + reader + " has " + has + " instead of " + wanted);
    });
    return gaps;
  }
}
