import folkmoot.client.FolkmootClient;
import folkmoot.client.SortKey;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Entities with a rank, in a sorted index or in a plain one: the plug-in, and its client. */
@SuppressWarnings("DefaultPackage")
public final class RankedEntities implements EntityProvider {
  /** Sets the rank. A negative one deletes the entity. */
  public record Rank(long value) {}

  private static final EntityType<Rank, Long, Long> SORTED =
      type("sorted").sortedIndex("rank", rank -> SortKey.of(rank));
  private static final EntityType<Rank, Long, Long> PLAIN =
      type("plain").index("rank", rank -> Long.toString(rank));

  private static EntityType<Rank, Long, Long> type(String name) {
    return EntityType.of(
        name,
        Rank.class,
        Long.class,
        Long.class,
        -1L,
        (context, before, rank) ->
            rank.value() < 0 ? Effect.delete(before) : Effect.persist(rank.value(), before));
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(SORTED, PLAIN);
  }

  /**
   * Takes the URLs of the nodes. The verbs {@code sorted} and {@code plain} set random ranks.
   * {@code delete} acts on the keyspace {@code large}, from the rank in the argument on. Any other
   * verb is the name of a keyspace to fill.
   */
  public static void main(String[] urls) throws InterruptedException {
    FolkmootClient client = FolkmootClient.builder(urls).build();
    CounterLoad.serve(
        (verb, number, first) -> {
          long rank =
              switch (verb) {
                case "sorted", "plain" -> ThreadLocalRandom.current().nextLong(1_000_000);
                case "delete" -> -1;
                default -> number;
              };
          return client
              .keyspace(verb.equals("delete") ? "large" : verb)
              .entity(verb.equals("plain") ? PLAIN : SORTED, Long.toString(first + number))
              .ask(new Rank(rank));
        });
  }
}
