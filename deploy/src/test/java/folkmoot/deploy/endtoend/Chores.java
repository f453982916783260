package folkmoot.deploy.endtoend;

import folkmoot.entity.Activity;
import folkmoot.entity.ActivityRejected;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * This plug-in leaves activities and asks with a deadline in recordings, so its names must not
 * change. It uses only what the first release with activities had. The state is the last answer.
 */
public final class Chores implements EntityProvider {
  public sealed interface Command {}

  /** Runs an activity, which never ends for the task {@code endless}. */
  public record Run(String task) implements Command {}

  /** Runs an activity that is rejected, and is parked because nobody awaits its result. */
  public record Abandon() implements Command {}

  /** Asks another entity, which parks the command, so that the ask stays open. */
  public record Ask(String other) implements Command {}

  public record Fail() implements Command {}

  public record Answered() implements Command {}

  /** A recording is read years later. */
  private static final Duration DEADLINE = Duration.ofDays(90 * 365);

  private static final Activity<String, String> CHORE =
      Activity.of("chore", String.class, String.class);

  static final ActivityWorker<String, String> WORKER = CHORE.with((attempt, task) -> work(task));

  static final EntityType<Command, String, String> TYPE =
      EntityType.of("chore", Command.class, String.class, String.class, "", Chores::handle);

  private static Effect<String, String> handle(
      EntityContext<Command> context, String state, Command command) {
    if (command instanceof Fail) throw new IllegalStateException("This command always fails.");
    if (command instanceof Answered)
      return Effect.persist(context.answer().as(String.class), state);
    if (command instanceof Run run)
      context.run(CHORE, run.task(), DEADLINE, new Answered(), new Answered());
    if (command instanceof Abandon) context.run(CHORE, "rejected", DEADLINE);
    if (command instanceof Ask ask)
      context.ask(TYPE, ask.other(), new Fail(), DEADLINE, new Answered(), new Answered());
    return Effect.persist("waiting", state);
  }

  private static String work(String task) throws InterruptedException {
    if (task.equals("rejected")) throw new ActivityRejected("unwanted", "Nobody wants it.");
    if (task.equals("endless")) new CountDownLatch(1).await();
    return task + " is done";
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }

  @Override
  public List<ActivityWorker<?, ?>> activities() {
    return List.of(WORKER);
  }
}
