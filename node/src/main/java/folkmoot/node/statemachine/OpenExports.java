package folkmoot.node.statemachine;

import folkmoot.node.store.StateSnapshot;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Keeps the snapshots that backups and verifications read. They hold files of the store, but no
 * data on the heap.
 */
final class OpenExports {
  static final int MOST = 4;
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private record Open(StateSnapshot snapshot, long logTime) {}

  private final StateStore store;
  private final TimerScheduler<StateMachine.Command> timers;
  private final ActorRef<EventStream.Command> events;
  private final SortedMap<Long, Open> open = new TreeMap<>();

  OpenExports(
      StateStore store,
      TimerScheduler<StateMachine.Command> timers,
      ActorRef<EventStream.Command> events) {
    this.events = events;
    this.store = store;
    this.timers = timers;
  }

  ExportPage read(ExportRequest request) {
    if (request.isLast()) {
      close(request.id());
      return ExportPage.empty(ExportPage.Status.READ, request.index());
    }
    if (request.isFirst() && !open(request.id()))
      return ExportPage.empty(ExportPage.Status.BUSY, 0);
    Open found = open.get(request.id());
    // A late repetition of the first request may have opened another state under this id.
    if (found == null || !request.isFirst() && found.snapshot().point().index() != request.index())
      return ExportPage.empty(ExportPage.Status.LOST, 0);
    timers.startSingleTimer(new StateMachine.ExportIdle(request.id()), PATIENCE);
    return switch (request.purpose()) {
      case EXPORT -> found.snapshot().export(request.from(), store.logTime());
      case HASH -> found.snapshot().hash(request.from(), found.logTime());
      case DISCARD -> {
        events.tell(new EventStream.Publish<>(new CopyDiffers(request.index())));
        close(request.id());
        yield ExportPage.empty(ExportPage.Status.READ, request.index());
      }
    };
  }

  /**
   * Opens a snapshot of the present state, unless the id has one. Returns false if too many are
   * open.
   */
  boolean open(long id) {
    if (open.containsKey(id)) return true;
    if (open.size() == MOST) return false;
    open.put(id, new Open(store.snapshot(), store.logTime()));
    timers.startSingleTimer(new StateMachine.ExportIdle(id), PATIENCE);
    return true;
  }

  void close(long id) {
    timers.cancel(new StateMachine.ExportIdle(id));
    Open found = open.remove(id);
    if (found != null) found.snapshot().close();
  }
}
