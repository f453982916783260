package folkmoot.deploy.endtoend;

import folkmoot.entity.Activity;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * This plug-in has an activity that only the nodes of one release can finish. A release is known by
 * its {@linkplain Release#nativeLibraries native libraries}. The state lists what has happened.
 */
public final class Errands implements EntityProvider {
  public sealed interface Command {}

  public record Start(String finisher) implements Command {}

  public record Finished() implements Command {}

  public record Failed() implements Command {}

  static final EntityType<Command, String, String> TYPE =
      EntityType.of("errand", Command.class, String.class, String.class, "", Errands::handle);

  private static final Activity<String, String> ERRAND =
      Activity.of("errand", String.class, String.class);

  private static Effect<String, String> handle(
      EntityContext<Command> context, String story, Command command) {
    if (command instanceof Start start) {
      context.run(ERRAND, start.finisher(), Duration.ofDays(1), new Finished(), new Failed());
      return Effect.persist(story + "started", story);
    }
    if (command instanceof Failed) return Effect.persist(story + ", failed", story);
    return Effect.persist(story + ", finished by " + context.answer().as(String.class), story);
  }

  /** On any other release, an attempt lasts until its node interrupts it. */
  private static String attempt(String finisher) throws InterruptedException {
    String release = System.getProperty("java.library.path");
    if (!release.equals(finisher)) new CountDownLatch(1).await();
    return release;
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }

  @Override
  public List<ActivityWorker<?, ?>> activities() {
    return List.of(ERRAND.with((attempt, finisher) -> attempt(finisher)));
  }
}
