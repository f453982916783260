package folkmoot.node.quorum;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.monitor.ConflictReport;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.FrequentItems;
import folkmoot.protocol.quorum.ConflictAdvice;
import folkmoot.protocol.quorum.ConflictAdvice.Counts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Tells how often writes of the keyspaces at this node conflict, and on which keys. */
final class ConflictMonitor {
  private static final Duration STEP = Duration.ofSeconds(10);
  private static final int STEPS_PER_MINUTE = 6;
  private static final int MINUTES = 5;

  /** Most keys that are counted; the rarest of more are forgotten. */
  private static final int MOST_KEYS = 1000;

  private static final int KEYS_PER_STEP = 64;

  sealed interface Command {}

  /**
   * A write was seen for the first time.
   *
   * @param operation {@code put} or {@code delete} of a client of this node, or {@code merge} of
   *     what another copy has told
   */
  record Seen(
      String keyspace, String operation, String key, boolean isConflict, boolean isWithoutContext)
      implements Command {}

  /** Answer with all that is known of a keyspace. */
  record Ask(String keyspace, ClientRequest request, ClientReply.Served served)
      implements Command {}

  /** The monitor of the node asks for the conflicts of the last minute. */
  record Report(ActorRef<EngineReport> replyTo) implements Command {}

  /** The keyspace was dropped. A new one of the same name begins without conflicts. */
  record Forget(String keyspace) implements Command {}

  private record Step() implements Command {}

  /** The writes of a keyspace. */
  private static final class Keyspace {
    private final Deque<Counts> steps = new ArrayDeque<>();
    private final SortedMap<String, Counts> operations = new TreeMap<>();
    private final FrequentItems<String> keys = new FrequentItems<>(MOST_KEYS);
    private final Deque<FrequentItems<String>> keysByStep =
        new ArrayDeque<>(List.of(new FrequentItems<>(KEYS_PER_STEP)));
    private Counts now = Counts.NONE;
    private Counts all = Counts.NONE;

    void count(Seen seen) {
      Counts one = new Counts(1, seen.isConflict() ? 1 : 0, seen.isWithoutContext() ? 1 : 0);
      now = now.plus(one);
      all = all.plus(one);
      operations.merge(seen.operation(), one, Counts::plus);
      if (!seen.isConflict()) return;
      keys.add(seen.key());
      keysByStep.getFirst().add(seen.key());
    }

    void step() {
      steps.addFirst(now);
      now = Counts.NONE;
      if (steps.size() > MINUTES * STEPS_PER_MINUTE) steps.removeLast();
      keysByStep.addFirst(new FrequentItems<>(KEYS_PER_STEP));
      if (keysByStep.size() > 1 + STEPS_PER_MINUTE) keysByStep.removeLast();
    }

    Counts ofMinutes(int minutes) {
      Counts sum = now;
      int left = minutes * STEPS_PER_MINUTE;
      for (Counts step : steps) if (left-- > 0) sum = sum.plus(step);
      return sum;
    }
  }

  private final SortedMap<String, Keyspace> keyspaces = new TreeMap<>();

  private ConflictMonitor() {}

  static Behavior<Command> create() {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(new Step(), STEP);
      ConflictMonitor monitor = new ConflictMonitor();
      return Behaviors.receiveMessage(command ->
          switch (command) {
            case Seen seen -> {
              monitor.of(seen.keyspace()).count(seen);
              yield Behaviors.same();
            }
            case Step _ -> {
              monitor.keyspaces.values().forEach(Keyspace::step);
              yield Behaviors.same();
            }
            case Ask ask -> monitor.onAsk(ask);
            case Report report -> monitor.onReport(report);
            case Forget forget -> monitor.onForget(forget);
          });
    });
  }

  private Keyspace of(String name) {
    return keyspaces.computeIfAbsent(name, first -> new Keyspace());
  }

  private Behavior<Command> onForget(Forget forget) {
    keyspaces.remove(forget.keyspace());
    return Behaviors.same();
  }

  private Behavior<Command> onReport(Report report) {
    keyspaces.forEach((name, keyspace) -> {
      Counts lately = keyspace.ofMinutes(1);
      if (lately.writes() == 0) return;
      List<ConflictReport.Key> worst = ConflictReport.worst(keyspace.keysByStep);
      report
          .replyTo()
          .tell(
              new ConflictReport(
                  name,
                  ConflictReport.CONCURRENT,
                  lately.writes(),
                  lately.conflicts(),
                  worst,
                  advice(lately, worst)));
    });
    return Behaviors.same();
  }

  private Behavior<Command> onAsk(Ask ask) {
    Keyspace keyspace = of(ask.keyspace());
    Counts lately = keyspace.ofMinutes(MINUTES);
    List<JsonWriter> worst = new ArrayList<>();
    List<ConflictReport.Key> worstKeys = ConflictReport.worst(List.of(keyspace.keys));
    for (ConflictReport.Key each : worstKeys)
      worst.add(new JsonWriter(60).field("key", each.key()).field("conflicts", each.conflicts()));
    List<JsonWriter> operations = new ArrayList<>();
    keyspace.operations.forEach((operation, counts) ->
        operations.add(
            new JsonWriter(90)
                .field("operation", operation)
                .field("writes", counts.writes())
                .field("conflicts", counts.conflicts())
                .field("rate", counts.rate())));
    JsonWriter body =
        new JsonWriter(700)
            .field("keyspace", ask.keyspace())
            .field("writes", keyspace.all.writes())
            .field("conflicts", keyspace.all.conflicts())
            .field("rateOneMinute", keyspace.ofMinutes(1).rate())
            .field("rateFiveMinutes", lately.rate())
            .field("warningAt", ConflictAdvice.WARNING)
            .field("alertAt", ConflictAdvice.ALERT)
            .field("state", ConflictAdvice.state(lately))
            .objects("operations", operations)
            .objects("worstKeys", worst)
            .field("advice", advice(keyspace.all, worstKeys));
    ask.request()
        .replyTo()
        .tell(
            new ClientReply.EngineAnswer(
                ask.request().requestId(), 200, new TreeMap<>(), body.toBytes(), ask.served()));
    return Behaviors.same();
  }

  private static String advice(Counts counts, List<ConflictReport.Key> worst) {
    return ConflictAdvice.of(
        counts, worst.stream().mapToLong(ConflictReport.Key::conflicts).sum(), worst.size());
  }
}
