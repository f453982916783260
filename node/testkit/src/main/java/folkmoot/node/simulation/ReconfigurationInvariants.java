package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Judges how the voters of one group change (Raft §6, thesis §4). It derives each configuration
 * from the logs, never from what a replica believes.
 */
final class ReconfigurationInvariants {
  /** A leader that was paused for so long has stepped down, so it can only have rested. */
  private static final long RESTED_NANOS =
      Conditions.TIMING.checkQuorum().plusMillis(300).toNanos();

  private record Round(long term, long nanos) {}

  private final ViolationLog findings;
  private final LogInvariants logs;
  private final Durability durability;
  private final ConfigurationEntry founders;

  /** All configurations that any leader has appended. */
  private final TreeMap<LogPosition, ConfigurationEntry> appended = new TreeMap<>();

  private final TreeMap<Long, Configuration> committed = new TreeMap<>();
  private final SortedMap<Voter, Configuration> believed = new TreeMap<>();

  /** The replicas that know of a move, each with its last round since then. */
  private final SortedMap<Voter, Round> moving = new TreeMap<>();

  private final SortedSet<Voter> unthrottled = new TreeSet<>();
  private final SortedMap<Voter, Long> learnedNanos = new TreeMap<>();
  private final SortedMap<Voter, Long> spokeNanos = new TreeMap<>();
  private final Consumer<Voter> onStep;

  /**
   * @param onStep is told of each leader that appends a configuration, or begins to leave
   */
  ReconfigurationInvariants(
      ViolationLog findings,
      LogInvariants logs,
      Durability durability,
      Configuration founders,
      Consumer<Voter> onStep) {
    this.findings = findings;
    this.logs = logs;
    this.durability = durability;
    this.onStep = onStep;
    this.founders = new ConfigurationEntry(0, founders);
    committed.put(0L, founders);
  }

  Configuration committed() {
    return committed.lastEntry().getValue();
  }

  /** Returns the voters of which a majority has a committed entry: in joint mode the new ones. */
  SortedSet<Voter> votersAt(long index) {
    return committed.floorEntry(index).getValue().staying();
  }

  int changes() {
    return committed.size() - 1;
  }

  /** Returns the last configuration of a log before an index, and where it is. */
  private Map.Entry<LogPosition, ConfigurationEntry> last(Voter self, long before) {
    List<Long> log = logs.of(self);
    for (Map.Entry<LogPosition, ConfigurationEntry> each : appended.descendingMap().entrySet()) {
      long index = each.getKey().index();
      if (index < before && index <= log.size() && log.get((int) index - 1) == each.getKey().term())
        return each;
    }
    return Map.entry(new LogPosition(0, 0), founders);
  }

  /** Returns the configuration by which a replica goes, once it has opened its log. */
  Optional<Configuration> believedBy(Voter replica) {
    return Optional.ofNullable(believed.get(replica));
  }

  void opened(Voter self) {
    believed.remove(self);
    moving.remove(self);
  }

  void configured(Voter self, Configuration configuration) {
    believed.put(self, configuration);
    checkBelief(self);
  }

  /** A replica goes by the last configuration in its log. */
  void checkBelief(Voter self) {
    Configuration ofLog = last(self, Long.MAX_VALUE).getValue().configuration();
    findings.check(
        ofLog.equals(believed.get(self)),
        "configuration: %s goes by %s, and its log says %s",
        self,
        believed.get(self),
        ofLog);
  }

  void appended(Voter self, LogEntry entry) {
    if (entry.kind() != LogEntry.Kind.CONFIGURATION) return;
    ConfigurationEntry next = ConfigurationEntry.of(entry);
    if (appended.putIfAbsent(new LogPosition(entry.term(), entry.index()), next) != null) return;
    findings.note("%s appends %s: %s", self, entry, next);
    Map.Entry<LogPosition, ConfigurationEntry> before = last(self, entry.index());
    long firstOfTerm = logs.of(self).indexOf(entry.term()) + 1L;
    findings.check(
        logs.commitOf(self).orElseThrow() >= Math.max(firstOfTerm, before.getKey().index()),
        "thesis §4.1: %s appends %s before its first entry and the last configuration are committed",
        self,
        next);
    findings.check(
        next.revision() >= before.getValue().revision(),
        "revision: %s goes back from %s to %s",
        self,
        before.getValue(),
        next);
    if (next.configuration().isJoint())
      checkStep(next.configuration(), logs.entry(entry.term(), firstOfTerm).orElseThrow());
    if (next.configuration().isJoint()) checkAlive(self, next.configuration().majorities().get(1));
    onStep.accept(self);
  }

  /** A majority of the new voters has spoken since the leader learned of the move. */
  private void checkAlive(Voter leader, SortedSet<Voter> voters) {
    findings.check(
        Configuration.of(voters)
            .isQuorum(voter ->
                voter.equals(leader)
                    || spokeNanos.getOrDefault(voter, 0L) >= learnedNanos.get(leader)),
        "step: %s relies on %s, and most of them were silent since the move began",
        leader,
        voters);
  }

  private void checkStep(Configuration joint, LogEntry firstOfTerm) {
    SortedSet<Voter> from = joint.majorities().get(0);
    SortedSet<Voter> to = joint.majorities().get(1);
    findings.check(
        joint.size() < 3 || joint.isQuorum(voter -> from.contains(voter) && to.contains(voter)),
        "step: the voters that stay are no majority of %s",
        joint);
    for (Voter voter : to)
      findings.check(
          from.contains(voter) || durability.everHad(voter, firstOfTerm),
          "thesis §4.2.1: %s becomes a voter, and lacks %s",
          voter,
          firstOfTerm);
  }

  void committed(LogEntry entry) {
    if (entry.kind() == LogEntry.Kind.CONFIGURATION)
      committed.put(entry.index(), ConfigurationEntry.of(entry).configuration());
    Configuration needed =
        committed.getOrDefault(entry.index(), Configuration.of(votersAt(entry.index())));
    findings.check(
        needed.isQuorum(voter -> durability.everHad(voter, entry)),
        "durability: %s is committed without a majority of %s",
        entry,
        needed);
  }

  void removed(Voter self) {
    findings.check(
        !committed.floorEntry(logs.commitOf(self).orElseThrow()).getValue().isVoter(self),
        "thesis §4.2.2: %s gives up before its removal is committed",
        self);
    onStep.accept(self);
  }

  void read(Voter self, long appliedIndex) {
    findings.check(
        appliedIndex > 0 || founders.configuration().isVoter(self),
        "new copy: %s answers a read from its empty state",
        self);
  }

  void moving(Voter self, boolean isMoving) {
    learnedNanos.put(self, findings.nowNanos());
    if (isMoving) moving.put(self, new Round(0, 0));
    else moving.remove(self);
  }

  /** An only voter goes on leading after a pause, in which it could send nothing. */
  void paused(Voter self, Duration span) {
    if (believed.get(self).voters().equals(Set.of(self)))
      moving.computeIfPresent(
          self, (same, last) -> new Round(last.term(), last.nanos() + span.toNanos()));
  }

  /**
   * @param factor of its timeouts: a leader that has backed off outlasts a longer pause
   */
  void round(Voter self, long term, int factor) {
    Round last = moving.replace(self, new Round(term, findings.nowNanos()));
    findings.check(
        last == null
            || last.term() != term
            || findings.nowNanos() - last.nanos() < factor * RESTED_NANOS,
        "rest: %s sends no heartbeats while its group moves",
        self);
  }

  void sent(Voter to, RaftMessage message) {
    spokeNanos.put(message.from(), findings.nowNanos());
    if (message instanceof RaftMessage.LiftThrottle) unthrottled.add(to);
  }

  void released(Voter self, Voter follower) {
    findings.check(
        unthrottled.remove(follower) || !moving.containsKey(self),
        "throttle: %s lets go of the log that %s needs, which is still slowed down",
        self,
        follower);
  }
}
