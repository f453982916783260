import folkmoot.client.FolkmootClient;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.util.List;

/** Counters with an index whose value changes with every command: the plug-in, and its client. */
@SuppressWarnings("DefaultPackage")
public final class IndexedCounters implements EntityProvider {
  private static final EntityType<FolkmootCounters.Add, Long, Long> TYPE =
      EntityType.of(
              "indexed",
              FolkmootCounters.Add.class,
              Long.class,
              Long.class,
              0L,
              (context, count, add) -> Effect.persist(count + 1, count + 1))
          .index("digit", count -> Long.toString(count % 10));

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }

  /** Takes the URLs of the nodes. The verb of an order is the name of a keyspace. */
  public static void main(String[] urls) throws InterruptedException {
    FolkmootClient client = FolkmootClient.builder(urls).build();
    CounterLoad.serve(
        (keyspace, counter, argument) ->
            client
                .keyspace(keyspace)
                .entity(TYPE, Long.toString(counter))
                .ask(new FolkmootCounters.Add(0)));
  }
}
