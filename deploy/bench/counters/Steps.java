import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityProvider;
import folkmoot.entity.EntityType;
import folkmoot.workflow.WorkflowContext;
import folkmoot.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;

/** Has workflows and an entity whose steps add one: the plug-in of the nodes, and their client. */
@SuppressWarnings("DefaultPackage")
public final class Steps implements EntityProvider {
  /** Asks for so many steps. */
  public record Take(long steps) {}

  private static final int STEPS = 10;
  private static final Duration DAY = Duration.ofDays(1);
  private static final Activity<Long, Long> ADD = Activity.of("add", Long.class, Long.class);

  private static final WorkflowType<Long, Long> TEN =
      WorkflowType.of("ten", Long.class, Long.class, (flow, first) -> add(flow, first, STEPS));

  /** Its input is the number of steps in a round. */
  private static final WorkflowType<Integer, Long> ROUNDS =
      WorkflowType.of("rounds", Integer.class, Long.class, Steps::loop).signals(Take.class);

  private static final WorkflowType<Long, Long> SLEEPER =
      WorkflowType.of("sleeper", Long.class, Long.class, Steps::sleep);

  private static final EntityType<Take, Long, Long> BY_HAND =
      EntityType.of("by-hand", Take.class, Long.class, Long.class, 0L, Steps::handle);

  private static long add(WorkflowContext flow, long first, int steps) {
    long sum = first;
    for (int step = 0; step < steps; step++) sum = flow.run(ADD, sum);
    return sum;
  }

  /** Counts from minus the number of steps up to 0, and then waits for the next signal. */
  private static long loop(WorkflowContext flow, int steps) {
    return flow.loop(
        "rounds",
        Long.class,
        0L,
        _ -> true,
        sum -> add(flow, sum < 0 ? sum : -flow.receive(Take.class).steps(), steps));
  }

  private static long sleep(WorkflowContext flow, long input) {
    flow.sleep("a day", DAY);
    return input;
  }

  private static Effect<Long, Long> handle(EntityContext<Take> context, Long count, Take take) {
    Take rest = new Take(take.steps() - 1);
    if (take.steps() > 0) context.run(ADD, count, DAY, rest, rest);
    return Effect.persist(count + 1, count + 1);
  }

  @Override
  public List<EntityType<?, ?, ?>> types() {
    return List.of(BY_HAND);
  }

  @Override
  public List<WorkflowType<?, ?>> workflows() {
    return List.of(TEN, ROUNDS, SLEEPER);
  }

  @Override
  public List<ActivityWorker<?, ?>> activities() {
    return List.of(ADD.with((_, sum) -> sum + 1));
  }

  /**
   * Takes the URLs of the nodes. Other verbs than {@code entity} and {@code sleep} name a set of
   * loops, whose rounds have ten steps if the verb is {@code tens}, and else one.
   */
  public static void main(String[] urls) throws InterruptedException {
    KeyspaceClient keyspace = FolkmootClient.builder(urls).build().keyspace("counters");
    CounterLoad.serve((verb, number, steps) ->
        switch (verb) {
          case "entity" -> keyspace.entity(BY_HAND, "e" + number).ask(new Take(steps));
          case "sleep" -> keyspace.workflow(SLEEPER, "s" + number).start(number);
          default -> {
            var run = keyspace.workflow(ROUNDS, verb + "-" + number);
            yield run.start(verb.equals("tens") ? STEPS : 1)
                .thenCompose(_ -> run.signal(new Take(steps)));
          }
        });
  }
}
