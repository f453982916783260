package folkmoot.deploy.endtoend;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;

/**
 * This plug-in counts its commands, and emits each new count as an event. The fourth node has
 * version 2 of the type, so it is the host unless version 1 is pinned.
 */
public final class Diaries implements EntityProvider {
  public record Write() {}

  public record Written(long count) {}

  static final EntityType<Write, Long, Long> TYPE =
      EntityType.of("diary", Write.class, Long.class, Long.class, 0L, Diaries::handle)
          .events(Duration.ofDays(1));

  private static Effect<Long, Long> handle(EntityContext<Write> context, Long count, Write unused) {
    context.emit(new Written(count + 1));
    return Effect.persist(count + 1, count + 1);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of("node-4".equals(System.getenv("NODE_ID")) ? TYPE.version(2) : TYPE);
  }
}
