package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.heap.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tiny commands make entities hold much. That stays within a share, and all work gets done. */
@Tag("slow")
@Tag("long")
class EntityHeapTest {
  private static final int ENTITIES = 24;
  private static final int LIMIT = 32 << 10;
  private static final String TEXT = "x".repeat(10_000);
  private static final List<Share> SHARES =
      List.of(Share.ENTITY_TURNS, Share.ENTITY_MESSAGES, Share.ENTITY_CALLS);

  record Act(String what) {}

  private static final EntityType<Act, String, String> TYPE =
      EntityType.of("large", Act.class, String.class, String.class, "", EntityHeapTest::handle);

  private static Effect<String, String> handle(EntityContext<Act> context, String state, Act act) {
    switch (act.what()) {
      case "grow" -> {
        return Effect.persist(state + TEXT, "");
      }
      case "send" -> {
        for (int each = 0; each < 4; each++)
          context.send(TYPE, context.id() + "-" + each, new Act(TEXT));
      }
      case "remind" -> context.schedule("timer", Duration.ofSeconds(1), new Act(TEXT));
      case "up", "down" -> context.call(act.what(), "/", TEXT, new Act("done"), new Act("failed"));
      case "many" -> {
        for (int each = 0; each < 20; each++)
          context.call("down", "/", 1, Duration.ofSeconds(5), new Act("done"), new Act("failed"));
      }
      default -> {}
    }
    return Effect.reply("");
  }

  /** The bound is the limit, and the items that always go on. */
  @ParameterizedTest(name = "{0}, in bundles: {1}")
  @CsvSource({
    "grow, false, ENTITY_TURNS, 100000",
    "grow, true, ENTITY_TURNS, 800000",
    "send, false, ENTITY_MESSAGES, 550000",
    "remind, false, ENTITY_MESSAGES, 80000",
    "up, false, ENTITY_CALLS, 80000"
  })
  void aLoadStaysWithinItsShare(String what, boolean isBundled, Share share, long bound) {
    assertThat(peak(what, isBundled, share, Integer.MAX_VALUE))
        .as("without a limit")
        .isGreaterThan(bound);
    assertThat(peak(what, isBundled, share, LIMIT)).isLessThan(bound);
  }

  private static long peak(String what, boolean isBundled, Share share, long limit) {
    try (Node node = new Node(share)) {
      node.heap.account(share).limitTo(limit);
      node.askAll(what, isBundled);
      if (what.equals("grow")) node.askAll(what, isBundled);
      node.finish();
      return node.peakBytes;
    }
  }

  @Test
  void allKindsOfWorkGoOnWhileOthersFillTheHeap() {
    try (Node node = new Node(Share.WORK)) {
      node.heap.account(Share.LINKS).add(HeapShares.SMALLEST.heapBytes());
      for (String what : List.of("grow", "send", "remind", "up")) node.askAll(what, false);
      node.finish();
    }
  }

  @Test
  void aParticipantThatIsDownStopsNoOtherAndADroppedKeyspaceGivesItsRoomBack() {
    try (Node node = new Node(Share.ENTITY_CALLS)) {
      node.heap.account(Share.ENTITY_CALLS).limitTo(LIMIT);
      node.askAll("down", false);
      node.askAll("up", false);
      node.runUntil(() -> node.successfulCalls >= ENTITIES);
      // The calls that wait keep no body.
      node.runUntil(() -> node.heap.account(Share.ENTITY_CALLS).used() < TEXT.length());
      assertThat(node.holdsNothing()).isFalse();

      Duration patience = Duration.ofSeconds(1);
      node.nodes.cluster.askCatalog(
          node.nodes.cluster.members().get(0),
          replyTo -> new CatalogRequest.Drop(EntityNodes.KEYSPACE, patience, replyTo),
          patience,
          reply -> {});

      node.runUntil(node::holdsNothing);
    }
  }

  @Test
  void callsThatFindNoRoomStayOnDiskAndStillGetTheirAnswers() {
    try (Node node = new Node(Share.ENTITY_CALLS)) {
      node.heap.account(Share.ENTITY_CALLS).limitTo(LIMIT);
      for (int round = 0; round < 3; round++) node.askAll("many", false);
      node.askAll("up", false);
      node.runUntil(() -> node.successfulCalls >= ENTITIES);
      assertThat(node.heap.account(Share.ENTITY_CALLS).used()).isLessThan(3L * ENTITIES * 20 * 100);
      node.finish();
    }
  }

  /** One node with four partitions, which notes the greatest use of a share. */
  private static final class Node implements AutoCloseable {
    final Machines.World world = Machines.World.of(1, Optional.empty());
    final EntityNodes nodes;
    final EntityCalls calls;
    final Heap heap;
    final Share watched;
    long peakBytes;
    int successfulCalls;

    Node(Share watched) {
      this.watched = watched;
      SortedMap<String, BiFunction<String, String, CallResult>> participants = new TreeMap<>();
      participants.put(
          "up",
          (path, body) -> {
            successfulCalls++;
            return new CallResult.Succeeded();
          });
      participants.put(
          "down",
          (path, body) -> new CallResult.Waits("down", "it is down", Duration.ofSeconds(5)));
      nodes =
          new EntityNodes(
              world,
              new Machines.Settings(1, 0, 0, SimulatedConnections.Kind.PROMPT),
              new EntityNodes.Parts(
                  "raft",
                  4,
                  List.of(EntityCode.checked(TYPE)),
                  participants,
                  100_000,
                  EntityRules.STANDARD,
                  false));
      calls = new EntityCalls(nodes);
      nodes.startAll();
      heap = nodes.cluster.running(nodes.cluster.members().get(0)).environment.heap();
    }

    void askAll(String what, boolean isBundled) {
      byte[] body = ("{\"what\":\"" + what + "\"}").getBytes(UTF_8);
      List<EntityCalls.Result> results = new ArrayList<>();
      List<EntityCalls.Bundled> all = new ArrayList<>();
      for (int id = 0; id < ENTITIES; id++)
        all.add(
            new EntityCalls.Bundled(
                new EntityId(TYPE.name(), "e" + id), "Act", body, results::add));
      if (isBundled) calls.askTogether(all, event -> {});
      else all.forEach(one -> calls.ask(one.entity(), "Act", body, Optional.empty(), one.then()));
      runUntil(() -> results.size() == ENTITIES);
      assertThat(results)
          .allMatch(result ->
              result.last().clientReply().orElse(null) instanceof ClientReply.EntityAnswer answer
                  && answer.status() == 200);
    }

    void runUntil(BooleanSupplier condition) {
      run(Duration.ofSeconds(20), condition);
      assertThat(condition.getAsBoolean()).isTrue();
    }

    private void run(Duration span, BooleanSupplier isDone) {
      world
          .time()
          .runUntil(
              world.time().nowNanos() + span.toNanos(),
              () -> {
                peakBytes = Math.max(peakBytes, heap.account(watched).used());
                return !isDone.getAsBoolean();
              });
    }

    boolean holdsNothing() {
      return SHARES.stream().allMatch(share -> heap.account(share).used() == 0);
    }

    void finish() {
      nodes.drainAndJudge(span -> run(span, () -> false));
      assertThat(world.findings().violations()).isEmpty();
      runUntil(this::holdsNothing);
    }

    @Override
    public void close() {
      nodes.cluster.close();
    }
  }
}
