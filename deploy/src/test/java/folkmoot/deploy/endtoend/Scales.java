package folkmoot.deploy.endtoend;

import folkmoot.client.SortKey;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** This plug-in passes a double to an activity. It has a sorted index. */
public final class Scales implements EntityProvider {
  public sealed interface Command {}

  public record Weigh(double grams, Set<String> tags) implements Command {}

  public record Printed() implements Command {}

  /** Has the number of weighings, and the idempotency keys that their activities have got. */
  public record Slip(int count, String keys) {}

  static final EntityType<Command, Slip, Integer> TYPE =
      EntityType.of(
              "scale", Command.class, Slip.class, Integer.class, new Slip(0, ""), Scales::handle)
          .keysFromCommands()
          .sortedIndex("by-count", slip -> SortKey.of(slip.count()));

  private static final Activity<Double, String> PRINT =
      Activity.of("print", Double.class, String.class);

  private static Effect<Slip, Integer> handle(
      EntityContext<Command> context, Slip slip, Command command) {
    if (command instanceof Weigh weigh) {
      context.run(PRINT, weigh.grams(), Duration.ofDays(1), new Printed(), new Printed());
      return Effect.persist(new Slip(slip.count() + 1, slip.keys()), slip.count() + 1);
    }
    String key = context.answer().as(String.class);
    return Effect.persist(new Slip(slip.count(), slip.keys() + key), slip.count());
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }

  @Override
  public List<ActivityWorker<?, ?>> activities() {
    return List.of(PRINT.with((attempt, grams) -> attempt.idempotencyKey()));
  }
}
