package folkmoot.deploy.endtoend;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;

/** This plug-in makes large states, replies, messages and timers. */
public final class LargeEntities implements EntityProvider {
  public sealed interface Command {}

  /** Stores its text four times, returns it, and sends it to an entity that fails. */
  public record Store(String text) implements Command {}

  /** Sends its text to so many entities, which store it. */
  public record Spread(String text, int messages) implements Command {}

  /** Sets all timers that an entity may have. */
  public record Remind(String text) implements Command {}

  /** Fails, and is therefore parked. */
  public record Fail(String text) implements Command {}

  private static final EntityType<Command, String, String> TYPE =
      EntityType.of("large", Command.class, String.class, String.class, "", LargeEntities::handle);

  private static Effect<String, String> handle(
      EntityContext<Command> context, String state, Command command) {
    if (command instanceof Store store) {
      context.send(TYPE, context.id() + "-failing", new Fail(store.text()));
      return Effect.persist(store.text().repeat(4), store.text());
    }
    if (command instanceof Spread spread) {
      for (int message = 0; message < spread.messages(); message++)
        context.send(TYPE, context.id() + "-" + message, new Store(spread.text()));
    } else if (command instanceof Remind remind) {
      for (int timer = 0; timer < 16; timer++)
        context.schedule("timer-" + timer, Duration.ZERO, new Store(remind.text()));
    } else {
      throw new IllegalStateException("this command always fails");
    }
    return Effect.reply("");
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }
}
