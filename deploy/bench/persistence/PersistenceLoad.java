import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * Runs a Pekko application on the journal that the system properties name. It takes one order per
 * line, and answers with a number.
 */
@SuppressWarnings({"DefaultPackage", "FutureReturnValueIgnored"})
public final class PersistenceLoad {
  private static final int ENTITIES = 1000;
  private static final int OPEN_COMMANDS = 64;
  private static final int EVENT_BYTES = 256;

  private static final int TAGS = 50;

  /** Has the number of the tag of its events, from 1; or 0 for none. */
  private record Persist(int events, int tag, Runnable then) {}

  private final ActorSystem system = ActorSystem.create("load");
  private final List<ActorRef<Persist>> entities =
      IntStream.range(0, ENTITIES).mapToObj(id -> spawn("e" + id, () -> {})).toList();
  private final Queue<Long> delays = new ConcurrentLinkedQueue<>();
  private boolean isQuerying;

  /** An event has its time, the number of its tag, and random bytes. */
  private static final class Counter extends EventSourcedBehavior<Persist, byte[], Long> {
    private final Runnable onEvent;

    Counter(String id, Runnable onEvent) {
      super(PersistenceId.of("Counter", id));
      this.onEvent = onEvent;
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Persist, byte[], Long> commandHandler() {
      return (count, order) ->
          order.events() == 0
              ? Effect().none().thenRun(order.then()::run).thenStop()
              : Effect()
                  .persist(
                      IntStream.range(0, order.events())
                          .mapToObj(each -> event(order.tag()))
                          .toList())
                  .thenRun(order.then()::run);
    }

    private static byte[] event(int tag) {
      byte[] event = new byte[EVENT_BYTES];
      ThreadLocalRandom.current().nextBytes(event);
      return ByteBuffer.wrap(event).putLong(System.nanoTime()).put((byte) tag).array();
    }

    @Override
    public EventHandler<Long, byte[]> eventHandler() {
      return (count, event) -> {
        onEvent.run();
        return count + 1;
      };
    }

    @Override
    public Set<String> tagsFor(byte[] event) {
      return event[Long.BYTES] == 0 ? Set.of() : Set.of("tag-" + event[Long.BYTES]);
    }
  }

  private PersistenceLoad() {}

  public static void main(String[] queryPlugin) throws InterruptedException {
    // The threads of Pekko would keep the JVM alive, and the benchmark would wait for ever.
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, failure) -> {
          failure.printStackTrace();
          System.exit(1);
        });
    PersistenceLoad load = new PersistenceLoad();
    for (Scanner orders = new Scanner(System.in, StandardCharsets.US_ASCII); orders.hasNext(); ) {
      String verb = orders.next();
      int size = orders.nextInt();
      System.out.println(
          "BENCH "
              + switch (verb) {
                case "persist" -> load.eventsPerSecond(size);
                case "query" -> load.medianDelayMicros(queryPlugin[0], size);
                case "tags" -> load.eventsOfTags(queryPlugin[0], size);
                default -> load.heapOfReplay(size);
              });
    }
    System.exit(0);
  }

  private ActorRef<Persist> spawn(String id, Runnable onEvent) {
    return Adapter.spawnAnonymous(system, new Counter(id, onEvent));
  }

  private ActorRef<Persist> any() {
    return entities.get(ThreadLocalRandom.current().nextInt(ENTITIES));
  }

  private long eventsPerSecond(int seconds) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    AtomicLong events = new AtomicLong();
    CountDownLatch done = new CountDownLatch(OPEN_COMMANDS);
    for (int open = 0; open < OPEN_COMMANDS; open++) persistUntil(end, events, done);
    if (!done.await(seconds + 60L, TimeUnit.SECONDS))
      throw new IllegalStateException("a write has failed");
    return events.get() / seconds;
  }

  private void persistUntil(long end, AtomicLong events, CountDownLatch done) {
    any()
        .tell(
            new Persist(
                1,
                0,
                () -> {
                  if (System.nanoTime() - end >= 0) {
                    done.countDown();
                    return;
                  }
                  events.incrementAndGet();
                  persistUntil(end, events, done);
                }));
  }

  /** Writes 100 events a second, and times each from its command handler to a live query. */
  private long medianDelayMicros(String plugin, int seconds) {
    if (!isQuerying)
      PersistenceQuery.get(system)
          .getReadJournalFor(EventsByTagQuery.class, plugin)
          .eventsByTag("tag-1", Offset.noOffset())
          .runForeach(
              seen ->
                  delays.add(System.nanoTime() - ByteBuffer.wrap((byte[]) seen.event()).getLong()),
              system);
    isQuerying = true;
    delays.clear();
    for (int event = 0; event < 100 * seconds; event++) {
      any().tell(new Persist(1, 1, () -> {}));
      LockSupport.parkNanos(10_000_000);
    }
    for (long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
        delays.size() < 100 * seconds;
        LockSupport.parkNanos(10_000_000))
      if (System.nanoTime() - end > 0) throw new IllegalStateException("the query lacks events");
    List<Long> sorted = new ArrayList<>(delays);
    Collections.sort(sorted);
    return sorted.get(sorted.size() / 2) / 1000;
  }

  /** Writes events with one tag each, and returns how many the queries of all tags have got. */
  private long eventsOfTags(String plugin, int eventsOfEach) {
    EventsByTagQuery queries =
        PersistenceQuery.get(system).getReadJournalFor(EventsByTagQuery.class, plugin);
    List<CompletableFuture<Long>> counts = new ArrayList<>();
    for (int tag = 1; tag <= TAGS; tag++)
      counts.add(
          queries
              .eventsByTag("tag-" + tag, Offset.noOffset())
              .take(eventsOfEach)
              .runFold(0L, (count, event) -> count + 1, system)
              .toCompletableFuture());
    for (int event = 0; event < TAGS * eventsOfEach; event++)
      any().tell(new Persist(1, 1 + event % TAGS, () -> {}));
    return counts.stream().mapToLong(count -> count.orTimeout(5, TimeUnit.MINUTES).join()).sum();
  }

  /** Returns the most live bytes of the heap at ten points of a replay. */
  private long heapOfReplay(int events) {
    String id = "replay" + System.nanoTime();
    ActorRef<Persist> writer = spawn(id, () -> {});
    for (int written = 0; written < events; written += 500) order(writer, 500);
    order(writer, 0);
    AtomicLong replayed = new AtomicLong();
    AtomicLong most = new AtomicLong();
    order(
        spawn(
            id,
            () -> {
              if (replayed.incrementAndGet() % (events / 10) != 0) return;
              System.gc();
              most.accumulateAndGet(
                  Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory(),
                  Math::max);
            }),
        0);
    if (replayed.get() != events) throw new IllegalStateException("replayed: " + replayed);
    return most.get();
  }

  private static void order(ActorRef<Persist> entity, int events) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    entity.tell(new Persist(events, 0, () -> done.complete(null)));
    done.orTimeout(2, TimeUnit.MINUTES).join();
  }
}
