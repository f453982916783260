package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.NAME;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.gateway.Answer;
import folkmoot.gateway.client.CommandSplit;
import folkmoot.gateway.client.Origins;
import folkmoot.node.entity.EntityCode;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.StampRefusals;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.CommandBundle;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.once.LateCallRule;
import folkmoot.protocol.once.Stamps;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Plays attempts of calls that arrive after the data of their keyspace were replaced. */
final class ReplacedDataStories {
  record Add(int amount) {}

  private static final EntityType<Add, Integer, Integer> COUNTER =
      EntityType.of(
          "counter",
          Add.class,
          Integer.class,
          Integer.class,
          0,
          (context, sum, add) -> Effect.persist(sum + add.amount(), sum + add.amount()));
  private static final byte[] ADD_ONE = "{\"amount\":1}".getBytes(UTF_8);
  private static final Operation INCREMENT = new Operation.Increment("sum", 1, MAJORITY);

  private ReplacedDataStories() {}

  /** The limit outlasts a restart and a split. A first creation has none. */
  static void creationUnderAUsedName(SplitStoryCluster cluster) {
    cluster.found();
    IdempotencyKey late = cluster.stampedKey("late");
    cluster.create(1, KeyspaceContent.KEYS, Set.of());
    reply(increment(cluster, late), ClientReply.Counted.class);
    createAgain(cluster, KeyspaceContent.KEYS);
    requireRefusal(cluster, cluster.group(0), late);
    cluster.members().forEach(cluster.machines()::crash);
    cluster.members().forEach(cluster.machines()::start);
    cluster.pass(3000);
    requireRefusal(cluster, cluster.group(0), late);
    cluster.split(2);
    requireRefusal(cluster, cluster.group(1), late);
  }

  /** The survivor lacks the first attempt. The services keep their versions. */
  static void recovery(SplitStoryCluster cluster) {
    cluster.start(1);
    cluster.ask(0, to -> new CatalogRequest.CreateServices(TIMEOUT, to));
    int survivor = cluster.followerBeside(cluster.leaderOf(cluster.put(0, "key", "1", MAJORITY)));
    cluster.pass(2000);
    cluster.deafen(survivor, cluster.group(0));
    IdempotencyKey late = cluster.stampedKey("late");
    reply(increment(cluster, late), ClientReply.Counted.class);
    SplitKeyspaceStories.recover(cluster, survivor);
    requireRefusal(cluster, cluster.group(0), late);
    String services = cluster.catalog().find(Keyspace.SERVICES).orElseThrow().groups().get(0).id();
    requireRefusal(cluster, services, late);
    assertThat(cluster.state(survivor, services).versionBase()).isZero();
  }

  /** A child has applied the first attempt, and the survivor knows only its sealed parent. */
  static void recoveryOfASealedParent(SplitStoryCluster cluster) {
    cluster.start(1);
    int survivor = cluster.followerBeside(cluster.catalogLeader());
    cluster.beginSplit(2);
    cluster.deafen(survivor, Keyspace.SYSTEM);
    cluster.awaitSwap();
    cluster.awaitCatalogAt(cluster.catalogLeader());
    IdempotencyKey late = cluster.stampedKey("late");
    reply(increment(cluster, late), ClientReply.Counted.class);
    SplitKeyspaceStories.recover(cluster, survivor);
    cluster.put(survivor, "key", "1", MAJORITY);
    requireRefusal(cluster, cluster.group(0), late);
  }

  static void commands(SplitStoryCluster cluster) {
    commandsAround(
        cluster,
        (key, then) -> {
          Operation ask =
              new Operation.Ask(
                  COUNTER.name(),
                  "a",
                  "Add",
                  ADD_ONE,
                  key,
                  EntityLimits.LEAST_REMEMBER_MILLIS,
                  cluster.millis());
          cluster.client(0).submit(cluster.group(0), ask, OPTIONS, then);
        });
  }

  static void bundlesOfCommands(SplitStoryCluster cluster) {
    commandsAround(
        cluster,
        (key, then) -> {
          CommandSplit bundle = new CommandSplit(new Origins(cluster.keyspace(), cluster.rule()));
          bundle.add(
              cluster.group(0),
              COUNTER.name(),
              Optional.of(new CommandBundle.Command(0, "a", "Add", ADD_ONE)));
          bundle.parts(key, cluster.millis()).get(0).submit(cluster.client(0), OPTIONS, then);
        });
  }

  /** The late command comes between new ones, so that it shares a turn with one of them. */
  private static void commandsAround(
      SplitStoryCluster cluster, BiConsumer<IdempotencyKey, Consumer<Answer>> send) {
    cluster.install(List.of(new EntityCode<>(COUNTER)));
    cluster.start(1, KeyspaceContent.ENTITIES);
    IdempotencyKey late = cluster.stampedKey("late");
    reply(cluster.await(then -> send.accept(late, then)), ClientReply.EntityAnswer.class);
    createAgain(cluster, KeyspaceContent.ENTITIES);
    IdempotencyKey first = cluster.stampedKey("first");
    reply(cluster.await(then -> send.accept(first, then)), ClientReply.EntityAnswer.class);
    Map<String, Answer> answers = new TreeMap<>();
    for (String name : List.of("a", "b", "c", "late", "d", "e"))
      send.accept(
          name.equals("late") ? late : cluster.stampedKey(name),
          answer -> answers.put(name, answer));
    cluster.until("all are answered", () -> answers.size() == 6);
    requireTooOld(answers.remove("late"));
    answers.values().forEach(answer -> reply(answer, ClientReply.EntityAnswer.class));
  }

  private static void createAgain(SplitStoryCluster cluster, KeyspaceContent content) {
    cluster.ask(cluster.catalogLeader(), to -> new CatalogRequest.Drop(NAME, TIMEOUT, to));
    cluster.create(1, content, Set.of());
    cluster.pass(100);
  }

  /** Both a key and a window are refused. The time of the refusal is a stamp that works. */
  private static void requireRefusal(SplitStoryCluster cluster, String group, IdempotencyKey late) {
    requireTooOld(cluster.submit(group, INCREMENT, OPTIONS.withKey(Optional.of(late))));
    long logTime = requireTooOld(cluster.submit(group, inWindowOf(late.stamp()), OPTIONS));
    assertThat(logTime).isGreaterThan(Stamps.millis(late.stamp().orElseThrow()));
    Optional<Long> stamp = Optional.of(1000 * logTime);
    reply(cluster.submit(group, inWindowOf(stamp), OPTIONS), ClientReply.Ran.class);
    IdempotencyKey fresh = cluster.stampedKey("at " + logTime).stamped(stamp);
    reply(
        cluster.submit(group, INCREMENT, OPTIONS.withKey(Optional.of(fresh))),
        ClientReply.Counted.class);
  }

  private static Operation inWindowOf(Optional<Long> stamp) {
    Transaction put =
        new Transaction(List.of(), List.of(new Transaction.Step.Put("b", ADD_ONE)), List.of(), 0);
    return new Operation.Transact(
        LateCallRule.STANDARD.once(put, stamp, Duration.ofMinutes(10)), MAJORITY);
  }

  private static long requireTooOld(Answer answer) {
    ClientReply.Conflict refusal = reply(answer, ClientReply.Conflict.class);
    assertThat(refusal.code()).isEqualTo(StampRefusals.TOO_OLD);
    return refusal.logTime().orElseThrow();
  }

  private static Answer increment(SplitStoryCluster cluster, IdempotencyKey key) {
    return cluster.execute(cluster.catalogLeader(), INCREMENT, OPTIONS.withKey(Optional.of(key)));
  }
}
