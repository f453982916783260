package folkmoot.embedded;

import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityType;
import folkmoot.node.entity.Entities;
import folkmoot.node.entity.EntityCode;
import folkmoot.workflow.run.Schedule;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import org.slf4j.LoggerFactory;

/** Remembers the code that was offered after the start, and gives it to each start of the node. */
final class Offers {
  private SortedMap<String, EntityType<?, ?, ?>> types = new TreeMap<>();
  private SortedMap<String, ActivityWorker<?, ?>> workers = new TreeMap<>();
  private List<EntityCode<?, ?, ?>> code = List.of();
  private boolean isWithdrawn;

  /** It is null until the first start, before which no user has the node. */
  private Entities entities;

  synchronized void connect(Entities started) {
    entities = started;
    if (isWithdrawn) entities.withdraw(() -> {});
    else if (!code.isEmpty() || !workers.isEmpty()) pass();
  }

  synchronized void offer(
      Collection<? extends EntityType<?, ?, ?>> moreTypes,
      Collection<? extends ActivityWorker<?, ?>> moreWorkers) {
    SortedMap<String, EntityType<?, ?, ?>> allTypes = new TreeMap<>(types);
    for (EntityType<?, ?, ?> type : moreTypes)
      if (!adds(allTypes, type.name(), type) || entities.hasTypeFromStart(type.name()))
        throw new IllegalArgumentException("two entity types have the name " + type.name());
    SortedMap<String, ActivityWorker<?, ?>> allWorkers = new TreeMap<>(workers);
    for (ActivityWorker<?, ?> worker : moreWorkers) {
      String name = worker.activity().name();
      if (!adds(allWorkers, name, worker) || entities.hasActivityFromStart(name))
        throw new IllegalArgumentException("the " + worker.activity() + " has two workers");
    }
    code = allTypes.values().stream().<EntityCode<?, ?, ?>>map(EntityCode::checked).toList();
    if (!entities.hasTypeFromStart(Schedule.TYPE_NAME)) code = EntityCode.withSchedules(code);
    if (!allTypes.equals(types)) logTypes(allTypes.keySet());
    types = allTypes;
    workers = allWorkers;
    isWithdrawn = false;
    pass();
  }

  static void logTypes(Set<String> names) {
    if (!names.isEmpty())
      LoggerFactory.getLogger(EmbeddedNode.class)
          .info("the node runs the entity types {}", String.join(", ", names));
  }

  private static <T> boolean adds(Map<String, T> all, String name, T wanted) {
    return all.computeIfAbsent(name, absent -> wanted).equals(wanted);
  }

  private void pass() {
    entities.offer(code, List.copyOf(workers.values()));
  }

  /** Returns a latch that opens when none of the code runs. */
  synchronized CountDownLatch withdraw() {
    isWithdrawn = true;
    CountDownLatch idle = new CountDownLatch(1);
    entities.withdraw(idle::countDown);
    return idle;
  }

  /** Returns a latch that opens when none of the activities runs. */
  synchronized CountDownLatch handOver() {
    isWithdrawn = true;
    CountDownLatch idle = new CountDownLatch(1);
    entities.handOver(idle::countDown);
    return idle;
  }
}
