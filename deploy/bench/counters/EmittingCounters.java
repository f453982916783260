import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** These counters can emit an event with each command. This is their plug-in and client. */
@SuppressWarnings("DefaultPackage")
public final class EmittingCounters implements EntityProvider {
  public record Add(boolean emits) {}

  public record Added(long count) {}

  private static final int ENTITIES = 10_000;

  static final EntityType<Add, Long, Long> TYPE =
      EntityType.of("emitting", Add.class, Long.class, Long.class, 0L, EmittingCounters::handle)
          .events(Duration.ofDays(1));

  private static Effect<Long, Long> handle(EntityContext<Add> context, Long count, Add add) {
    if (add.emits()) context.emit(new Added(count + 1));
    return Effect.persist(count + 1, count + 1);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }

  /**
   * Takes the URLs of the nodes. The verbs {@code emit}, {@code silent} and {@code read} use the
   * keyspace {@code events}, and {@code pile} emits in {@code counters}.
   */
  public static void main(String[] urls) throws InterruptedException {
    FolkmootClient client = FolkmootClient.builder(urls).build();
    KeyspaceClient events = client.keyspace("events");
    KeyspaceClient counters = client.keyspace("counters");
    AtomicInteger unread = new AtomicInteger();
    CounterLoad.serve(
        (verb, counter, argument) -> {
          if (verb.equals("read"))
            return CompletableFuture.runAsync(() -> read(events, unread.getAndSet(0)));
          return (verb.equals("pile") ? counters : events)
              .entity(TYPE, Long.toString(counter % ENTITIES))
              .ask(new Add(!verb.equals("silent")))
              .thenRun(() -> unread.addAndGet(verb.equals("emit") ? 1 : 0));
        });
  }

  static void read(KeyspaceClient events, int count) {
    Semaphore read = new Semaphore(0);
    try (AutoCloseable _ =
        events.consume(
            TYPE,
            "bench",
            batch -> {
              batch.forEach(event -> event.as(Added.class));
              read.release(batch.size());
            })) {
      if (!read.tryAcquire(count, 5, TimeUnit.MINUTES))
        throw new IllegalStateException("Some events have not come.");
    } catch (Exception failed) {
      throw new IllegalStateException(failed);
    }
  }
}
