package folkmoot.client;

import folkmoot.entity.EntityRef;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.WorkflowRef;
import folkmoot.workflow.WorkflowType;
import folkmoot.workflow.run.Run;
import folkmoot.workflow.run.RunCommand;
import folkmoot.workflow.run.RunHandler;
import folkmoot.workflow.run.RunValues;
import folkmoot.workflow.run.RunView;
import folkmoot.workflow.run.Schedule;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Turns the calls about entities into those about workflows. The test kit uses it, too. */
@SuppressWarnings("exports") // Only the node and the test kit use it, and they are no modules.
public final class Runs {
  private Runs() {}

  /** Names the run that an entity is, if no command of that goes into a bundle. */
  public static <I, R> WorkflowRef<I, R> of(
      WorkflowType<I, R> type, String id, EntityRef<RunCommand, Run, Void> entity) {
    return new RunRef<>(type, id, entity, entity::ask);
  }

  /** Returns the entity that a run is. */
  public static EntityRef<RunCommand, Run, Void> entityOf(WorkflowRef<?, ?> run) {
    return ((RunRef<?, ?>) run).entity();
  }

  /** Sends a command to a run or a schedule, whose rejections are errors with their own codes. */
  public static CompletableFuture<Void> ask(Supplier<CompletableFuture<Void>> command) {
    try {
      return reworded(fitting(command), FolkmootException::ofRun);
    } catch (FolkmootException unfit) {
      return CompletableFuture.failedFuture(unfit);
    }
  }

  static <T> CompletableFuture<T> reworded(
      CompletableFuture<T> call, UnaryOperator<FolkmootException> words) {
    return call.exceptionallyCompose(failed -> {
      Throwable cause = failed instanceof CompletionException ? failed.getCause() : failed;
      return CompletableFuture.failedFuture(
          cause instanceof FolkmootException ours ? words.apply(ours) : cause);
    });
  }

  static <T> T fitting(Supplier<T> mapping) {
    try {
      return mapping.get();
    } catch (IllegalArgumentException unfit) {
      throw FolkmootException.refused(
          unfit instanceof RunValues.TooLarge ? "too_large" : "invalid_value",
          unfit.getMessage(),
          unfit);
    }
  }

  public static CompletableFuture<Void> schedule(
      EntityRef<Schedule.Command, Schedule, Void> schedule,
      String cron,
      ZoneId zone,
      WorkflowType<Instant, ?> type) {
    return ask(() -> schedule.ask(new Schedule.SetSchedule(cron, zone.getId(), type.name())));
  }

  public static RunInfo info(WorkflowType<?, ?> type, Versioned<Run> found) {
    return new RunView(type, found.key(), found.value());
  }

  public static VersionedPage<RunInfo> infos(WorkflowType<?, ?> type, VersionedPage<Run> page) {
    return new VersionedPage<>(
        page.items().stream()
            .map(found -> new Versioned<>(found.key(), info(type, found), found.version()))
            .toList(),
        page.cursor());
  }

  /** Returns a run as this code would leave it, if it would be stuck. */
  public static Optional<RunInfo> ifStuck(
      WorkflowType<?, ?> type, Versioned<Run> found, Instant now) {
    return Optional.of(found.value())
        .filter(run -> !run.phase().hasEnded())
        .map(run -> RunHandler.trial(type, found.key(), run, now))
        .filter(run -> run.phase() == RunInfo.Phase.STUCK)
        .map(run -> new RunView(type, found.key(), run));
  }

  /** Changes each item of a publisher. The function must not throw. */
  static <T, U> Flow.Publisher<U> map(Flow.Publisher<T> items, Function<T, U> change) {
    return subscriber ->
        items.subscribe(
            new Flow.Subscriber<T>() {
              @Override
              public void onSubscribe(Flow.Subscription subscription) {
                subscriber.onSubscribe(subscription);
              }

              @Override
              public void onNext(T item) {
                subscriber.onNext(change.apply(item));
              }

              @Override
              public void onError(Throwable failure) {
                subscriber.onError(failure);
              }

              @Override
              public void onComplete() {
                subscriber.onComplete();
              }
            });
  }
}
