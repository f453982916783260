import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;

/**
 * Entities keep each other busy with messages, asks or timers. This is their plug-in and client.
 */
@SuppressWarnings("DefaultPackage")
public final class Chains implements EntityProvider {
  /** Adds one, and causes the next link of its chain until this time. */
  public record Link(String verb, long untilMillis) {}

  private static final int ENTITIES = 10_000;

  private static final EntityType<Link, Long, Long> TYPE =
      EntityType.of("chain", Link.class, Long.class, Long.class, 0L, Chains::handle);

  private static Effect<Long, Long> handle(EntityContext<Link> context, Long count, Link link) {
    if (context.now().toEpochMilli() < link.untilMillis()) {
      String other = Integer.toString(context.random().nextInt(ENTITIES));
      switch (link.verb()) {
        case "messages" -> context.send(TYPE, other, link);
        case "asks" -> context.ask(TYPE, other, new Link("", 0), link, link);
        default -> context.schedule("next", Duration.ZERO, link);
      }
    }
    return Effect.persist(count + 1, count + 1);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }

  /** Takes the URLs of the nodes. */
  public static void main(String[] urls) throws InterruptedException {
    KeyspaceClient counters = FolkmootClient.builder(urls).build().keyspace("counters");
    CounterLoad.serve(
        (verb, counter, argument) ->
            counters.entity(TYPE, Long.toString(counter)).ask(new Link(verb, argument)));
  }
}
