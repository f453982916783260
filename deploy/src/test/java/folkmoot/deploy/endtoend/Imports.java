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

/** This plug-in has an activity. An entity takes the text of a file, as soon as that is there. */
public final class Imports implements EntityProvider {
  public sealed interface Command {}

  public record Import(String file) implements Command {}

  public record Imported() implements Command {}

  private static final Activity<String, String> READ =
      Activity.of("read", String.class, String.class);

  static final EntityType<Command, String, String> TYPE =
      EntityType.of("import", Command.class, String.class, String.class, "", Imports::handle);

  private static Effect<String, String> handle(
      EntityContext<Command> context, String text, Command command) {
    if (!(command instanceof Import from))
      return Effect.persist(context.answer().as(String.class), text);
    context.run(READ, from.file(), Duration.ofHours(1), new Imported(), new Imported());
    return Effect.reply(text);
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
