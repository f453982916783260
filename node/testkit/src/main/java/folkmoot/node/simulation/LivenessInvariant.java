package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SimulatedNetwork;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.simulation.machine.VirtualTime;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What must come about in the end: a leader that no majority answers gives up (thesis §6.2); and
 * once all is healed there is one leader, who stays, and everybody has everything.
 */
final class LivenessInvariant {
  /** How long the healed cluster must have been without an election at its end. */
  static final Duration QUIET = Duration.ofSeconds(2);

  private static final Duration LOOK = Duration.ofMillis(100);

  /** Check-quorum, its sweep, the slowest clock, and the way of a message. */
  private static final Duration PATIENCE =
      Conditions.TIMING.checkQuorum().plus(Duration.ofMillis(400));

  /** For so long after a pause a replica waits longer for others than usual. */
  private static final Duration CONVALESCENCE = Duration.ofSeconds(4);

  /** Who leads and runs says something far more often. */
  private static final Duration SILENCE = Conditions.TIMING.heartbeat().multipliedBy(4);

  /** How many messages a replica had sent when that was no longer what it had been before. */
  private record Speech(long count, long nanos) {}

  private final VirtualTime time;
  private final SimulatedNetwork network;
  private final ViolationLog findings;
  private final RaftCluster cluster;
  private final RaftInvariants invariants;
  private final SortedMap<String, Long> leadsSinceNanos = new TreeMap<>();
  private final SortedMap<Voter, Speech> speeches = new TreeMap<>();
  private final long spareEntries;
  private int termsBeforeQuiet;
  private long committedBeforeQuiet;
  private boolean healed;

  /**
   * @param spareEntries how many entries a log keeps for followers that are slow
   */
  LivenessInvariant(
      Machines.World world, RaftCluster cluster, RaftInvariants invariants, long spareEntries) {
    this.spareEntries = spareEntries;
    this.time = world.time();
    this.network = world.network();
    this.findings = world.findings();
    this.cluster = cluster;
    this.invariants = invariants;
  }

  private boolean leads(SimulatedMachine machine) {
    return machine.isAlive()
        && !machine.isClosing()
        && invariants.roleOf(machine.voter).filter(view -> view.role() == Role.LEADER).isPresent();
  }

  /** Looks every now and then whether somebody leads whom no majority can have answered. */
  void watchLeaders() {
    cluster.members().forEach(this::watch);
    time.laterForNobody(LOOK.toNanos(), this::watchLeaders);
  }

  private void watch(SimulatedMachine machine) {
    boolean ran = speaks(machine) && !machine.life().wasHeldWithin(CONVALESCENCE.toNanos());
    invariants.watchDisk(machine.voter, machine.isAlive() && !machine.isClosing() && ran);
    if (!leads(machine) || !ran) {
      leadsSinceNanos.remove(machine.life().name());
      return;
    }
    long since = leadsSinceNanos.computeIfAbsent(machine.life().name(), life -> time.nowNanos());
    Duration patience = PATIENCE.multipliedBy(invariants.timeoutFactor(machine.voter));
    long limit = time.nowNanos() - patience.toNanos();
    if (since > limit) return;
    long heard =
        cluster.members().stream()
            .filter(other ->
                other == machine || network.heardNanos(other.address(), machine.address()) >= limit)
            .count();
    findings.check(
        heard >= Configuration.majority(cluster.members().size()),
        "thesis §6.2: %s still leads, and only %s can have answered within %s",
        machine.voter,
        heard,
        patience);
  }

  /**
   * A replica that has failed, say because its state is damaged, leads nobody; but that it has is
   * known only when all its parts have ended, and one of them may wait for a disk that hangs.
   */
  private boolean speaks(SimulatedMachine machine) {
    long count = invariants.saidBy(machine.voter);
    Speech last = speeches.get(machine.voter);
    if (last == null || last.count() != count) {
      speeches.put(machine.voter, new Speech(count, time.nowNanos()));
      return true;
    }
    return time.nowNanos() - last.nanos() < SILENCE.toNanos();
  }

  /** Returns how many committed entries the slowest replica does not know of. */
  long backlog() {
    long committed = invariants.committed().size();
    return cluster.members().stream()
        .filter(SimulatedMachine::isAlive)
        .mapToLong(machine -> committed - invariants.commitOf(machine.voter).orElse(0L))
        .max()
        .orElse(0);
  }

  /** From now on there should be no election any more, and nobody needs what is committed. */
  void beginQuiet() {
    termsBeforeQuiet = invariants.termsLed();
    committedBeforeQuiet = invariants.committed().size();
  }

  void judge() {
    healed = true;
    findings.check(
        invariants.termsLed() == termsBeforeQuiet,
        "liveness: an election without a fault, %s terms led, %s before",
        invariants.termsLed(),
        termsBeforeQuiet);
    long leaders = cluster.members().stream().filter(this::leads).count();
    findings.check(leaders == 1, "liveness: %s leaders after all was healed", leaders);
    cluster.members().forEach(this::judge);
  }

  private void judge(SimulatedMachine machine) {
    if (machine.isLost()) return;
    if (!machine.isAlive()) {
      findings.violated("liveness: %s is down after all was healed", machine.voter);
      return;
    }
    findings.check(
        invariants.roleOf(machine.voter).filter(view -> view.role() == Role.RECOVERING).isEmpty(),
        "liveness: %s is not whole after all was healed",
        machine.voter);
    long committed = invariants.committed().size();
    long knows = invariants.commitOf(machine.voter).orElse(0L);
    findings.check(
        knows == committed,
        "liveness: %s knows %s of %s committed entries",
        machine.voter,
        knows,
        committed);
    long entries = committedBeforeQuiet - invariants.snapshots().baseOf(machine.voter);
    findings.check(
        entries <= spareEntries,
        "thesis §5.1: %s still keeps %s entries, and %s are enough",
        machine.voter,
        entries,
        spareEntries);
    SimulatedMachine first =
        cluster.members().stream().filter(SimulatedMachine::isAlive).findFirst().orElseThrow();
    findings.check(
        cluster.running(machine).store().appliedIndex() == committed
            && cluster.running(machine).store().contentHash()
                == cluster.running(first).store().contentHash(),
        "state machine safety: %s and %s have applied %s and %s of %s and differ",
        machine.voter,
        first.voter,
        cluster.running(machine).store().appliedIndex(),
        cluster.running(first).store().appliedIndex(),
        committed);
    for (SimulatedMachine other : cluster.members()) if (other.isAlive()) judgeSize(machine, other);
  }

  /** A size that lags is a lower bound. */
  private void judgeSize(SimulatedMachine machine, SimulatedMachine other) {
    StateStore own = cluster.running(machine).store();
    StateStore exact = cluster.running(other).store();
    if (!exact.isSizeExact() || exact.appliedIndex() != own.appliedIndex()) return;
    findings.check(
        own.size() <= exact.size() && (own.size() == exact.size() || !own.isSizeExact()),
        "the count of keys: %s has %s, and %s has %s",
        machine.voter,
        own.size(),
        other.voter,
        exact.size());
  }

  /**
   * How many acknowledged writes are gone: not in the log of whoever leads last, or, of the nodes
   * that are up, one's store has an older value of their key.
   */
  long lost(History history) {
    Optional<Voter> leader = invariants.lastLeader();
    if (leader.isEmpty()) return 0;
    List<Long> terms = invariants.logOf(leader.get());
    KeyTimeline timeline = new KeyTimeline(log(terms), invariants::outcome);
    return history.acknowledgedWrites().stream()
        .filter(write ->
            !History.isThere(
                    timeline, write.index(), write.client(), write.requestId(), write.operation())
                || (healed && !isInStores(write, timeline)))
        .count();
  }

  /** As far as its entries are known: a rule that is broken may invent some. */
  private List<LogEntry> log(List<Long> terms) {
    List<LogEntry> log = new ArrayList<>();
    for (int at = 0; at < terms.size(); at++) {
      Optional<LogEntry> entry = invariants.entry(terms.get(at), at + 1L);
      if (entry.isEmpty()) break;
      log.add(entry.get());
    }
    return log;
  }

  private boolean isInStores(History.Acknowledged write, KeyTimeline timeline) {
    for (String key : keysOf(write.operation())) {
      if (timeline.lastChange(key) > write.index()) continue;
      for (SimulatedMachine machine : cluster.members()) {
        if (!machine.isAlive()) continue;
        Optional<Long> version =
            cluster.running(machine).store().get(key).map(StateStore.Versioned::version);
        boolean isThere =
            write.operation() instanceof Operation.Delete
                ? version.isEmpty()
                : version.filter(found -> found == write.index()).isPresent();
        if (!isThere) return false;
      }
    }
    return true;
  }

  private static Collection<String> keysOf(Operation.Write write) {
    return switch (write) {
      case Operation.Put put -> List.of(put.key());
      case Operation.PutAll all -> all.updates().keySet();
      case Operation.PutFor put -> List.of(put.key());
      case Operation.Conditional when -> List.of(when.write().key());
      case Operation.Increment add -> List.of(add.key());
      // Which of its keys it wrote the client was not told; the bank is counted instead.
      case Operation.Transact _ -> List.of();
      case Operation.Delete delete -> List.of(delete.key());
      case Operation.Load _,
          Operation.Loading _,
          Operation.Bundle _,
          Operation.Holding _,
          Operation.OpenSession _,
          Operation.Rebase _,
          Operation.SkipPositions _,
          Operation.Checkpoint _ ->
          throw new IllegalArgumentException(
              "a write that the simulated clients do not make: " + write);
    };
  }

  /** What is there in the end, by key, of these keys. */
  SortedMap<String, StateStore.Versioned> content(Collection<String> keys) {
    SortedMap<String, StateStore.Versioned> content = new TreeMap<>();
    SimulatedMachine any =
        cluster.members().stream().filter(SimulatedMachine::isAlive).findFirst().orElseThrow();
    for (String key : keys) {
      cluster.running(any).store().get(key).ifPresent(found -> content.put(key, found));
    }
    return content;
  }
}
