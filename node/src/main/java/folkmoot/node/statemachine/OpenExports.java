package folkmoot.node.statemachine;

import folkmoot.node.store.StateSnapshot;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.LoggerFactory;

/**
 * Keeps the snapshots that backups and verifications read. They hold files of the store, and at
 * most one page on the heap.
 */
final class OpenExports {
  static final int MOST = 4;
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final int CHECKED_BYTES = 1 << 20;

  /**
   * @param isOfEntry an entry of the log has opened it, so all copies have the same
   */
  private record Open(StateSnapshot snapshot, long logTime, boolean isOfEntry) {}

  private final StateStore store;
  private final TimerScheduler<StateMachine.Command> timers;
  private final Consumer<CopyDiffers> differences;
  private final SortedMap<Long, Open> open = new TreeMap<>();

  /**
   * The last page of each image. A snapshot gives its bytes once, but a request may be repeated.
   */
  private final Map<Long, ExportPage> imagePages = new HashMap<>();

  /** Nobody has asked for these. The log has no closes, so a restart opens old ones again. */
  private final Set<Long> unread = new LinkedHashSet<>();

  OpenExports(
      StateStore store,
      TimerScheduler<StateMachine.Command> timers,
      Consumer<CopyDiffers> differences) {
    this.differences = differences;
    this.store = store;
    this.timers = timers;
  }

  ExportPage read(ExportRequest request, int pageBytes) {
    if (request.purpose() == ExportRequest.Purpose.CROSSING)
      return ExportPage.empty(ExportPage.Status.READ, store.lastCrossing());
    if (request.isLast()) {
      close(request.id());
      return ExportPage.empty(ExportPage.Status.READ, request.index());
    }
    if (request.isFirst()
        && !open(
            request.id(),
            request.purpose() == ExportRequest.Purpose.SALVAGE ? store::salvage : store::snapshot,
            false)) return ExportPage.empty(ExportPage.Status.BUSY, 0);
    Open found = open.get(request.id());
    // A late repetition of the first request may have opened another state under this id.
    if (found == null || !request.isFirst() && found.snapshot().point().index() != request.index())
      return ExportPage.empty(ExportPage.Status.LOST, 0);
    unread.remove(request.id());
    timers.startSingleTimer(new StateMachine.ExportIdle(request.id()), PATIENCE);
    return switch (request.purpose()) {
      case EXPORT, SALVAGE ->
          export(found, request, Math.min(pageBytes, ExportRequest.LARGE_PAGE_BYTES));
      case CHECK -> check(found, request);
      case IMAGE -> image(found.snapshot(), request);
      case CROSSING -> throw new IllegalStateException("a crossing has no snapshot");
      case HASH -> hash(found, request, Math.min(pageBytes, ExportRequest.LARGE_HASH_BYTES));
      case DISCARD -> {
        differences.accept(new CopyDiffers(request.index()));
        close(request.id());
        yield ExportPage.empty(ExportPage.Status.READ, request.index());
      }
    };
  }

  /**
   * A copy that knows of damage says so at once. So two damaged copies never rely on each other.
   */
  private ExportPage check(Open found, ExportRequest request) {
    Optional<byte[]> part =
        store.isDamaged()
            ? Optional.empty()
            : StoreFailedException.unlessDamaged(
                () -> found.snapshot().read(CHECKED_BYTES), Optional::empty);
    long index = found.snapshot().point().index();
    if (part.isPresent() && part.get().length > 0)
      return new ExportPage(ExportPage.Status.READ, index, ExportRequest.START, List.of());
    close(request.id());
    return ExportPage.empty(
        part.isPresent() ? ExportPage.Status.READ : ExportPage.Status.LOST, index);
  }

  /** The position of a page is its number. */
  private ExportPage image(StateSnapshot snapshot, ExportRequest request) {
    long index = snapshot.point().index();
    ExportPage first =
        ExportPage.ofHash(index, HexFormat.of().toHexDigits(0L), snapshot.point().term());
    if (request.isFirst()) return first;
    ExportPage last = imagePages.getOrDefault(request.id(), first);
    String next = HexFormat.of().toHexDigits(HexFormat.fromHexDigitsToLong(request.from()) + 1);
    if (last.next().equals(next)) return last;
    Optional<byte[]> bytes =
        last.next().equals(request.from())
            ? StoreFailedException.unlessDamaged(
                () -> snapshot.read(ExportRequest.PAGE_BYTES),
                () -> {
                  close(request.id());
                  return Optional.empty();
                })
            : Optional.empty();
    if (bytes.isEmpty()) return ExportPage.empty(ExportPage.Status.LOST, 0);
    ExportPage page =
        new ExportPage(
            ExportPage.Status.READ, index, next, List.of(new BackupRecord("", bytes.get())));
    imagePages.put(request.id(), page);
    return page;
  }

  private ExportPage export(Open found, ExportRequest request, int pageBytes) {
    try {
      return found
          .snapshot()
          .export(request.from(), found.isOfEntry() ? found.logTime() : store.logTime(), pageBytes);
    } catch (StoreFailedException failed) {
      close(request.id());
      throw failed;
    }
  }

  /** Nobody has asked for these data, so their damage must not end a node that others need. */
  private static ExportPage hash(Open found, ExportRequest request, int pageBytes) {
    try {
      return found.snapshot().hash(request.from(), found.logTime(), pageBytes);
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage()) throw failed;
      LoggerFactory.getLogger(OpenExports.class)
          .error("a copy cannot be hashed: {}", failed.getMessage());
      return ExportPage.empty(ExportPage.Status.LOST, 0);
    }
  }

  /**
   * Opens a snapshot of the present state, unless the id has one. If too many are open, or the
   * first records are damaged, this copy lacks the snapshot and its readers turn to another.
   */
  void open(long id) {
    try {
      open(id, store::snapshot, true);
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage()) throw failed;
      LoggerFactory.getLogger(OpenExports.class)
          .error("a copy cannot open a snapshot: {}", failed.getMessage());
    }
  }

  private boolean open(long id, Supplier<StateSnapshot> snapshot, boolean isOfEntry) {
    if (open.containsKey(id)) return true;
    if (open.size() == MOST && !unread.isEmpty()) close(unread.iterator().next());
    if (open.size() == MOST) return false;
    open.put(id, new Open(snapshot.get(), store.logTime(), isOfEntry));
    if (isOfEntry) unread.add(id);
    timers.startSingleTimer(new StateMachine.ExportIdle(id), PATIENCE);
    return true;
  }

  void close(long id) {
    timers.cancel(new StateMachine.ExportIdle(id));
    unread.remove(id);
    imagePages.remove(id);
    Open found = open.remove(id);
    if (found != null) found.snapshot().close();
  }
}
