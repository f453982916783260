package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.client.transport.Response;
import folkmoot.entity.Activity;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.EntityJson;
import folkmoot.gateway.client.EntityFeed;
import folkmoot.gateway.client.FeedRule;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.simulation.Subscriptions.Act;
import folkmoot.node.simulation.Subscriptions.Order;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.Rules;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.CleanupRule;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexList;
import folkmoot.protocol.entity.StoredEntity;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Plays restores, rollouts, feeds and erasures of {@link Subscriptions} step by step. */
public final class ControlScripts {
  /** It is public, so that a rule can be replaced. */
  public record AllRules(EntityRules entities, FeedRule feed) {}

  private static final String TYPE = Subscriptions.NAME;
  private static final Subscriptions KEPT = new Subscriptions(Duration.ofDays(1), true);
  private static final Subscriptions BRIEF = new Subscriptions(Duration.ZERO, true);
  private static final Subscriptions INCOMPATIBLE = new Subscriptions(Duration.ofDays(1), false);

  static final MutationTarget<AllRules> REPLAY = target(1, 1, ControlScripts::replay);
  static final MutationTarget<AllRules> OLD_WATERMARK =
      target(1, 2, ControlScripts::meetOldWatermark);
  static final MutationTarget<AllRules> PAUSE = target(1, 1, ControlScripts::pause);
  static final MutationTarget<AllRules> ROLLBACK = target(1, 1, ControlScripts::rollBack);
  static final MutationTarget<AllRules> ABSENT_VERSION =
      target(1, 1, ControlScripts::pinAbsentVersion);
  static final MutationTarget<AllRules> UNKNOWN_INDEX =
      target(4, 1, ControlScripts::meetUnknownIndex);
  static final MutationTarget<AllRules> CANARY = target(3, 1, ControlScripts::tryCanary);
  static final MutationTarget<AllRules> CANCEL = target(1, 1, ControlScripts::cancel);
  static final MutationTarget<AllRules> EXPIRY = target(1, 1, ControlScripts::expire);
  static final MutationTarget<AllRules> OLD_TOKENS = target(1, 1, ControlScripts::useOldTokens);
  static final MutationTarget<AllRules> ERASURE = target(1, 1, ControlScripts::erase);
  static final MutationTarget<AllRules> LATE_ANSWER = target(1, 1, ControlScripts::answerLate);

  private final ScriptedEntities cluster;
  private final ScriptedControls controls;
  private final EntityNodes nodes;
  private final ViolationLog log;
  private final SubscriptionJudge judge;
  private final FeedRule feedRule;
  private final Set<String> chargedKeys = new HashSet<>();
  private boolean isProviderDown;
  private int readableVersion = 2;
  private Runnable beforeExpiry = () -> {};

  private ControlScripts(long seed, int size, int partitions, AllRules rules) {
    CleanupRule given = rules.entities().cleanup();
    Object watched =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {CleanupRule.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("requiresSameConsumers")) beforeExpiry.run();
              return method.invoke(given, arguments);
            });
    cluster =
        new ScriptedEntities(
            new ScriptedEntities.Settings(
                seed,
                size,
                size == 4 ? "pbft" : "raft",
                partitions,
                List.of(new EntityCode<>(KEPT.older)),
                List.of(
                    Subscriptions.CHARGE
                        .with(this::charge)
                        .backoff(Duration.ofSeconds(1), Duration.ofSeconds(1))),
                new TreeMap<>(),
                1000),
            Rules.replace(rules.entities(), watched));
    controls = cluster.controls;
    nodes = cluster.nodes;
    log = nodes.world.findings();
    judge = new SubscriptionJudge(nodes);
    feedRule = rules.feed();
  }

  private static MutationTarget<AllRules> target(
      int size, int partitions, Consumer<ControlScripts> script) {
    return new MutationTarget<>(
        new AllRules(EntityRules.STANDARD.scaledDown(), FeedRule.STANDARD),
        (seed, rules) -> {
          ControlScripts play = new ControlScripts(seed, size, partitions, rules);
          try (play.cluster) {
            script.accept(play);
            if (play.log.none()) play.cluster.judge();
            return play.log.violations();
          }
        });
  }

  private long charge(Activity.Attempt attempt, long item) throws IOException {
    judge.attempted(attempt, readableVersion);
    if (isProviderDown) throw new IOException("the provider is down");
    if (attempt.entityId().equals("a")) chargedKeys.add(attempt.idempotencyKey());
    return item;
  }

  /** The replay comes late. Only "a" bills at given times and is left as it was. */
  private void replay() {
    for (String id : List.of("a", "b", "c")) {
      ask(id, Act.ADD_ITEM, 2);
      ask(id, new Order(Act.SUBSCRIBE, 3, id.equals("c") ? 0 : nodes.wallMillis()));
    }
    controls.backup();
    run(6);
    Set<String> first = Set.copyOf(chargedKeys);
    chargedKeys.clear();
    controls.restore(true);
    ask("b", Act.ADD_ITEM, 4);
    controls.suspend(false);
    run(12);
    log.check(
        first.size() == 3 && first.equals(chargedKeys), "nonce: %s became %s", first, chargedKeys);
  }

  /**
   * As after a recovery, the sender goes back, and its target keeps the watermark of a timer's
   * message.
   */
  private void meetOldWatermark() {
    String sender =
        IntStream.range(1, 99)
            .mapToObj(Integer::toString)
            .filter(id -> !group(id).equals(group("0")))
            .findFirst()
            .orElseThrow();
    ask(sender, Act.SUBSCRIBE, 1);
    controls.backup();
    ask(sender, Act.PESTER, 0);
    run(3);
    ScanRange.Item watermark = nodes.stored("w/").get(group("0")).get(0);
    controls.restore(true);
    write(List.of(new Step.Put(watermark.key(), watermark.value())));
    markRestore(true);
    ask(sender, Act.PESTER, 0);
    controls.suspend(false);
    run(7);
    markRestore(false);
  }

  private void pause() {
    // A first command would make the host look for the pause.
    ask("a", Act.NOTE, 0);
    run(6);
    ask("a", Act.NOTE, 0);
    controls.suspend(true);
    judge.paused();
    ask("a", Act.SUBSCRIBE, 1);
    ask("a", Act.CHARGE_ANEW, 1);
    run(7);
    judge.resumes();
  }

  private void rollBack() {
    deploy(KEPT.newer);
    ask("a", Act.REWARD, 0);
    ask("a", Act.ADD_ITEM, 1);
    deploy(KEPT.older);
    log.check(ask("a", Act.NOTE, 0) == 200, "liveness: compatible code does not serve");
    log.check(
        ask("a", Act.ADD_ITEM, 2) == 503, "field: older code has changed a list with a discount");
    deploy(INCOMPATIBLE.newer);
    isProviderDown = true;
    ask("a", Act.CHARGE_ANEW, 500);
    readableVersion = 1;
    deploy(INCOMPATIBLE.older);
    run(6);
    readableVersion = 2;
    isProviderDown = false;
    deploy(INCOMPATIBLE.newer);
  }

  /** With PBFT any node that is asked is a host, also one whose code lacks an index. */
  private void meetUnknownIndex() {
    cluster.nodeIds().forEach(node -> deploy(node, KEPT.newer));
    run(12);
    deploy("node-4", KEPT.older);
    for (int id = 0; id < 12; id++) ask(Integer.toString(id), Act.NOTE, 0);
    log.check(
        nodes.storedInAll(IndexKeys.ENTRIES).size() == 2 * 12,
        "index: a record of older code lacks an entry");
  }

  private void pinAbsentVersion() {
    controls.pin(TYPE, Optional.of(1), Set.of());
    ask("a", new Order(Act.SUBSCRIBE, 1, nodes.wallMillis() + 3000));
    deploy(INCOMPATIBLE.newer);
    run(60);
    requireVersion("a", 1);
    deploy(KEPT.newer);
    log.check(ask("a", Act.NOTE, 0) == 200, "pin: compatible code does not host");
  }

  private void tryCanary() {
    ask("a", Act.NOTE, 0);
    run(6);
    controls.pin(TYPE, Optional.of(1), Set.of(0));
    deploy(INCOMPATIBLE.newer);
    ask("a", Act.NOTE, 0);
    requireVersion("a", 1);
    deploy(KEPT.newer);
    split();
    String ofNewChild = idInLastPartition();
    ask(ofNewChild, Act.NOTE, 0);
    requireVersion(ofNewChild, 2);
    for (ScanRange.Item list : nodes.storedInAll(IndexKeys.list(TYPE)))
      log.check(
          !IndexList.decode(list.value()).names().contains("bonus"),
          "pin: an index locks its version out");
    log.check(
        status(told ->
            cluster.list(TYPE, Map.of("index", "items", "value", "n0"), OptionalInt.empty(), told))
            == 200,
        "index: find stops during a rollout");
  }

  private void cancel() {
    isProviderDown = true;
    ask("a", Act.CHARGE_ANEW, 1);
    ask("a", Act.CHARGE_ANEW, 2);
    run(5);
    isProviderDown = false;
    run(3);
    log.check(
        chargedKeys.size() == 1,
        "call: %s of a cancelled activity and its successor have run",
        chargedKeys.size());
  }

  /** A consumer is created after the host has found none, and reads only much later. */
  private void expire() {
    deploy(BRIEF.older);
    beforeExpiry =
        () -> {
          beforeExpiry = () -> {};
          write(feedRule.creation(TYPE, EventKeys.consumers(TYPE) + "late"));
        };
    ask("0", Act.NOTE, 0);
    run(12);
    Supplier<List<String>> gaps = judge.consume(KEPT.older, "late");
    run(7);
    gaps.get().forEach(gap -> log.violated("%s", gap));
    log.check(nodes.storedInAll(EntityNodes.EVENTS).isEmpty(), "events: they do not expire");
  }

  private void useOldTokens() {
    for (int id = 0; id < 4; id++) ask(Integer.toString(id), Act.NOTE, 0);
    this.<Boolean>feed((feed, told) -> feed.create("report", () -> told.accept(true)));
    Optional<EntityFeed.Token> old = token();
    markRestore(true);
    log.check(token().isEmpty(), "events: a feed is read during a restore");
    markRestore(false);
    requireRefusal(old, "a restore");
    old = token();
    split();
    requireRefusal(old, "a split");
  }

  private Optional<EntityFeed.Token> token() {
    return feed((feed, told) -> feed.read("report", 0, 100, (page, token) -> told.accept(token)));
  }

  private void requireRefusal(Optional<EntityFeed.Token> token, String change) {
    Optional<Boolean> isStored =
        token.flatMap(old -> feed((feed, told) -> feed.advance(old, told)));
    log.check(
        isStored.equals(Optional.of(false)),
        "events: a token from before %s is not refused",
        change);
  }

  /** The entity has several pages of events, an open call, a parked message and a parked ask. */
  private void erase() {
    isProviderDown = true;
    for (int note = 0; note < 20; note++) ask("0", Act.NOTE, note);
    ask("a", Act.PESTER, 0);
    ask("0", Act.CHARGE_ANEW, 1);
    ask("0", Act.ADD_ITEM, 2);
    ask("0", Act.BILL, 0);
    run(1);
    ask("0", Act.ERASE, 0);
    this.<EntityFeed.Page>feed((feed, told) -> feed.events("0", 0, 100, told))
        .ifPresent(page ->
            log.check(
                page.events().size() == 1, "erasure: a read has %s events", page.events().size()));
    run(7);
    log.check(nodes.unfinished().isEmpty(), "erasure: it has left %s", nodes.unfinished());
    ask("a", Act.PESTER, 0);
    log.check(ask("0", Act.NOTE, 0) == 409, "erasure: a late command has run");
    cluster.skip(Duration.ofMinutes(11));
    log.check(ask("0", Act.NOTE, 0) == 200, "erasure: the id does not become free");
    Supplier<List<String>> gaps = judge.consume(KEPT.older, "report");
    cluster.judge();
    gaps.get().forEach(gap -> log.violated("%s", gap));
  }

  /** The question of "a" stays parked until "a" is erased and has no tombstone any more. */
  private void answerLate() {
    ask("a", Act.PESTER, 0);
    run(1);
    ask("a", Act.ERASE, 0);
    cluster.skip(Duration.ofMinutes(11));
    ask("0", Act.ERASE, 0);
    run(7);
    log.check(nodes.parked().isEmpty(), "erasure: an answer from before it is parked");
  }

  private void split() {
    new SplitJudge(nodes.cluster, EntityNodes.KEYSPACE, (step, machine) -> {}).follow();
    controls.<CatalogReply>await(
        "a split",
        told -> nodes.cluster.split(nodes.cluster.members().get(0), EntityNodes.KEYSPACE, 2, told));
    run(10);
    log.check(
        nodes.keyspace().orElseThrow().groups().size() == 2, "liveness: the split does not end");
  }

  private String idInLastPartition() {
    return IntStream.range(0, 99)
        .mapToObj(Integer::toString)
        .filter(id -> group(id).endsWith(".1"))
        .findFirst()
        .orElse("0");
  }

  private void requireVersion(String id, int version) {
    List<Integer> stored =
        nodes.storedInAll(EntityKeys.record(new EntityId(TYPE, id))).stream()
            .map(item -> StoredEntity.decode(item.value()).version())
            .toList();
    log.check(
        stored.equals(List.of(version)),
        "pin: %s has the version %s instead of %s",
        id,
        stored,
        version);
  }

  /** Restarts the first node with other code. */
  private void deploy(EntityType<?, ?, ?> type) {
    deploy("node-1", type);
  }

  private void deploy(String node, EntityType<?, ?, ?> type) {
    if (!log.none()) return;
    cluster.install(node, List.of(new EntityCode<>(type)));
    cluster.crash(node);
    cluster.start(node);
    run(4);
  }

  private <T> Optional<T> feed(BiConsumer<EntityFeed, Consumer<T>> call) {
    return controls
        .<Optional<T>>await(
            "a call of a feed",
            told ->
                nodes.operator.<T>ask(
                    (store, keyspace, result, failure) ->
                        call.accept(
                            new EntityFeed(
                                feedRule, store, keyspace, TYPE, CrossWorld.OPTIONS, failure),
                            result),
                    result -> told.accept(Optional.of(result))))
        .flatMap(result -> result);
  }

  private void markRestore(boolean isRunning) {
    write(List.of(new Step.Put(EntityKeys.PAUSED, String.valueOf(isRunning).getBytes(UTF_8))));
    run(1);
  }

  /** Writes to the partition of the entity "0", and does not wait. */
  private void write(List<Step> steps) {
    nodes
        .cluster
        .node(0)
        .orElseThrow()
        .actors
        .client
        .submit(
            group("0"),
            ServiceClient.write(new Transaction(List.of(), steps, List.of(), 0)),
            CrossWorld.OPTIONS,
            answer -> {});
  }

  private String group(String id) {
    return nodes.groupOf(new EntityId(TYPE, id));
  }

  private int ask(String id, Act act, long number) {
    return ask(id, new Order(act, number, 0));
  }

  private int ask(String id, Order order) {
    byte[] body = EntityJson.MAPPER.valueToTree(order).toString().getBytes(UTF_8);
    return status(told ->
        cluster.ask(
            new EntityId(TYPE, id), "Order", body, Optional.empty(), 0, Optional.empty(), told));
  }

  private int status(Consumer<Consumer<Response>> call) {
    return controls
        .<Integer>await(
            "a call", told -> call.accept(answer -> told.accept(Optional.of(answer.status()))))
        .orElse(0);
  }

  private void run(int seconds) {
    cluster.runUntil(() -> false, Duration.ofSeconds(seconds));
  }
}
