package folkmoot.workflow.run;

import com.fasterxml.jackson.databind.Module;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.WorkflowType;
import folkmoot.workflow.run.Run.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Handles the commands of the runs of one type.
 *
 * @param warnings takes what is wrong with code that still works
 */
public record RunHandler(WorkflowType<?, ?> type, Consumer<String> warnings)
    implements EntityType.Handler<RunCommand, Run, Void> {
  static final String TIMER = "wake";

  /** A timer is due within 100 years, so a later end takes several. */
  private static final Duration LONGEST_TIMER = Duration.ofDays(36_500);

  /** A run of this size takes no signal, which could keep an answer out. */
  private static final int MOST_BYTES_WITH_SIGNAL = 95 << 10;

  /** Returns the type of the entities that are the runs of a workflow type. */
  public static EntityType<RunCommand, Run, Void> entityType(
      WorkflowType<?, ?> type, Consumer<String> warnings) {
    EntityType<RunCommand, Run, Void> runs =
        EntityType.of(
                type.name(),
                RunCommand.class,
                Run.class,
                Void.class,
                Run.NONE,
                new RunHandler(type, warnings))
            .version(type.version())
            .events(type.keep())
            .internal(RunCommand.Inner.class)
            // The ticket of an answer tells whether it is for the present run.
            .expect("entity_deleted", "entity_erased")
            .modules(type.jacksonModules().toArray(Module[]::new))
            .index(
                Run.PHASE_INDEX, run -> run.phase() == null ? null : Run.indexValue(run.phase()));
    for (StatusIndex<?> index : type.indexes()) {
      Function<Run, String> value = run -> index.of(new RunValues(type.runs()), run.status());
      runs =
          index.isSorted()
              ? runs.sortedIndex(index.name(), value)
              : runs.index(index.name(), value);
    }
    return runs;
  }

  /** Returns what the code would make of a run at this time, if nothing arrived. */
  public static Run trial(WorkflowType<?, ?> type, String id, Run run, Instant now) {
    RunHost.Site anywhere =
        new RunHost.Site() {
          @Override
          public long doubtMillis() {
            return 0;
          }

          @Override
          public boolean hasWorker(String activity) {
            return true;
          }

          @Override
          public Optional<String> faultOfId(String id) {
            return Optional.empty();
          }
        };
    Draft next =
        Replay.of(type, id, new Draft(run, now.toEpochMilli(), type.version()), anywhere, _ -> {});
    if (next.phase == RunInfo.Phase.RUNNING)
      for (Run.Signal signal : next.signals) faultOf(type, signal).ifPresent(next::stick);
    return next.run();
  }

  /** Says why the code will not be able to receive a signal that waits. */
  private static Optional<Problem> faultOf(WorkflowType<?, ?> type, Run.Signal signal) {
    try {
      Class<?> as = type.signalClasses().get(signal.name());
      if (as != null) new RunValues(type.runs()).read(signal.value(), as);
      return Optional.empty();
    } catch (IllegalArgumentException unfit) {
      String text = type + " cannot read a signal that waits. " + unfit.getMessage();
      return Optional.of(new Problem(Problem.CHANGED_CODE, "", text, type.version()));
    }
  }

  @Override
  public Effect<Run, Void> handle(EntityContext<RunCommand> context, Run run, RunCommand command) {
    RunHost host = (RunHost) context;
    Draft arrived = new Draft(run, context.now().toEpochMilli(), type.version());
    try {
      if (!new Arrivals(type, arrived, context, host).take(command)) return Effect.reply(null);
      boolean isWake = command instanceof RunCommand.Wake;
      if (isWake
          && run.phase().hasEnded()
          && run.journal().isEmpty()
          && arrived.nowMillis >= run.wake()) return Effect.delete(null);
      Draft next = arrived.phase.hasEnded() ? arrived : replayed(context, arrived, command);
      requireUsable(command, run, next);
      // The command may be that of the timer, which is then gone.
      if (isWake || next.wakeMillis != run.wake()) setTimer(context, next.wakeMillis);
      next.requests.forEach(host::request);
      next.history.forEach(context::emit);
      if (next.unreadSignals > 0) host.noteDropped("unread_signal");
      if (next.phase == RunInfo.Phase.STUCK) host.keepVersion();
      Run after = next.run();
      return after.equals(run) ? Effect.reply(null) : Effect.persist(after, null);
    } catch (RunRefusal refusal) {
      return refusal.effect();
    }
  }

  private Draft replayed(EntityContext<?> context, Draft arrived, RunCommand command) {
    RunHost host = (RunHost) context;
    host.earlierFailure()
        .ifPresent(why ->
            arrived.stick(
                new Problem(
                    Problem.ENDLESS, "", "The code has not returned. " + why, type.version())));
    // Each further attempt at such code would take another thread of the host.
    boolean isEndless =
        arrived.problem != null
            && arrived.problem.reason().equals(Problem.ENDLESS)
            && arrived.problem.version() == type.version();
    if (isEndless
        && (host.earlierFailure().isPresent() || !(command instanceof RunCommand.RetryRun)))
      return arrived;
    return Replay.of(
        type,
        context.id(),
        arrived,
        host.site(),
        text ->
            warnings.accept(
                "the run " + type.name() + "/" + context.id() + " is at fault: " + text));
  }

  /** Refuses a signal that has no room to wait, and a result that the code cannot read. */
  private static void requireUsable(RunCommand command, Run before, Draft next) {
    if (command instanceof RunCommand.SignalRun && next.signals.size() > before.signals().size()) {
      boolean isFull = next.signals.size() > 1 && next.bytesOfSignals() > RunValues.MOST_BYTES;
      if (isFull || next.bytes() > MOST_BYTES_WITH_SIGNAL)
        throw new RunRefusal(
            RunRefusal.Reason.TOO_MANY_SIGNALS,
            "The signals that wait in a run have at most "
                + RunValues.MOST_BYTES
                + " bytes, and with its journal "
                + MOST_BYTES_WITH_SIGNAL
                + ": wait until it has received some");
    }
    if (command instanceof RunCommand.ResolveStep resolve
        && next.phase == RunInfo.Phase.STUCK
        && next.problem.path().equals(resolve.path()))
      throw new RunRefusal(RunRefusal.Reason.INVALID_VALUE, next.problem.text());
  }

  /** Sets the timer, or cancels it for the time 0. */
  static void setTimer(EntityContext<? super RunCommand.Wake> context, long millis) {
    if (millis == 0) context.cancel(TIMER);
    else
      context.scheduleAt(
          TIMER,
          Collections.min(List.of(Instant.ofEpochMilli(millis), context.now().plus(LONGEST_TIMER))),
          new RunCommand.Wake());
  }
}
