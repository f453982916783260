package folkmoot.deploy.endtoend;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.util.List;

/**
 * This plug-in leaves an open call in recordings, so its names must not change. It uses only what
 * the first release with entities had. The state is the answer of the {@link EchoingParticipant}.
 */
public final class Payments implements EntityProvider {
  public sealed interface Command {}

  public record Pay(long cents) implements Command {}

  public record Paid() implements Command {}

  public record Failed() implements Command {}

  static final EntityType<Command, String, String> TYPE =
      EntityType.of("payment", Command.class, String.class, String.class, "", Payments::handle);

  private static Effect<String, String> handle(
      EntityContext<Command> context, String state, Command command) {
    if (command instanceof Paid) return Effect.persist(context.answer().as(String.class), state);
    if (command instanceof Failed) return Effect.persist("failed", state);
    context.call("echo", "/pay", command, new Paid(), new Failed());
    return Effect.persist("open", state);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }
}
