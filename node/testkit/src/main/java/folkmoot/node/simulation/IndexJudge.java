package folkmoot.node.simulation;

import folkmoot.gateway.client.EntityQuery;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexList;
import folkmoot.protocol.entity.StoredEntity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Judges what {@code find} has returned, and the indexes at the end, by the functions of the {@link
 * SimulatedBank}.
 */
final class IndexJudge {
  /**
   * One find that has succeeded.
   *
   * @param missing the records that had the value before it began, and that it has not returned
   */
  private record Find(String what, List<ScanRange.Item> missing, long returnedNanos) {}

  private final EntityNodes nodes;
  private final ViolationLog log;
  private final List<Find> finds = new ArrayList<>();

  IndexJudge(EntityNodes nodes) {
    this.nodes = nodes;
    this.log = nodes.world.findings();
  }

  private static boolean matches(StoredEntity stored, String index, String value) {
    return stored.hasState() && value.equals(SimulatedBank.indexValue(index, stored.state()));
  }

  /** Notes that a find begins, and returns what takes its entities. */
  Consumer<List<EntityQuery.Entity>> begin(String index, String value) {
    String what = index + "=" + value;
    List<ScanRange.Item> missing =
        new ArrayList<>(nodes.storedInAll(EntityKeys.records(SimulatedBank.NAME)));
    missing.removeIf(record -> !matches(StoredEntity.decode(record.value()), index, value));
    return entities -> {
      for (EntityQuery.Entity entity : entities) {
        log.check(
            matches(entity.stored(), index, value),
            "index: %s does not have %s, and was found",
            entity.id(),
            what);
        missing.removeIf(
            record -> record.key().equals(EntityKeys.records(SimulatedBank.NAME) + entity.id()));
      }
      log.check(
          entities.stream().map(EntityQuery.Entity::id).distinct().count() == entities.size(),
          "index: %s has found an entity twice",
          what);
      finds.add(new Find(what, missing, nodes.world.time().nowNanos()));
    };
  }

  /**
   * Notes that a read of a range of the sorted index begins, and returns what takes the entities of
   * all its pages.
   *
   * @param range the parameters of the HTTP API
   */
  Consumer<List<EntityQuery.Entity>> begin(Map<String, String> range) {
    List<ScanRange.Item> missing =
        new ArrayList<>(nodes.storedInAll(EntityKeys.records(SimulatedBank.NAME)));
    missing.removeIf(record -> !isWithin(range, StoredEntity.decode(record.value())));
    Comparator<EntityQuery.Entity> ascending =
        Comparator.<EntityQuery.Entity, String>comparing(entity -> sortedValue(entity.stored()))
            .thenComparing(EntityQuery.Entity::id);
    Comparator<EntityQuery.Entity> order =
        range.containsKey("reverse") ? ascending.reversed() : ascending;
    return entities -> {
      for (int place = 0; place < entities.size() && log.none(); place++) {
        EntityQuery.Entity entity = entities.get(place);
        log.check(
            isWithin(range, entity.stored()),
            "index: %s is not within %s, and was found",
            entity.id(),
            range);
        if (place > 0 && log.none())
          log.check(
              order.compare(entities.get(place - 1), entity) < 0,
              "index: %s has found %s twice, or out of order",
              range,
              entity.id());
        missing.removeIf(
            record -> record.key().equals(EntityKeys.records(SimulatedBank.NAME) + entity.id()));
      }
      finds.add(new Find(range.toString(), missing, nodes.world.time().nowNanos()));
    };
  }

  private static String sortedValue(StoredEntity stored) {
    return stored.hasState()
        ? SimulatedBank.indexValue(IndexKeys.sorted(SimulatedBank.BY_BALANCE), stored.state())
        : null;
  }

  private static boolean isWithin(Map<String, String> range, StoredEntity stored) {
    String value = sortedValue(stored);
    return value != null
        && value.startsWith(range.getOrDefault("prefix", ""))
        && value.compareTo(range.getOrDefault("from", "")) >= 0
        && value.compareTo(range.getOrDefault("to", "~")) < 0;
  }

  /** Tells whether all partitions have built exactly these indexes. */
  boolean areBuilt(Set<String> indexes) {
    return nodes.stored(IndexKeys.list(SimulatedBank.NAME)).values().stream()
        .map(items -> items.isEmpty() ? IndexList.NONE : IndexList.decode(items.get(0).value()))
        .allMatch(list -> list.isWalked() && list.built().equals(indexes));
  }

  /** Judges a cluster at rest, whose code has these indexes. */
  void judge(Set<String> indexes) {
    log.check(areBuilt(indexes), "liveness: the indexes %s are not built", indexes);
    List<ScanRange.Item> witnesses = nodes.storedInAll(EntityJudge.WITNESSES);
    for (Find find : finds)
      for (ScanRange.Item record : find.missing())
        log.check(
            nodes.judge.mayHaveChanged(witnesses, record, find.returnedNanos()),
            "index: %s has not found %s",
            find.what(),
            record.key());
    finds.clear();
    for (ScanRange.Item record : nodes.storedInAll(EntityKeys.records(SimulatedBank.NAME))) {
      StoredEntity stored = StoredEntity.decode(record.value());
      SortedMap<String, String> wanted = new TreeMap<>();
      if (stored.hasState())
        indexes.forEach(index ->
            wanted.compute(index, (name, none) -> SimulatedBank.indexValue(name, stored.state())));
      log.check(
          wanted.equals(stored.indexValues()),
          "index: %s has the values %s instead of %s",
          record.key(),
          stored.indexValues(),
          wanted);
    }
  }
}
