package folkmoot.deploy.endtoend;

import folkmoot.entity.Activity;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** This plug-in has an index, an ask and an activity. The state of a ticket is its status. */
public final class Tickets implements EntityProvider {
  public sealed interface Command {}

  public record Mark(String status) implements Command {}

  /** Closes another ticket, and takes over the status that it had. */
  public record Absorb(String other) implements Command {}

  public record Absorbed() implements Command {}

  /** Takes over the status in a file, as soon as that is there. */
  public record Import(String file) implements Command {}

  private static final Activity<String, String> READ =
      Activity.of("read", String.class, String.class);

  static final EntityType<Command, String, String> TYPE =
      EntityType.of("ticket", Command.class, String.class, String.class, "new", Tickets::handle)
          .internal(Absorbed.class)
          .index("status", status -> status);

  private static Effect<String, String> handle(
      EntityContext<Command> context, String status, Command command) {
    if (command instanceof Mark mark) return Effect.persist(mark.status(), status);
    if (command instanceof Absorb absorb) {
      context.ask(TYPE, absorb.other(), new Mark("closed"), new Absorbed(), new Absorbed());
      return Effect.reply(status);
    }
    if (command instanceof Import from) {
      context.run(READ, from.file(), Duration.ofHours(1), new Absorbed(), new Absorbed());
      return Effect.reply(status);
    }
    return Effect.persist(context.answer().as(String.class), status);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }

  @Override
  public List<ActivityWorker<?, ?>> activities() {
    return List.of(READ.with((attempt, file) -> Files.readString(Path.of(file))));
  }
}
