import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;

/** These entities of the soak count their commands, and emit each new count as an event. */
@SuppressWarnings("DefaultPackage")
public final class Tickers implements EntityProvider {
  public record Tick() {}

  public record Ticked(long count) {}

  /** Many faults last longer, and then only the position of the consumer keeps an event. */
  private static final Duration KEEP = Duration.ofSeconds(10);

  private static final EntityType<Tick, Long, Long> TYPE =
      EntityType.of("tickers", Tick.class, Long.class, Long.class, 0L, Tickers::handle)
          .events(KEEP);

  private static Effect<Long, Long> handle(EntityContext<Tick> context, Long count, Tick unused) {
    context.emit(new Ticked(count + 1));
    return Effect.persist(count + 1, count + 1);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }
}
