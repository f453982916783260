package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.entity.Workers;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.StoredEntity;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages and timers of many entities share log entries, and do not stop each other. */
@Tag("slow")
@Tag("long")
class SharedCommitsTest {
  private static final int TARGETS = 60;

  /**
   * The entity "source" passes it on to all targets, and each of these stores so many bytes.
   *
   * @param messages so many messages each target sends
   */
  record Act(String by, int bytes, int messages) {}

  private final EntityType<Act, String, String> type =
      EntityType.of("shared", Act.class, String.class, String.class, "", this::handle);
  private final Machines.World world = Machines.World.of(1, Optional.empty());
  private final List<Workers.Job> withheld = new ArrayList<>();
  private final Map<String, Integer> runs = new HashMap<>();
  private BooleanSupplier withholds = () -> false;
  private EntityNodes nodes;
  private EntityCalls calls;

  private Effect<String, String> handle(EntityContext<Act> context, String state, Act act) {
    // The judge runs each handler a second time.
    runs.merge(context.id(), 1, Integer::sum);
    if (context.id().startsWith("source")) {
      for (int target = 0; target < TARGETS; target++)
        context.send(type, context.id().replace("source", "target") + target, act);
      return Effect.reply("");
    }
    if (act.by().equals("timer")) {
      Instant due = context.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(2);
      context.scheduleAt("later", due, new Act("message", act.bytes(), act.messages()));
      return Effect.reply("");
    }
    for (int each = 0; each < act.messages(); each++)
      context.send(type, "sink" + each, new Act("message", 0, 0));
    return Effect.persist(state + "x".repeat(act.bytes()), "");
  }

  private void start(String strategy) {
    nodes =
        new EntityNodes(
            world,
            new Machines.Settings(
                strategy.equals("pbft") ? 4 : 3, 0, 0, SimulatedConnections.Kind.PROMPT),
            new EntityNodes.Parts(
                strategy,
                1,
                List.of(new EntityCode<>(type)),
                new TreeMap<>(),
                100_000,
                EntityRules.STANDARD,
                false));
    nodes.installWorkers(job -> {
      if (withholds.getAsBoolean()) withheld.add(job);
      else Workers.INLINE.submit(job);
    });
    calls = new EntityCalls(nodes);
    nodes.startAll();
  }

  @AfterEach
  void judge() {
    try {
      nodes.drainAndJudge(this::run);
      assertThat(world.findings().violations()).isEmpty();
    } finally {
      nodes.cluster.close();
    }
  }

  @ParameterizedTest(name = "{0}, {1}")
  @CsvSource({"raft, message", "raft, timer", "pbft, message", "pbft, timer"})
  void manyEntitiesShareFewEntries(String strategy, String by) {
    start(strategy);
    send("source", new Act(by, 1, 0));
    runUntil(() -> changed(1) == TARGETS);
    assertThat(entries()).isLessThan(TARGETS / 10);
  }

  /** PBFT refuses a transaction beyond the limits. The second round reads the large records. */
  @ParameterizedTest(name = "{0}, {1} bytes, {2} messages")
  @CsvSource({"pbft, 5000, 0", "pbft, 1, 5", "raft, 5000, 0"})
  void turnsThatDoNotFitTogetherShareSeveralEntries(String strategy, int bytes, int messages) {
    start(strategy);
    for (int round = 1; round <= 2; round++) {
      int length = round * bytes;
      send("source", new Act("message", bytes, messages));
      runUntil(() -> changed(length) == TARGETS);
      assertThat(entries()).isBetween(2L, TARGETS / 5L);
    }
  }

  @Test
  void aSlowHandlerHoldsBackNoOtherEntity() {
    start("raft");
    withholds = () -> runs.size() == TARGETS / 2 && withheld.isEmpty();
    send("source", new Act("message", 1, 0));
    runUntil(() -> changed(1) == TARGETS - 1);
    assertThat(withheld).hasSize(1);
    withheld.forEach(Workers.INLINE::submit);
  }

  @Test
  void aFloodTakesFewPlacesAtTheWorkers() {
    start("raft");
    withholds = () -> runs.size() == 3 * (1 + TARGETS);
    for (String source : List.of("sourceA", "sourceB", "sourceC"))
      send(source, new Act("timer", 1, 0));
    run(Duration.ofSeconds(4));
    assertThat(withheld).hasSize(64);
    withholds = () -> false;
    withheld.forEach(Workers.INLINE::submit);
  }

  @Test
  void afterAConflictOnlyItsOwnEntityRunsAgain() {
    start("raft");
    send("source", new Act("message", 1, 0));
    runUntil(() -> changed(1) == TARGETS);
    runs.clear();
    withholds = () -> !runs.isEmpty();
    send("source", new Act("message", 1, 0));
    runUntil(() -> withheld.size() == TARGETS);

    ScanRange.Item record = targets().get(TARGETS / 2);
    Transaction rewrite =
        new Transaction(
            List.of(), List.of(new Step.Put(record.key(), record.value())), List.of(), 0);
    nodes
        .cluster
        .running(nodes.cluster.members().get(0))
        .actors
        .client
        .submit(
            nodes.groupOf(new EntityId(type.name(), "source")),
            ServiceClient.write(rewrite),
            RequestOptions.of(Duration.ofSeconds(1)),
            answer -> {});
    runUntil(() -> targets().get(TARGETS / 2).version() > record.version());
    withholds = () -> false;
    withheld.forEach(Workers.INLINE::submit);

    runUntil(() -> changed(2) == TARGETS);
    String id = record.key().substring(EntityKeys.records(type.name()).length());
    assertThat(runs.remove(id)).isEqualTo(4);
    assertThat(runs.values()).containsOnly(2);
  }

  private void send(String id, Act act) {
    byte[] body = EntityJson.MAPPER.valueToTree(act).toString().getBytes(UTF_8);
    calls.ask(new EntityId(type.name(), id), "Act", body, Optional.empty(), result -> {});
  }

  private List<ScanRange.Item> targets() {
    return nodes.storedInAll(EntityKeys.records(type.name()) + "target");
  }

  /** Counts the targets whose state has this length, beside its quotes. */
  private long changed(int length) {
    return targets().stream()
        .filter(item -> StoredEntity.decode(item.value()).state().length == length + 2)
        .count();
  }

  private long entries() {
    return targets().stream().map(ScanRange.Item::version).distinct().count();
  }

  private void runUntil(BooleanSupplier condition) {
    for (int step = 0; step < 200 && !condition.getAsBoolean(); step++) run(Duration.ofMillis(100));
    assertThat(condition.getAsBoolean()).isTrue();
  }

  private void run(Duration span) {
    world.time().runUntil(world.time().nowNanos() + span.toNanos(), world.findings()::none);
  }
}
