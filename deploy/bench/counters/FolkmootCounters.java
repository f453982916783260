import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Counters as entities: the plug-in of the nodes, and their client. */
@SuppressWarnings("DefaultPackage")
public final class FolkmootCounters implements EntityProvider {
  /** Adds one, now or by a timer at this time. */
  public record Add(long atMillis) {}

  static final EntityType<Add, Long, Long> TYPE =
      EntityType.of("counter", Add.class, Long.class, Long.class, 0L, FolkmootCounters::handle);

  private static Effect<Long, Long> handle(EntityContext<Add> context, Long count, Add add) {
    if (add.atMillis() > 0)
      context.schedule(
          "add", Duration.ofMillis(add.atMillis() - context.now().toEpochMilli()), new Add(0));
    return Effect.persist(count + 1, count + 1);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }

  /** Takes the URLs of the nodes. The verb {@code @NAME} adds in the keyspace of that name. */
  public static void main(String[] urls) throws InterruptedException {
    FolkmootClient client = FolkmootClient.builder(urls).build();
    KeyspaceClient keys = client.keyspace("default");
    Map<String, KeyspaceClient> byVerb = new ConcurrentHashMap<>();
    Function<String, KeyspaceClient> open =
        verb -> client.keyspace(verb.startsWith("@") ? verb.substring(1) : "counters");
    CounterLoad.serve(
        (verb, counter, argument) ->
            verb.equals("put")
                ? keys.put("k" + counter, counter)
                : byVerb
                    .computeIfAbsent(verb, open)
                    .entity(TYPE, Long.toString(counter))
                    .ask(new Add(argument)));
  }
}
