package folkmoot.node.simulation;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.time.NodeClock;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.StoreCommand;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Requires that by the true time no lifetime ends more than a second early, while a majority of the
 * wall clocks is right. After all clocks have stepped, their new time is the true one.
 *
 * <p>It puts keys with a TTL, and reads from the log by which time each has begun. A lifetime of
 * any length could have begun there. So from then on neither that log nor the time of any node,
 * which fires timers, may gain more than a second on the true time.
 *
 * <p>Before the other workloads start, the monotonic clocks gain what 50 ppm give in two days. The
 * true time runs slow for that, since timers that fast would disturb elections.
 */
final class LifetimeJudge implements Workload {
  static final String KEYSPACE = "lifetimes";

  private static final long MOST_EARLY_MILLIS = 1000;
  private static final long TTL_MILLIS = 1500;
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final long GAIN_MILLIS = 9000;
  private static final long WRONG_MILLIS = 2500;
  private static final Duration STEP = Duration.ofMillis(50);
  private static final long GAIN_OF_A_STEP_MILLIS = 20;

  private final GroupsSimulation run;
  private final ServicesWorld world;
  private final List<SimulatedMachine> machines;
  private final boolean allClocksAreRight;

  /** The true time is so far ahead of the virtual one. No clock gets behind that. */
  private long aheadMillis = WRONG_MILLIS + GAIN_MILLIS;

  /** Of all lifetimes so far, the least time by which one has begun less the true time. */
  private long leastLeadMillis = Long.MAX_VALUE / 2;

  private int earliestIndex;
  private int entries;
  private long logMillis;
  private boolean hadWrongMajority;

  LifetimeJudge(GroupsSimulation run, ServicesWorld world) {
    this.run = run;
    this.world = world;
    this.machines = world.cluster().members();
    for (SimulatedMachine machine : machines) {
      machine.useTimeService();
      machine.skip(aheadMillis);
    }
    boolean hasOtherFaults = run.plan.has(WorkloadKind.WRONG_CLOCK, WorkloadKind.CLOCK_JUMPS);
    // Two wrong clocks may be a majority, and a single copy may start without hearing another one.
    int wrong =
        hasOtherFaults || run.plan.has(WorkloadKind.ALTER) ? 0 : world.chance().nextInt(3) - 1;
    machines.get(world.chance().nextInt(3)).skip(wrong * WRONG_MILLIS);
    this.allClocksAreRight = wrong == 0 && !hasOtherFaults;
  }

  @Override
  public void start() {
    create();
    put();
    look();
    while (aheadMillis > WRONG_MILLIS && world.log().none()) {
      run.go(STEP);
      aheadMillis -= GAIN_OF_A_STEP_MILLIS;
      machines.forEach(machine -> machine.skip(-GAIN_OF_A_STEP_MILLIS));
    }
    for (SimulatedMachine machine : machines)
      world.cluster().machines().drift(machine, 0.99 + 0.02 * world.chance().nextDouble());
    run.beganNanos = run.nowNanos();
  }

  /** A lifetime that was begun in doubt can end early only when the doubt has ended. */
  @Override
  public List<String> unfinished() {
    List<String> open = new ArrayList<>();
    for (SimulatedMachine machine : machines)
      if (clockOf(machine).filter(clock -> clock.doubtMillis() > 0).isPresent())
        open.add(machine + " doubts its time");
    return open;
  }

  private void create() {
    if (exists()) return;
    KeyspaceSettings settings =
        new KeyspaceSettings(
            RaftStrategy.RAFT.strategy(), KeyspaceSettings.USUAL, 1, new TreeSet<>());
    world.tellCatalog(
        new CatalogRequest.Create(KEYSPACE, settings, TIMEOUT, world.system().nobody()));
    world.within(300, this::create);
  }

  private boolean exists() {
    return world.catalogs().latest().find(KEYSPACE).isPresent();
  }

  private void put() {
    if (world.isHealed()) return;
    world.within(run.beganNanos == 0 ? 3000 : 300, this::put);
    boolean isStepping =
        machines.stream().anyMatch(machine -> machine.wallMillis() < trueMillis() - WRONG_MILLIS);
    if (isStepping) return;
    byte[] sent = ByteBuffer.allocate(Long.BYTES).putLong(trueMillis()).array();
    Operation put = new Operation.PutFor("k", sent, TTL_MILLIS, new WriteConcern.Majority());
    RequestOptions options = RequestOptions.of(TIMEOUT);
    world
        .anyNode()
        .map(node -> node.actors.client)
        .ifPresent(store ->
            store
                .keyspaces()
                .find(KEYSPACE)
                .ifPresent(keyspace -> store.execute(keyspace, put, options, answer -> {})));
  }

  private void look() {
    hadWrongMajority |=
        machines.stream().filter(machine -> machine.wallMillis() > trueMillis()).count() > 1;
    if (hadWrongMajority) return;
    world.after(STEP, this::look);
    if (exists()) world.invariants().find(world.group(KEYSPACE)).ifPresent(this::read);
    for (SimulatedMachine machine : machines)
      clockOf(machine)
          .filter(NodeClock::isKnown)
          .ifPresent(clock -> requireNoEarlyEnd(machine.toString(), clock.wallMillis()));
  }

  private void read(RaftInvariants group) {
    for (List<LogEntry> log = group.committed(); entries < log.size(); entries++) {
      LogEntry entry = log.get(entries);
      logMillis = Math.max(logMillis, entry.timeMillis());
      requireNoEarlyEnd("entry " + entry.index(), logMillis);
      StoreCommand command = History.command(entry).orElse(null);
      if (command instanceof StoreCommand.Once once) command = once.change();
      if (command instanceof StoreCommand.PutFor put) begin(put);
    }
  }

  private void begin(StoreCommand.PutFor put) {
    long begunMillis = logMillis + put.ttlMillis() - TTL_MILLIS;
    long leadMillis = begunMillis - ByteBuffer.wrap(put.value()).getLong();
    if (leadMillis < leastLeadMillis) {
      leastLeadMillis = leadMillis;
      earliestIndex = entries + 1;
    }
    world.count("lifetime_judged");
    if (put.ttlMillis() <= TTL_MILLIS + MOST_EARLY_MILLIS) return;
    world.count("lifetime_in_doubt");
    world
        .log()
        .check(!allClocksAreRight, "lifetimes: a key gets %s ms without a cause", put.ttlMillis());
  }

  private void requireNoEarlyEnd(String where, long millis) {
    long earlyMillis = millis - trueMillis() - leastLeadMillis;
    world
        .log()
        .check(
            earlyMillis <= MOST_EARLY_MILLIS,
            "lifetimes: by the time of %s, the lifetime of entry %s ends %s ms early",
            where,
            earliestIndex,
            earlyMillis);
  }

  private long trueMillis() {
    return world.wallMillis() + aheadMillis;
  }

  private Optional<NodeClock> clockOf(SimulatedMachine machine) {
    return world.cluster().node(machine).map(node -> node.actors.clock);
  }
}
