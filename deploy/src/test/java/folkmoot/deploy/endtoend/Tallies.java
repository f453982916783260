package folkmoot.deploy.endtoend;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;

/**
 * This plug-in leaves states, messages, timers and parked commands in recordings, so its names must
 * not change. It uses only what the first release with entities had.
 */
public final class Tallies implements EntityProvider {
  public sealed interface Command {}

  public record Add(long amount) implements Command {}

  public record Send(String to, long amount) implements Command {}

  public record Schedule(long delayMillis, long amount) implements Command {}

  static final EntityType<Command, Long, Long> TYPE =
      EntityType.of("tally", Command.class, Long.class, Long.class, 0L, Tallies::handle);

  private static Effect<Long, Long> handle(
      EntityContext<Command> context, Long sum, Command command) {
    if (command instanceof Add add) {
      if (add.amount() < 0) throw new IllegalArgumentException("The amount is negative.");
      return Effect.persist(sum + add.amount(), sum + add.amount());
    }
    if (command instanceof Send send) context.send(TYPE, send.to(), new Add(send.amount()));
    if (command instanceof Schedule later)
      context.schedule(
          "add-" + later.amount(), Duration.ofMillis(later.delayMillis()), new Add(later.amount()));
    return Effect.reply(sum);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }
}
