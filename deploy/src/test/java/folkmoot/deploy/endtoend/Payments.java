package folkmoot.deploy.endtoend;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.util.List;

/**
 * This plug-in leaves an open call in recordings, so its names must not change. The state is the
 * answer of the {@link EchoingParticipant}, unless the command was {@link Donate}.
 */
public final class Payments implements EntityProvider {
  public sealed interface Command {}

  public record Pay(long cents) implements Command {}

  public record Paid() implements Command {}

  /** The first release with entities gives a handler no answer of its call. */
  public record Donate(long cents) implements Command {}

  public record Donated() implements Command {}

  public record Failed() implements Command {}

  static final EntityType<Command, String, String> TYPE =
      EntityType.of("payment", Command.class, String.class, String.class, "", Payments::handle);

  private static Effect<String, String> handle(
      EntityContext<Command> context, String state, Command command) {
    if (command instanceof Paid) return Effect.persist(context.answer().as(String.class), state);
    if (command instanceof Donated) return Effect.persist("donated", state);
    if (command instanceof Failed) return Effect.persist("failed", state);
    Command onSuccess = command instanceof Pay ? new Paid() : new Donated();
    context.call("echo", "/pay", command, onSuccess, new Failed());
    return Effect.persist("open", state);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }
}
