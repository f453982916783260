package folkmoot.embedded;

import static folkmoot.embedded.BundleRequests.post;
import static folkmoot.embedded.BundleRequests.text;
import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootClient;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends bundles of commands to entities on a real node, with its threads. */
@Tag("slow")
@Tag("long")
class JointTurnsTest {
  record Act(String what) {}

  record Tally(long count, String padding) {}

  private static final String ROUTE = "joint/bundles/commands";
  private static final Map<String, Semaphore> GATES = new ConcurrentHashMap<>();
  private static final Map<String, Integer> SLOW_RUNS = new ConcurrentHashMap<>();
  private static final Map<String, Thread> WORKERS = new ConcurrentHashMap<>();
  private static final EntityType<Act, Tally, Long> TALLY =
      EntityType.of(
          "tally", Act.class, Tally.class, Long.class, new Tally(0, ""), JointTurnsTest::handle);

  private static EmbeddedNode node;
  private static HeldTicks ticks;
  private static FolkmootClient remote;

  private static Effect<Tally, Long> handle(EntityContext<Act> context, Tally state, Act act) {
    WORKERS.put(context.id(), Thread.currentThread());
    String padding = state.padding();
    switch (act.what()) {
      case "reject" -> {
        return Effect.reject("on_purpose", "It is rejected");
      }
      case "throw" -> throw new IllegalStateException("on purpose");
      case "grow" -> padding = "x".repeat(50_000);
      case "echo" -> context.send(TALLY, context.id(), new Act("count"));
      case "later" -> context.schedule("t", Duration.ofMillis(1), new Act("count"));
      case "wait", "wait and spin" -> {
        SLOW_RUNS.merge(context.id(), 1, Integer::sum);
        gate(context.id()).acquireUninterruptibly();
        gate(context.id()).release();
        while (act.what().endsWith("spin") && !Thread.interrupted()) Thread.onSpinWait();
      }
      default -> {}
    }
    return Effect.persist(new Tally(state.count() + 1, padding), state.count() + 1);
  }

  private static Semaphore gate(String id) {
    return GATES.computeIfAbsent(id, first -> new Semaphore(0));
  }

  @BeforeAll
  static void start(@TempDir Path folder) {
    String settings =
        "folkmoot.entities.handler-timeout = 1s, pekko.scheduler.implementation = "
            + HeldTicks.class.getName();
    node = Nodes.builder(folder, settings).entities(TALLY).start();
    ticks = (HeldTicks) node.system().classicSystem().scheduler();
    within(node.ready());
    within(node.client().createKeyspace("joint", Map.of("content", "entities", "partitions", 1)));
    within(entity("first").ask(new Act("count")));
    remote =
        FolkmootClient.builder(Nodes.url(node.httpPort())).timeout(Duration.ofMinutes(2)).build();
  }

  @AfterAll
  static void stop() {
    remote.close();
    node.close();
  }

  private static EntityRef<Act, Tally, Long> entity(String id) {
    return node.client().keyspace("joint").entity(TALLY, id);
  }

  private static long count(String id) {
    return within(entity(id).state()).map(Tally::count).orElse(0L);
  }

  private static Bundle.Item item(String key, String json) {
    return new Bundle.Item(Bundle.Verb.COMMAND, key, json.getBytes(UTF_8), Bundle.Item.ALWAYS, 0);
  }

  private static Bundle.Item act(String id, String what) {
    return item("tally|" + id + "|Act", "{\"what\":\"" + what + "\"}");
  }

  private static List<Bundle.Result> send(String key, List<Bundle.Item> items, String... headers) {
    return BundleRequests.results(post(node, ROUTE, key, BundleCodec.write(items), headers));
  }

  private static List<Integer> statuses(List<Bundle.Result> results) {
    return results.stream().map(Bundle.Result::status).toList();
  }

  private static double metric(String name) {
    return Nodes.metric(node, "folkmoot_entities_" + name, "type=\"tally\"");
  }

  /** Sends a bundle whose turn is never cut short, however slow the machine is. */
  private static List<Integer> sendUncut(String key, List<Bundle.Item> items) {
    return ticks.during(() -> statuses(send(key, items)));
  }

  @Test
  void eachCommandHasItsOwnOutcomeAlsoInARepetition() {
    String id = "outcomes";
    List<Bundle.Item> items =
        List.of(
            act(id, "reject"),
            act(id, "throw"),
            item("tally|" + id + "|Other", "{}"),
            item("tally|" + id + "|Act", "{"),
            act("", "count"),
            item("no bars", "{}"),
            item("nobody|x|Act", "{}"),
            act(id + "|ä", "count"),
            act(id, "count"),
            act(id, "count"));
    assertThat(sendUncut(id, items)).containsOnlyOnce(303);
    double turns = metric("turns_total");

    List<Bundle.Result> again = send(id, items);
    assertThat(statuses(again)).containsExactly(409, 422, 303, 400, 400, 400, 404, 200, 200, 200);
    assertThat(again.stream().map(BundleRequests::text).collect(Collectors.joining()))
        .containsSubsequence(
            "command_rejected",
            "handler_failed",
            "invalid_json",
            "invalid_id",
            "type|id|Command",
            "entity_type_not_found",
            "{\"reply\":1}{\"reply\":1}{\"reply\":2}");
    assertThat(text(send(id, items, "X-Attempt-Age", "40000").get(9))).isEqualTo("{\"reply\":2}");
    assertThat(text(send(id, items.subList(8, 10)).get(0))).contains("idempotency_key_reused");
    assertThat(send("old", items.subList(8, 10), "X-Attempt-Age", "40000"))
        .allSatisfy(
            result -> assertThat(text(result)).contains("idempotency_key_forgotten", "unknown"));
    assertThat(List.of(count(id), count(id + "|ä"))).containsExactly(2L, 1L);
    assertThat(metric("turns_total")).isEqualTo(turns);
  }

  @Test
  void oneEntryHoldsTheCommandsOfManyEntitiesAndTheirTimersAndMessagesRun() {
    String id = "many";
    List<Bundle.Item> items =
        IntStream.range(0, 8).mapToObj(each -> act(id + "-" + each, "count")).toList();
    assertThat(sendUncut(id, items)).containsOnly(200);
    assertThat(
            IntStream.range(0, 8)
                .mapToObj(each ->
                    within(
                            remote.call(
                                "GET", "/v1/keyspaces/joint/entities/tally/" + id + "-" + each, ""))
                        .get("version")
                        .asLong())
                .distinct())
        .hasSize(1);

    String other = "echoing";
    assertThat(sendUncut(other, List.of(act(other, "echo"), act(other, "later"))))
        .containsOnly(200);
    Poll.until("the message and the timer", () -> count(other) == 4);
  }

  /** Returns an entity whose handler has outlasted its joint turn, and still runs. */
  private static String overrunning(String id, String what) {
    List<Bundle.Item> items =
        List.of(act(id + "-before", "count"), act(id, what), act(id + "-after", "count"));
    assertThat(ticks.during(() -> sendAndCut(id, items))).containsExactly(200, 303, 200);
    return id;
  }

  /** The first tick gives the last command a worker, and the second one cuts the turn. */
  private static List<Integer> sendAndCut(String id, List<Bundle.Item> items) {
    CompletableFuture<List<Bundle.Result>> results =
        CompletableFuture.supplyAsync(() -> send(id, items), task -> new Thread(task).start());
    Poll.until("the slow handler", gate(id)::hasQueuedThreads);
    ticks.tick();
    Poll.until("the last command", () -> WORKERS.containsKey(id + "-after"));
    Poll.until("its worker is done", () -> !HeldTicks.isIn(WORKERS.get(id + "-after"), "JointRun"));
    ticks.tick();
    return statuses(within(results));
  }

  private static CompletableFuture<Long> sendAlone(String id, String what) {
    CompletableFuture<Long> alone = entity(id).ask(new Act(what), "moot~alone-" + id);
    Poll.until("the command in its mailbox", () -> metric("waiting_commands") == 1);
    return alone;
  }

  @Test
  void aSlowHandlerHoldsUpNoOtherCommandAndRunsOnce() {
    String slow = overrunning("slow", "wait");
    assertThat(List.of(count(slow + "-before"), count(slow + "-after"))).containsExactly(1L, 1L);
    assertThat(sendUncut("beside", List.of(act(slow, "count"), act("beside", "count"))))
        .containsExactly(303, 200);
    CompletableFuture<Long> alone = sendAlone(slow, "wait");

    gate(slow).release();
    assertThat(within(alone)).isEqualTo(1);
    assertThat(SLOW_RUNS.get(slow)).isEqualTo(1);
    assertThat(
            statuses(
                send(
                    slow,
                    List.of(
                        act(slow + "-before", "count"),
                        act(slow, "wait"),
                        act(slow + "-after", "count")))))
        .as("a late attempt")
        .containsExactly(200, 303, 200);
    assertThat(List.of(count(slow), count(slow + "-after"))).containsExactly(1L, 1L);
    Poll.until("an empty mailbox", () -> metric("waiting_commands") == 0);
  }

  @Test
  void aHandlerThatNeverEndsTakesOneThread() {
    String stuck = overrunning("stuck", "wait and spin");
    CompletableFuture<Long> alone = sendAlone(stuck, "wait and spin");
    gate(stuck).release();
    assertThat(failure(alone)).hasMessageContaining("has used the CPU for more than");
    assertThat(SLOW_RUNS.get(stuck)).isEqualTo(1);
    assertThat(count(stuck)).isZero();
    Poll.until("an empty mailbox", () -> metric("waiting_commands") == 0);
  }

  @Test
  void aHotEntityGetsNoCommandOfAnotherOneRefused() {
    List<CompletableFuture<List<Bundle.Result>>> open = new ArrayList<>();
    for (int bundle = 0; bundle < 8; bundle++) {
      List<Bundle.Item> items = new ArrayList<>(Collections.nCopies(255, act("hot", "count")));
      items.add(0, act("idle-" + bundle, "count"));
      String key = "hot-" + bundle;
      open.add(
          CompletableFuture.supplyAsync(() -> send(key, items), task -> new Thread(task).start()));
    }
    assertThat(open)
        .allSatisfy(results -> assertThat(within(results).get(0).status()).isIn(200, 303));
    long applied =
        open.stream()
            .mapToLong(
                results -> Collections.frequency(statuses(within(results)).subList(1, 256), 200))
            .sum();
    assertThat(count("hot")).isEqualTo(applied);
  }

  @Test
  void aJointTurnKeepsTheLimitOfATurn() {
    List<Bundle.Item> large =
        IntStream.range(0, 8).mapToObj(each -> act("large-" + each, "grow")).toList();
    List<Integer> statuses = statuses(send("large", large));
    assertThat(Collections.frequency(statuses, 303)).isGreaterThanOrEqualTo(4);
    for (int each = 0; each < 8; each++)
      assertThat(count("large-" + each)).isEqualTo(statuses.get(each) == 200 ? 1 : 0);
  }

  @Test
  void bundlesMessagesAndLoneCommandsTakeTurnsWithoutConflicts() {
    double conflicts = metric("conflicts_total");
    List<CompletableFuture<Long>> replies = new ArrayList<>();
    for (int round = 0; round < 5; round++) {
      for (int each = 0; each < 40; each++) {
        String id = "mixed-" + each % 2;
        replies.add(remote.keyspace("joint").entity(TALLY, id).ask(new Act("echo")));
        replies.add(entity(id).ask(new Act("count")));
        if (each < 4) replies.add(entity(id).ask(new Act("count"), round + "-" + each));
      }
      replies.forEach(reply -> within(reply));
    }
    Poll.until("all messages", () -> count("mixed-0") + count("mixed-1") >= 620);
    assertThat(List.of(count("mixed-0"), count("mixed-1"))).containsOnly(310L);
    assertThat(metric("conflicts_total")).isEqualTo(conflicts);
  }
}
