package folkmoot.node.simulation;

import folkmoot.node.pbft.PbftEngine;
import folkmoot.node.simulation.SeededAdversary.Mood;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStore.Versioned;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.PbftRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * As a {@link Simulation}, of a PBFT group in which up to f members are faulty in any way, while
 * the others crash, lose what was not synced, and are cut off. The faulty members stay faulty when
 * all else is healed. On every second seed, members are exchanged meanwhile.
 */
public final class PbftSimulation {
  private static final int KEYS = 4;

  /** With a twin there are nine machines, whose names sort as their numbers do. */
  private static final int MOST_NODES = 8;

  /** So long an exchange in an idle group may take, with faulty primaries. */
  private static final Duration IDLE_EXCHANGE = Duration.ofSeconds(40);

  private static final Duration HEALED = Duration.ofSeconds(40);

  /** How long the state must be the same everywhere at the end. */
  private static final Duration QUIET = Duration.ofSeconds(4);

  private static final Duration LAST_WORDS = Duration.ofMillis(600);

  /** What members accept, and how far their own clocks go wrong. */
  private static final long MOST_AHEAD_MILLIS = 20_000;

  /**
   * What is run.
   *
   * @param nodes 4 or 7; empty for what the seed draws
   * @param users that ask the correct nodes
   * @param faulty how long faults happen
   * @param healed how long the group then has to serve every user once more, and to be quiet
   * @param exchanges whether members are exchanged on the even seeds
   */
  public record Plan(
      OptionalInt nodes,
      int users,
      Duration faulty,
      Duration healed,
      Selection selection,
      PbftRules rules,
      boolean exchanges) {
    /** By the rules of the paper. */
    public static Plan usual() {
      return of(Duration.ofSeconds(60));
    }

    /**
     * By the rules of the paper.
     *
     * @param virtual how long, at least 50 s, the last 40 of them healed
     */
    public static Plan of(Duration virtual) {
      return new Plan(
          OptionalInt.empty(),
          5,
          virtual.minus(HEALED),
          HEALED,
          Selection.ALL,
          PbftRules.paper(),
          true);
    }

    /** The same with so many nodes: 4 or 7. */
    public Plan withNodes(int count) {
      return new Plan(OptionalInt.of(count), users, faulty, healed, selection, rules, exchanges);
    }

    /** The same, and only these faults happen. */
    public Plan only(Selection selected) {
      return new Plan(nodes, users, faulty, healed, selected, rules, exchanges);
    }

    /** Returns the same without exchanges. */
    public Plan withFixedMembers() {
      return new Plan(nodes, users, faulty, healed, selection, rules, false);
    }

    /** The same by other rules. */
    public Plan by(PbftRules others) {
      return new Plan(nodes, users, faulty, healed, selection, others, exchanges);
    }
  }

  private final long seed;
  private final Plan plan;
  private final int nodes;

  /** How many further nodes can become members. */
  private final int spares;

  private final SortedMap<String, SeededAdversary> adversaries = new TreeMap<>();
  private final Optional<Twins> twins;
  private final String conditions;
  private final SeededRandom lots;
  private final ViolationLog log;
  private final LivelockInvariant livelock;
  private final VirtualTime time;
  private final SimulatedNetwork network;
  private final PbftEpochs epochs;
  private final PbftOperator operator;
  private final PbftCluster cluster;
  private final PbftFaults faults;
  private final List<Judges.Ended> ended = new ArrayList<>();
  private List<String> undecided = List.of();
  private int finished;

  private PbftSimulation(long seed, Plan plan, Optional<Consumer<String>> listener) {
    this.seed = seed;
    this.plan = plan;
    this.lots = new SeededRandom(seed);
    Random chance = lots.of("conditions", 0);
    int drawn = chance.nextInt(8) == 0 ? 7 : 4;
    this.nodes = plan.nodes().orElse(drawn);
    this.spares = plan.exchanges() && seed % 2 == 0 ? Math.min(3, MOST_NODES - nodes) : 0;
    drawAdversaries(chance);
    this.twins = drawTwins(lots.of("twins", 0));
    this.time = new VirtualTime(lots);
    this.log =
        listener
            .map(each -> new ViolationLog(time::nowNanos, each))
            .orElseGet(() -> new ViolationLog(time::nowNanos));
    this.livelock = new LivelockInvariant(time, log);
    this.network = new SimulatedNetwork(time, lots);
    Machines.World world = new Machines.World(time, network, log, lots);
    this.epochs = new PbftEpochs(log, new TreeSet<>(adversaries.keySet()), this::storeOf);
    SimulatedConnections.Kind[] kinds = SimulatedConnections.Kind.values();
    double drift = chance.nextBoolean() ? 0.05 : 0;
    int skew = new int[] {0, 500, 3000}[chance.nextInt(3)];
    SimulatedConnections.Kind connections = kinds[chance.nextInt(kinds.length)];
    this.cluster =
        new PbftCluster(
            world,
            new Machines.Settings(
                nodes + spares + (twins.isPresent() ? 1 : 0), drift, skew, connections),
            new PbftCluster.Parts(
                nodes,
                twins,
                plan.rules(),
                adversaries,
                epochs,
                new StateMachineSettings(
                    new int[] {500, 4096, 1 << 20}[chance.nextInt(3)], Duration.ofMillis(700)),
                lots.of("kept batches", 0).nextInt(3) == 0 ? 0 : PbftEngine.KEPT_BYTES));
    int faultPause = new int[] {400, 1500, 5000}[chance.nextInt(3)];
    this.faults = new PbftFaults(world, cluster.machines(), plan.selection(), faultPause);
    List<String> nodeIds =
        IntStream.rangeClosed(1, nodes + spares).mapToObj(node -> "node-" + node).toList();
    this.operator = new PbftOperator(world, cluster, faults, epochs, nodeIds);
    this.conditions =
        String.format(
            Locale.ROOT,
            "[nodes=%d, spares=%d, faulty=%s, twins=%s, drift=%s, skew=%d, pause=%d]",
            nodes,
            spares,
            adversaries.keySet(),
            twins.isPresent(),
            drift,
            skew,
            faultPause);
  }

  private Optional<StateStore> storeOf(String nodeId) {
    return cluster.storeOf(nodeId);
  }

  private void drawAdversaries(Random chance) {
    int most = (nodes - 1) / 3;
    int count = chance.nextInt(spares > 0 ? 2 : 4) == 0 ? 0 : most;
    while (adversaries.size() < count) {
      String nodeId = "node-" + (1 + chance.nextInt(nodes));
      Mood mood = Mood.values()[chance.nextInt(Mood.values().length - 1)];
      adversaries.putIfAbsent(
          nodeId,
          new SeededAdversary(PbftCluster.GROUP, nodeId, mood, lots.of(nodeId + " lies", 0)));
    }
  }

  private Optional<Twins> drawTwins(Random chance) {
    if (adversaries.isEmpty() || chance.nextInt(3) > 0) return Optional.empty();
    String first = adversaries.firstKey();
    // What a twin says is as right as its disk is; that there are two is enough.
    adversaries.put(first, new SeededAdversary(PbftCluster.GROUP, first, Mood.HONEST, chance));
    return Optional.of(new Twins(first, "node-" + (nodes + spares + 1), chance.nextLong()));
  }

  /** Runs one seed to its end, or to the first violation. */
  public static Simulation.Report run(long seed, Plan plan) {
    return new PbftSimulation(seed, plan, Optional.empty()).run();
  }

  /**
   * The same, told as it happens.
   *
   * @param listener gets a line for each event, in its order
   */
  public static Simulation.Report run(long seed, Plan plan, Consumer<String> listener) {
    return new PbftSimulation(seed, plan, Optional.of(listener)).run();
  }

  private Simulation.Report run() {
    log.note("seed %s: %s", seed, conditions);
    try (SimulatedSystem system = SimulatedSystem.start(time)) {
      Random rot = lots.of("rots", 0);
      boolean rots =
          adversaries.isEmpty() && rot.nextBoolean() && (spares == 0 || rot.nextBoolean());
      if (spares > 0) {
        adversaries.values().forEach(SeededAdversary::lieAboutEpochs);
        operator.begin(adversaries.isEmpty() && !rots);
      }
      cluster.startAll(system);
      List<ActorRef<PbftUser.Command>> users = startUsers(system);
      faults.begin(epochs);
      if (rots) faults.rot(cluster.machines().members().get(lots.of("rots", 1).nextInt(nodes)));
      go(plan.faulty().minus(LAST_WORDS));
      loseLastWords();
      go(LAST_WORDS);
      faults.heal();
      if (lots.of("silence", 0).nextBoolean())
        adversaries.values().forEach(SeededAdversary::fallSilent);
      users.forEach(user -> user.tell(new PbftUser.Finish()));
      if (spares > 0)
        time.laterForNobody(plan.healed().dividedBy(2).toNanos(), operator::exchangeWhileIdle);
      go(plan.healed().minus(QUIET));
      log.check(
          finished == plan.users(),
          "liveness: %s of %s users were served after all was healed",
          finished,
          plan.users());
      go(QUIET);
      if (spares > 0) awaitExchange();
      awaitSameNumber();
      if (log.none()) judge();
    }
    return report();
  }

  private Simulation.Report report() {
    boolean sound = log.none();
    SortedMap<String, Integer> counts = faults.counts();
    if (epochs.convictions() > 0) counts.put("convicted", epochs.convictions());
    return new Simulation.Report(
        seed,
        conditions,
        time.steps(),
        Duration.ofNanos(time.nowNanos()),
        ended.size(),
        ended.stream().filter(each -> each.operation().changes() && isAnswered(each)).count(),
        ended.stream().filter(each -> !isAnswered(each)).count(),
        0,
        (int) epochs.viewChanges(),
        counts,
        network.messages(),
        time.traceHash(),
        undecided,
        log.violations(),
        sound ? List.of() : log.trace(),
        sound ? List.of() : faults.happened(),
        List.of(),
        sound ? unmet() : new TreeSet<>());
  }

  private static boolean isAnswered(Judges.Ended ended) {
    return ended.reply().filter(reply -> !reply.nothingApplied()).isPresent();
  }

  private SortedSet<String> unmet() {
    SortedSet<String> unmet = new TreeSet<>();
    plan.selection().faults().ifPresent(unmet::addAll);
    unmet.removeAll(faults.drawn());
    return unmet;
  }

  /** Often what members said last before all is healed is lost, or all of them were stopped. */
  private void loseLastWords() {
    int lot = lots.of("last words", 0).nextInt(3);
    if (lot == 0) network.weather(new SimulatedNetwork.Weather(1, 0, 0, 20));
    if (lot == 1)
      for (SimulatedMachine machine : cluster.machines().members())
        cluster.machines().crash(machine, (int) LAST_WORDS.toMillis());
  }

  private void go(Duration span) {
    time.runUntil(time.nowNanos() + span.toNanos(), livelock::allIsWell);
  }

  private List<ActorRef<PbftUser.Command>> startUsers(SimulatedSystem system) {
    List<Integer> correct = new ArrayList<>();
    for (int node = 0; node < nodes + spares; node++)
      if (!adversaries.containsKey("node-" + (node + 1))) correct.add(node);
    List<ActorRef<PbftUser.Command>> users = new ArrayList<>();
    for (int number = 1; number <= plan.users(); number++) {
      PbftUser.World world =
          new PbftUser.World(
              number,
              cluster.group().id(),
              "k",
              KEYS,
              correct,
              cluster::engineOf,
              time::nowNanos,
              ended,
              () -> finished++,
              log);
      users.add(system.spawn(PbftUser.create(world, lots), "user-" + number));
    }
    if (!adversaries.isEmpty()) startUserOfLiars(system);
    return users;
  }

  /** What it is told is worth nothing; its requests reach the correct members, too. */
  private void startUserOfLiars(SimulatedSystem system) {
    List<Integer> faulty = new ArrayList<>();
    for (String member : adversaries.keySet())
      faulty.add(Integer.parseInt(member.substring(5)) - 1);
    PbftUser.World world =
        new PbftUser.World(
            plan.users() + 1,
            cluster.group().id(),
            "lie",
            KEYS,
            faulty,
            cluster::engineOf,
            time::nowNanos,
            new ArrayList<>(),
            () -> {},
            log);
    ActorRef<PbftUser.Command> user = system.spawn(PbftUser.create(world, lots), "user-of-liars");
    time.laterForNobody(plan.faulty().toNanos(), () -> user.tell(new PbftUser.Stop()));
  }

  /** A faulty member can want empty batches for ever, and so one may be under way at any moment. */
  private void awaitSameNumber() {
    for (int looks = 0; looks < 200 && executedNumbers().size() != 1; looks++)
      go(Duration.ofMillis(5));
  }

  private void awaitExchange() {
    for (long second = 0;
        second < IDLE_EXCHANGE.toSeconds()
            && (cluster.group().move().isPresent() || executedNumbers().size() != 1);
        second++) go(Duration.ofSeconds(1));
    log.check(
        cluster.group().move().isEmpty(),
        "liveness: the exchange does not end: %s",
        cluster.group());
  }

  /** Returns the last batch of each member that is correct and was not lost. */
  private SortedMap<String, Long> executed() {
    SortedMap<String, Long> executed = new TreeMap<>();
    for (String member : cluster.group().nodes())
      if (!adversaries.containsKey(member) && !cluster.machine(member).isLost())
        executed.put(member, epochs.executedBy(member));
    return executed;
  }

  private SortedSet<Long> executedNumbers() {
    return new TreeSet<>(executed().values());
  }

  private void judge() {
    epochs.of(Epoch.of(cluster.group())).judgeViews(executed().keySet());
    log.check(
        executedNumbers().size() == 1,
        "liveness: the correct members have executed %s",
        executed());
    SortedSet<Long> hashes = new TreeSet<>();
    for (String member : executed().keySet())
      cluster.storeOf(member).ifPresent(store -> hashes.add(store.contentHash()));
    log.check(hashes.size() == 1, "agreement: the states have the hashes %s", hashes);
    String one = executed().firstKey();
    long aheadMillis = cluster.storeOf(one).orElseThrow().logTime() - time.nowNanos() / 1_000_000;
    log.check(
        aheadMillis <= MOST_AHEAD_MILLIS, "time: the state is %s ms ahead of time", aheadMillis);
    try {
      Judges.Judgement judgement =
          Judges.judge(ended, content(cluster.storeOf(one).orElseThrow()), time.nowNanos() + 1);
      judgement.violations().forEach(wrong -> log.violated("%s", wrong));
      undecided = judgement.undecided();
    } catch (IllegalArgumentException noAnswer) {
      log.violated("answer: %s", noAnswer.getMessage());
    }
  }

  private static SortedMap<String, Versioned> content(StateStore store) {
    SortedMap<String, Versioned> content = new TreeMap<>();
    for (String key : store.firstKeys(100)) content.put(key, store.get(key).orElseThrow());
    return content;
  }
}
