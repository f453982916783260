package folkmoot.node.statemachine;

import folkmoot.node.store.StateSnapshot;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Keeps the snapshots that backups read. They hold files of the store, but no data on the heap. */
final class OpenExports {
  static final int MOST = 4;
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private final StateStore store;
  private final TimerScheduler<StateMachine.Command> timers;
  private final SortedMap<Long, StateSnapshot> open = new TreeMap<>();

  OpenExports(StateStore store, TimerScheduler<StateMachine.Command> timers) {
    this.store = store;
    this.timers = timers;
  }

  ExportPage read(ExportRequest request) {
    if (request.isLast()) {
      close(request.id());
      return ExportPage.empty(ExportPage.Status.READ, request.index());
    }
    if (request.isFirst() && !open.containsKey(request.id())) {
      if (open.size() == MOST) return ExportPage.empty(ExportPage.Status.BUSY, 0);
      open.put(request.id(), store.snapshot());
    }
    StateSnapshot snapshot = open.get(request.id());
    // A late repetition of the first request may have opened another state under this id.
    if (snapshot == null || !request.isFirst() && snapshot.point().index() != request.index())
      return ExportPage.empty(ExportPage.Status.LOST, 0);
    timers.startSingleTimer(new StateMachine.ExportIdle(request.id()), PATIENCE);
    return snapshot.export(request.from(), store.logTime());
  }

  void close(long id) {
    timers.cancel(new StateMachine.ExportIdle(id));
    StateSnapshot snapshot = open.remove(id);
    if (snapshot != null) snapshot.close();
  }
}
