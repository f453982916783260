package folkmoot.deploy.endtoend;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.util.List;

/** This plug-in has an index and an ask. The state of a ticket is its status. */
public final class Tickets implements EntityProvider {
  public sealed interface Command {}

  public record Mark(String status) implements Command {}

  /** Closes another ticket, and takes over the status that it had. */
  public record Absorb(String other) implements Command {}

  public record Absorbed() implements Command {}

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
    return Effect.persist(context.answer().as(String.class), status);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }
}
