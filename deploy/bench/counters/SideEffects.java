import com.sun.net.httpserver.HttpServer;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Entities with activities and calls that do nothing: their plug-in, client and participant. */
@SuppressWarnings("DefaultPackage")
public final class SideEffects implements EntityProvider {
  /** Begins a side effect, and another after each result, until this time. */
  public record Repeat(String verb, long untilMillis) {}

  private static final Activity<Long, Long> NOTHING = Activity.of("nothing", Long.class, Long.class);
  private static final Activity<Long, Long> FAILING = Activity.of("failing", Long.class, Long.class);
  private static final Duration DEADLINE = Duration.ofDays(1);

  private static final EntityType<Repeat, Long, Long> TYPE =
      EntityType.of("effects", Repeat.class, Long.class, Long.class, 0L, SideEffects::handle);

  private static Effect<Long, Long> handle(EntityContext<Repeat> context, Long count, Repeat next) {
    boolean goesOn = context.now().toEpochMilli() < next.untilMillis();
    if (next.verb().equals("fail")) context.run(FAILING, count, DEADLINE);
    else if (goesOn && next.verb().equals("run")) context.run(NOTHING, count, DEADLINE, next, next);
    else if (goesOn) context.call("nothing", "/", count, DEADLINE, next, next);
    return Effect.persist(count + 1, count + 1);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(TYPE);
  }

  @Override
  public List<ActivityWorker<?, ?>> activities() {
    return List.of(
        NOTHING.with((attempt, count) -> count),
        FAILING.with(
            (attempt, count) -> {
              throw new IOException("the order " + attempt.entityId() + " cannot be sent");
            }));
  }

  /** Takes the port of the participant, and then the URLs of the nodes. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    HttpServer participant =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])),
            1024);
    participant.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    participant.start();
    String[] urls = Arrays.copyOfRange(arguments, 1, arguments.length);
    KeyspaceClient counters = FolkmootClient.builder(urls).build().keyspace("counters");
    CounterLoad.serve(
        (verb, counter, argument) ->
            counters.entity(TYPE, Long.toString(counter)).ask(new Repeat(verb, argument)));
  }
}
