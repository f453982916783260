package folkmoot.node.simulation;

import folkmoot.node.pbft.PbftEngine;
import folkmoot.node.simulation.SeededAdversary.Mood;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SimulatedNetwork.Weather;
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

/**
 * As a {@link Simulation}, of a PBFT group in which up to f members are faulty in any way, while
 * the others crash, lose what was not synced, and are cut off.
 *
 * <p>{@code --strategy pbft} simulates one PBFT group of four or seven members. On most seeds, as
 * many members are faulty as the group tolerates: one of four, two of seven.
 *
 * <ul>
 *   <li><b>a member lies:</b> It withholds and repeats messages, and signs messages with a wrong
 *       view, number, digest or result. As the primary it proposes different blocks to different
 *       members. Some faulty members say nothing at all.
 *   <li><b>twins:</b> Two machines have the key of one member and a disk each. Every other member
 *       hears one of them, or both.
 *   <li><b>crashes:</b> One member or all of them stop, also during a view change, and lose data
 *       that was not synced.
 *   <li><b>lost data:</b> The log of one member is damaged. This happens only if no member lies.
 *   <li><b>the rest:</b> Processes pause, disks are slow or fail, clocks are wrong, and the network
 *       is partitioned or loses, repeats and reorders messages.
 *   <li><b>exchanges:</b> On even seeds, members are exchanged for other nodes, the last time while
 *       the group is idle. Some exchanges get another target or are cancelled. Nodes learn the
 *       catalog late, and restart with an older one. If no member is faulty yet, one node dies for
 *       good or loses its disk.
 * </ul>
 *
 * <p>For the last 40 virtual seconds all is healed, but faulty members stay faulty. The simulation
 * checks:
 *
 * <ul>
 *   <li>After every step: no two correct members have executed different blocks. None of them
 *       contradicts what it has signed before, or sends a message before the data for it is on its
 *       disk.
 *   <li>A member that starts again finds all in its log that it still needs.
 *   <li>No member takes over a state that only faulty members offer.
 *   <li>At the end, every client of a correct node is served, all correct members have the same
 *       state, and the answers of the clients are linearizable.
 *   <li>Every exchange ends. The old members execute no block after the stop sign that ends their
 *       epoch. The new members begin only when a quorum of them has stored the last state.
 * </ul>
 */
public final class PbftSimulation extends SimulationDriver {

  /** With a twin there are nine machines, whose names sort as their numbers do. */
  private static final int MOST_NODES = 8;

  private static final Duration HEALED = Duration.ofSeconds(40);

  /** How long the state must be the same everywhere at the end. */
  private static final Duration QUIET = Duration.ofSeconds(4);

  private static final Duration LAST_WORDS = Duration.ofMillis(600);

  /** Members accept a time that is so far ahead. It also bounds the errors of their clocks. */
  private static final long MOST_AHEAD_MILLIS = 20_000;

  /**
   * Describes a run.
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

  private final Plan plan;
  private final Weather healed;
  private final int nodes;
  private final int spares;
  private final boolean viaGateway;
  private final SortedMap<String, SeededAdversary> adversaries = new TreeMap<>();
  private final String conditions;
  private final PbftEpochs epochs;
  private final PbftOperator operator;
  private final PbftCluster cluster;
  private final PbftFaults faults;
  private int absences;
  private boolean restartsOften;
  private final List<Judges.Ended> ended = new ArrayList<>();

  private PbftSimulation(long seed, Plan plan, Optional<Consumer<String>> trace, Weather healed) {
    super(seed, trace);
    this.healed = healed;
    this.plan = plan;
    Random random = lots.of("conditions", 0);
    nodes = plan.nodes().orElse(random.nextInt(8) == 0 ? 7 : 4);
    spares = plan.exchanges() && seed % 2 == 0 ? Math.min(3, MOST_NODES - nodes) : 0;
    drawAdversaries(random);
    Optional<Twins> twins = drawTwins(lots.of("twins", 0));
    viaGateway = seed % 3 == 0;
    epochs = new PbftEpochs(log, new TreeSet<>(adversaries.keySet()), this::storeOf);
    Machines.Settings machines =
        Machines.Settings.draw(nodes + spares + (twins.isPresent() ? 1 : 0), 3000, random);
    // Only the direct transport can bring one message to both twins.
    if (twins.isPresent()) world.network().smallLinks(Optional.empty());
    boolean hasRealCatalog =
        machines.machines() == nodes && lots.of("real catalog", 0).nextBoolean();
    boolean hasFullHeap = keepsNoBatches(seed) && lots.of("full heap", 0).nextBoolean();
    cluster =
        new PbftCluster(
            world,
            machines,
            new PbftCluster.Parts(
                nodes,
                twins,
                plan.rules(),
                adversaries,
                epochs,
                new StateMachineSettings(
                    new int[] {500, 4096, 1 << 20}[random.nextInt(3)], Duration.ofMillis(700)),
                keepsNoBatches(seed) ? 0 : PbftEngine.KEPT_BYTES,
                hasFullHeap,
                hasRealCatalog));
    int faultPause = new int[] {400, 1500, 5000}[random.nextInt(3)];
    faults = new PbftFaults(world, cluster.machines(), plan.selection(), faultPause);
    operator =
        new PbftOperator(
            world,
            cluster,
            faults,
            epochs,
            IntStream.rangeClosed(1, nodes + spares).mapToObj(node -> "node-" + node).toList());
    conditions =
        String.format(
            Locale.ROOT,
            "[nodes=%d, spares=%d, faulty=%s, twins=%s, drift=%s, skew=%d, pause=%d, gateway=%s, realCatalog=%s]",
            nodes,
            spares,
            adversaries.keySet(),
            twins.isPresent(),
            machines.maxDrift(),
            machines.wallSkewMillis(),
            faultPause,
            viaGateway,
            hasRealCatalog);
  }

  /** On such a seed, a member that misses a stable checkpoint must fetch the state. */
  static boolean keepsNoBatches(long seed) {
    return new SeededRandom(seed).of("kept batches", 0).nextInt(3) == 0;
  }

  private Optional<StateStore> storeOf(String nodeId) {
    return cluster.storeOf(nodeId);
  }

  /** Runs one seed to its end, or to the first violation. */
  public static Simulation.Report run(long seed, Plan plan) {
    return new PbftSimulation(seed, plan, Optional.empty(), Weather.FAIR).runSeed();
  }

  /** Runs one seed, and gives {@code trace} a line for each event. */
  public static Simulation.Report run(long seed, Plan plan, Optional<Consumer<String>> trace) {
    return new PbftSimulation(seed, plan, trace, Weather.FAIR).runSeed();
  }

  /** Runs one seed whose network has this weather when all else is healed. */
  static Simulation.Report runWith(long seed, Plan plan, Weather healed) {
    return new PbftSimulation(seed, plan, Optional.empty(), healed).runSeed();
  }

  /** Runs a seed in which a correct member is down three times, each time for four seconds. */
  static Simulation.Report runWithAbsences(long seed, Plan plan) {
    PbftSimulation simulation = new PbftSimulation(seed, plan, Optional.empty(), Weather.FAIR);
    simulation.absences = 3;
    return simulation.runSeed();
  }

  /** Runs a seed in which members restart so briefly that the group orders many batches. */
  static Simulation.Report runWithRestarts(long seed, Plan plan) {
    PbftSimulation simulation = new PbftSimulation(seed, plan, Optional.empty(), Weather.FAIR);
    simulation.restartsOften = true;
    return simulation.runSeed();
  }

  private void planRestarts() {
    Random chance = lots.of("restarts", 0);
    for (int millis = 1000; millis < plan.faulty().toMillis(); millis += chance.nextInt(3000)) {
      List<SimulatedMachine> victims =
          chance.nextInt(5) == 0
              ? cluster.members()
              : List.of(cluster.members().get(chance.nextInt(nodes)));
      world.after(millis, () -> victims.forEach(machine -> cluster.machines().crash(machine, 50)));
    }
  }

  private void crashACorrectMember() {
    cluster.machines().crash(cluster.members().get(machines(false).get(0)), 4000);
  }

  @Override
  Setup setup() {
    return new Setup(cluster, faults, conditions);
  }

  @Override
  void disturb() {
    for (int absence = 0; absence < absences; absence++)
      world.after(1000 + 6000 * absence, this::crashACorrectMember);
    if (restartsOften) planRestarts();
    Random rot = lots.of("rots", 0);
    boolean rots = adversaries.isEmpty() && rot.nextBoolean() && (spares == 0 || rot.nextBoolean());
    if (spares > 0) {
      adversaries.values().forEach(SeededAdversary::lieAboutEpochs);
      operator.begin(adversaries.isEmpty() && !rots);
    }
    for (int user = 1; user <= plan.users(); user++)
      start(new PbftUser(cluster, "user-" + user, "k", machines(false), viaGateway, ended));
    // Faulty nodes are clients, too. Nobody judges what they are told.
    PbftUser ofLiars =
        new PbftUser(cluster, "user-of-liars", "lie", machines(true), false, new ArrayList<>());
    if (!adversaries.isEmpty()) ofLiars.start();
    faults.begin(epochs);
    if (rots) faults.rot(cluster.members().get(lots.of("rots", 1).nextInt(nodes)));
    go(plan.faulty().minus(LAST_WORDS));
    loseLastWords();
    go(LAST_WORDS);
    ofLiars.stop();
  }

  private List<Integer> machines(boolean faulty) {
    return IntStream.range(0, nodes + spares)
        .filter(node -> adversaries.containsKey("node-" + (node + 1)) == faulty)
        .boxed()
        .toList();
  }

  @Override
  void settle() {
    world.network().weather(healed);
    if (lots.of("silence", 0).nextBoolean())
      adversaries.values().forEach(SeededAdversary::fallSilent);
    if (spares > 0)
      world
          .time()
          .laterForNobody(plan.healed().dividedBy(2).toNanos(), operator::exchangeWhileIdle);
    go(plan.healed().minus(QUIET));
    if (!areAllServed()) return;
    go(QUIET);
    if (spares > 0) {
      goUntil(
          () -> cluster.group().move().isEmpty() && executedNumbers().size() == 1,
          Duration.ofSeconds(1),
          40);
      if (log.none())
        log.check(
            cluster.group().move().isEmpty(),
            "liveness: the exchange does not end: %s",
            cluster.group());
    }
    goUntil(() -> executedNumbers().size() == 1, Duration.ofMillis(5), 200);
  }

  @Override
  void judge() {
    epochs.of(Epoch.of(cluster.group())).judgeViews(executed().keySet());
    log.check(
        executedNumbers().size() == 1,
        "liveness: the correct members have executed %s",
        executed());
    SortedSet<Long> hashes = new TreeSet<>();
    for (String member : executed().keySet())
      storeOf(member).ifPresent(store -> hashes.add(store.contentHash()));
    log.check(hashes.size() == 1, "agreement: the states have the hashes %s", hashes);
    StateStore store = storeOf(executed().firstKey()).orElseThrow();
    long aheadMillis = store.logTime() - nowNanos() / 1_000_000;
    log.check(
        aheadMillis <= MOST_AHEAD_MILLIS, "time: the state is %s ms ahead of time", aheadMillis);
    SortedMap<String, Versioned> content = new TreeMap<>();
    for (String key : store.firstKeys(100)) content.put(key, store.get(key).orElseThrow());
    try {
      judgeHistory(ended, Optional.of(content), "");
    } catch (IllegalArgumentException noAnswer) {
      log.violated("answer: %s", noAnswer.getMessage());
    }
    // Most batches are ordered after the faults, and a log shows what it lacks only at a start.
    cluster.members().forEach(machine -> cluster.machines().crash(machine, 50));
    go(Duration.ofSeconds(1));
  }

  @Override
  Totals totals() {
    if (epochs.convictions() > 0)
      cluster.machines().counts().put("convicted", epochs.convictions());
    List<Judges.Ended> answered =
        ended.stream()
            .filter(each -> each.reply().filter(reply -> !reply.nothingApplied()).isPresent())
            .toList();
    long writes = answered.stream().filter(each -> each.operation().changes()).count();
    return new Totals(
        ended.size(), writes, ended.size() - answered.size(), 0, (int) epochs.viewChanges());
  }

  private void drawAdversaries(Random chance) {
    int most = (nodes - 1) / 3;
    int count = chance.nextInt(spares > 0 ? 2 : 4) == 0 ? 0 : most;
    while (adversaries.size() < count) {
      String nodeId = "node-" + (1 + chance.nextInt(nodes));
      Mood mood = List.of(Mood.values()).get(chance.nextInt(Mood.values().length - 1));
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

  /** Often what members said last before all is healed is lost, or all of them were stopped. */
  private void loseLastWords() {
    int lot = lots.of("last words", 0).nextInt(3);
    if (lot == 0) world.network().weather(new Weather(1, 0, 0, 20));
    if (lot == 1)
      for (SimulatedMachine machine : cluster.machines().members())
        cluster.machines().crash(machine, (int) LAST_WORDS.toMillis());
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
}
