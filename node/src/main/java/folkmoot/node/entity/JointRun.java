package folkmoot.node.entity;

import folkmoot.protocol.entity.AskedBundle;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.JointTurnBuilder;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.StoredEntity;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Runs the commands of a joint turn: on one worker, or on several if the handlers take long.
 * Another thread may {@link #cut} it short, and so get what has run without waiting for a slow
 * handler.
 */
final class JointRun {
  /** Tells about a handler that was running when the turn was cut. */
  sealed interface Overrun {
    Message command();

    record Began(Message command) implements Overrun {}

    record Returned(Message command, HandlerRun run) implements Overrun {}

    record GivenUp(Message command, String error) implements Overrun {}
  }

  private record Task(int bundle, AskedBundle.Entry command, long seed) {
    Message message() {
      return command.input().message();
    }
  }

  /** Faster handlers gain nothing from a second thread. */
  private static final long WORTH_A_WORKER_NANOS = 100_000;

  private final HostParts host;
  private final String group;
  private final JointTurnBuilder builder;
  private final List<AskedBundle> bundles;
  private final Set<String> indexes;
  private final SplittableRandom seeds;
  private final TurnSpans spans;
  private final Consumer<Overrun> overruns;
  private final Consumer<JointTurnBuilder.Built> then;
  private final Deque<Task> remaining = new ArrayDeque<>();
  private final Map<EntityId, Message> running = new LinkedHashMap<>();
  private int begun;
  private int workers = 1;
  private boolean hasRoom = true;
  private boolean isBuilt;

  JointRun(
      HostParts host,
      String group,
      JointTurnBuilder builder,
      List<AskedBundle> bundles,
      Set<String> indexes,
      TurnSpans spans,
      Consumer<Overrun> overruns,
      Consumer<JointTurnBuilder.Built> then) {
    this.host = host;
    this.group = group;
    this.builder = builder;
    this.bundles = bundles;
    this.indexes = indexes;
    this.seeds = new SplittableRandom(host.node().random().nextLong());
    this.spans = spans;
    this.overruns = overruns;
    this.then = then;
  }

  /** Gives the commands that have not begun to one more worker. */
  void addWorker() {
    host.workers().submit(new Share());
  }

  /** One worker. It takes commands until all others wait for entities that are running. */
  private final class Share implements Workers.Job {
    /** Is guarded by the lock of the run. */
    private Optional<Task> task = Optional.empty();

    /** The last run, whose effects have no trace. Only the worker touches it. */
    private HandlerRun latest;

    @Override
    public void run(IntPredicate mayBegin) {
      for (Optional<StoredEntity> stored = begin(this); stored.isPresent(); stored = begin(this)) {
        if (!mayBegin.test(0)) return;
        long beganNanos = host.node().clock().nanos();
        Effects effects = runInSpan(stored.get(), task.orElseThrow());
        if (!mayBegin.test(Workers.END)) return;
        if (end(this, effects, host.node().clock().nanos() - beganNanos)) addWorker();
      }
    }

    private Effects runInSpan(StoredEntity stored, Task next) {
      return spans.run(
          next.command().input(),
          () -> {
            latest =
                host.run(
                    group,
                    stored,
                    next.command().input(),
                    next.seed(),
                    indexes,
                    Optional.empty(),
                    Optional.empty());
            return latest.effects();
          });
    }

    @Override
    public void onGivenUp(int index, String error) {
      giveUp(this, error);
    }
  }

  /**
   * Gives a worker its next command, and returns the record for it. The last worker ends the turn.
   */
  private synchronized Optional<StoredEntity> begin(Share share) {
    share.task = Optional.empty();
    while (!isBuilt && hasRoom && host.workers().stuck() < Workers.MAX_STUCK) {
      if (remaining.isEmpty()) beginBundle();
      Optional<Task> next = takeTask();
      if (next.isEmpty()) break;
      Message command = next.get().message();
      Optional<StoredEntity> stored =
          host.code().isInternal(command.command()) || Repairs.isRepair(command.command())
              ? Optional.empty()
              : builder.present(command.to());
      if (stored.isEmpty() || host.lacksSteps(group, stored.get())) continue;
      share.task = next;
      running.put(command.to(), command);
      return stored;
    }
    if (running.isEmpty()) build(begun);
    return Optional.empty();
  }

  private void beginBundle() {
    if (begun == bundles.size() || builder.isHalfFull()) return;
    for (AskedBundle.Entry command : bundles.get(begun).commands())
      remaining.add(new Task(begun, command, seeds.nextLong()));
    begun++;
  }

  private Optional<Task> takeTask() {
    for (Iterator<Task> all = remaining.iterator(); all.hasNext(); ) {
      Task task = all.next();
      if (running.containsKey(task.command().entity())) continue;
      all.remove();
      return Optional.of(task);
    }
    return Optional.empty();
  }

  /** Adds what a command has come to, and tells whether one more worker should help. */
  private synchronized boolean end(Share share, Effects effects, long nanos) {
    Task task = share.task.orElseThrow();
    share.task = Optional.empty();
    running.remove(task.command().entity());
    if (isBuilt) {
      overruns.accept(new Overrun.Returned(task.message(), share.latest));
      return false;
    }
    // Only a turn of its own can refuse a command in the right words.
    boolean isLeftOut =
        effects.status() == EntityCode.INVALID
            || effects.status() == EntityCode.WAITS
            || host.refuses(group, task.command().input(), effects);
    if (!isLeftOut) hasRoom &= builder.add(task.bundle(), task.command(), effects);
    return nanos > WORTH_A_WORKER_NANOS
        && !remaining.isEmpty()
        && ++workers <= host.workers().cores();
  }

  /** Ends the turn with the commands that have run, and tells whether it was still open. */
  synchronized boolean cut() {
    if (isBuilt) return false;
    running.values().forEach(command -> overruns.accept(new Overrun.Began(command)));
    build(begun);
    return true;
  }

  /** Ends the turn before it has begun, and leaves out all commands. */
  synchronized void skip() {
    build(bundles.size());
  }

  /** At least one bundle is decided, or it might wait for ever. */
  private void build(int decided) {
    if (isBuilt) return;
    JointTurnBuilder.Built built = builder.build(Math.max(1, decided));
    isBuilt = true;
    then.accept(built);
  }

  private synchronized void giveUp(Share share, String error) {
    cut();
    share.task.ifPresent(task -> overruns.accept(new Overrun.GivenUp(task.message(), error)));
  }
}
