package folkmoot.node.raft;

import folkmoot.node.journal.FreeSpace;
import folkmoot.node.raft.RaftMeters.GaugeName;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineRef;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.HangingDisk;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.NodeStatus.Percentiles;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.metrics.Distribution;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.LagClock;
import folkmoot.protocol.monitor.Latencies;
import folkmoot.protocol.monitor.LatencyRecorder;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.TermStart;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.typed.ActorRef;

/** What a replica counts and measures of itself, and tells when it is asked. */
final class ReplicaStats {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final int TERMS_REPORTED = 5;

  /** A status waits so long for the state machine, which is half the time of a readiness probe. */
  private static final long SUMMARY_NANOS = Duration.ofMillis(500).toNanos();

  private static final long RECENT_SIZE_NANOS = Duration.ofMinutes(1).toNanos();

  private record Asked(ClientRequest request, boolean wantsKeys, long sinceNanos) {}

  private final Replica replica;
  private final StateMachineRef stateMachine;
  private final RaftReplica.NodeFacts facts;
  private final RaftMeters meters;
  private final SortedMap<Long, Asked> asked = new TreeMap<>();

  /** When a leader appended, and when this replica learned of commits. */
  private final IndexTimes appends = new IndexTimes();

  private final IndexTimes commits = new IndexTimes();
  private final LatencyRecorder recentCommits = new LatencyRecorder();

  /**
   * Under load, {@code appends} reaches back only a second or two. This clock covers longer lags.
   */
  private LagClock lagClock = new LagClock();

  private Optional<String> leaderId = Optional.empty();

  /** The term whose leader this replica knows, or 0. */
  private long ledTerm;

  /** When a term last began while this replica had a leader, as it does in a transfer. */
  private OptionalLong transferNanos = OptionalLong.empty();

  private long firstOwnIndex;
  private long token;
  private long lastSize;
  private OptionalLong sizeNanos = OptionalLong.empty();

  ReplicaStats(Replica replica, StateMachineRef stateMachine, RaftReplica.NodeFacts facts) {
    this.replica = replica;
    this.stateMachine = stateMachine;
    this.facts = facts;
    this.meters = replica.meters();
  }

  void leaderIs(Optional<String> current) {
    if (current.isEmpty() && ledTerm > 0 && replica.term() > ledTerm)
      transferNanos = OptionalLong.of(replica.clock().nanos());
    ledTerm = current.isPresent() ? replica.term() : 0;
    if (current.isEmpty() || current.equals(leaderId)) return;
    leaderId = current;
    meters.leadershipChanges.add(1);
  }

  /** The replica leads now. It measures latencies only of entries that it appends itself. */
  void leads() {
    firstOwnIndex = replica.log().lastIndex() + 1;
    appends.clear();
    lagClock = new LagClock();
  }

  void appended(long lastIndex) {
    appends.note(lastIndex, replica.clock().nanos());
  }

  /** A follower has confirmed the log up to here. */
  void confirmed(long matchIndex) {
    if (matchIndex < firstOwnIndex) return;
    long now = replica.clock().nanos();
    meters.replicationLag.record(now - appends.when(matchIndex, now));
  }

  /** Those that were proposed together are timed together. */
  void committed(Iterable<PendingWrites.Write> writes) {
    long now = replica.clock().nanos();
    long proposed = 0;
    long together = 0;
    for (PendingWrites.Write write : writes) {
      if (write.proposedNanos() != proposed) {
        timeCommits(now - proposed, together);
        proposed = write.proposedNanos();
        together = 0;
      }
      together++;
    }
    timeCommits(now - proposed, together);
  }

  private void timeCommits(long nanos, long writes) {
    if (writes == 0) return;
    meters.operationsCommitted.add(writes);
    meters.commitLatency.record(nanos, writes);
    recentCommits.record(nanos, writes);
  }

  /** This replica holds the log to be committed up to here. */
  void committedTo(long index) {
    commits.note(index, replica.clock().nanos());
  }

  /**
   * Returns when this replica learned that an unapplied entry is committed, or else the fallback.
   */
  long committedNanos(long index, long fallback) {
    return commits.when(index, fallback);
  }

  /** The state machine has applied what is after {@code before}, up to an index. */
  void applied(long before, long throughIndex) {
    long now = replica.clock().nanos();
    commits.take(
        before,
        throughIndex,
        (entries, committed) -> meters.applyLatency.record(now - committed, entries));
  }

  /** Tells what goes up and down. */
  void sample(long unappliedBytes) {
    if (isAsked()) answerOverdue();
    DurableLog log = replica.log();
    PendingWrites pending = replica.pending();
    meters.role(replica.role().shown());
    meters.set(GaugeName.TERM, replica.term());
    meters.set(GaugeName.COMMIT_INDEX, replica.commitIndex());
    meters.set(GaugeName.APPLIED_INDEX, replica.appliedIndex());
    meters.set(GaugeName.FIRST_INDEX, log.terms().base().index() + 1);
    meters.set(GaugeName.LAST_INDEX, log.lastIndex());
    meters.set(GaugeName.DURABLE_INDEX, log.durableIndex());
    meters.set(GaugeName.PROPOSALS, replica.role().waitingProposals());
    meters.set(GaugeName.PENDING_WRITES, pending.size());
    meters.set(GaugeName.PENDING_BYTES, pending.bytes());
    meters.set(GaugeName.UNAPPLIED_BYTES, unappliedBytes);
    meters.set(GaugeName.WAITING_READS, replica.reads().size() + replica.role().waitingReads());
  }

  /** Answers the monitor. */
  void report(ActorRef<EngineReport> monitor) {
    String group = replica.settings().group();
    if (group.equals(Keyspace.SYSTEM))
      monitor.tell(new EngineReport.DiskSpace(replica.health().room().shown()));
    Latencies latencies = recentCommits.take();
    if (latencies.count() > 0) monitor.tell(new EngineReport.Commits(latencies));

    List<ReplicaReport.Term> terms = new ArrayList<>();
    for (TermStart start :
        replica.appliedTerms().latestStarts(replica.log().terms(), TERMS_REPORTED))
      terms.add(new ReplicaReport.Term(start.term(), start.index()));
    List<ReplicaReport.Stage> stages =
        List.of(
            new ReplicaReport.Stage("appended", replica.log().lastIndex()),
            new ReplicaReport.Stage(ReplicaReport.COMMITTED, replica.commitIndex()),
            new ReplicaReport.Stage("applied", replica.appliedIndex()),
            new ReplicaReport.Stage("compacted", replica.log().terms().base().index()));
    ReplicaRole role = replica.role();
    role.moving().ifPresent(monitor::tell);
    monitor.tell(
        new ReplicaReport(
            group,
            role.shown(),
            replica.term(),
            role.leaderId(),
            stages,
            terms,
            role.followerLags(),
            false,
            replica.holds().state().holds().stream()
                .findFirst()
                .filter(any -> role.shown() == Role.LEADER)
                .map(oldest -> replica.logMillis() - oldest.sinceMillis())));
  }

  /** Tells how far the followers of this leader are behind. */
  List<ReplicaReport.Peer> lags(
      Collection<Voter> followers,
      ToLongFunction<Voter> matchIndex,
      Predicate<Voter> awaitsSnapshot) {
    long now = replica.clock().nanos();
    long last = replica.log().lastIndex();
    long slowest = last;
    List<ReplicaReport.Peer> lags = new ArrayList<>();
    for (Voter follower : followers) {
      long match = matchIndex.applyAsLong(follower);
      slowest = Math.min(slowest, match);
      long millis =
          Math.max(
              (long) ((now - appends.when(match + 1, now)) / NANOS_PER_MILLI),
              lagClock.lagMillis(match, now));
      // A follower that has not answered in this term may have all entries of earlier terms.
      long behind = last - (match == 0 ? firstOwnIndex - 1 : match);
      lags.add(
          new ReplicaReport.Peer(follower.nodeId(), behind, millis, awaitsSnapshot.test(follower)));
    }
    lagClock.sample(last, slowest, now);
    return lags;
  }

  void describe(ClientRequest request, int keys) {
    if (facts.health().hangingCall().isPresent()) {
      answerFromMemory(request);
      return;
    }
    token++;
    asked.put(token, new Asked(request, keys > 0, replica.clock().nanos()));
    stateMachine.summarize(token, keys);
  }

  boolean isAsked() {
    return !asked.isEmpty();
  }

  /**
   * A state machine that is busy, as in a write stall, does not make its node unready. The answer
   * has its last count of keys, so that must be recent.
   */
  private void answerOverdue() {
    long now = replica.clock().nanos();
    if (sizeNanos.isEmpty() || now - sizeNanos.getAsLong() > RECENT_SIZE_NANOS) return;
    for (Iterator<Asked> all = asked.values().iterator(); all.hasNext(); ) {
      Asked each = all.next();
      if (now - each.sinceNanos() < SUMMARY_NANOS) return;
      if (each.wantsKeys() && !facts.health().isLate()) continue;
      all.remove();
      answerFromMemory(each.request());
    }
  }

  private void answerFromMemory(ClientRequest request) {
    answer(
        request,
        new StateMachine.Summary(
            0, lastSize, List.of(), replica.appliedIndex(), OptionalLong.empty()));
  }

  void summarized(StateMachine.Summary summary) {
    lastSize = summary.size();
    sizeNanos = OptionalLong.of(replica.clock().nanos());
    Asked waiting = asked.remove(summary.token());
    if (waiting != null) answer(waiting.request(), summary);
  }

  private void answer(ClientRequest request, StateMachine.Summary summary) {
    ReplicaView view = replica.transitions().view();
    String notReady = notReady(view);
    request
        .replyTo()
        .tell(
            new NodeStatus(
                request.requestId(),
                replica.self().nodeId(),
                view.role(),
                view.term(),
                view.leaderId(),
                notReady.isEmpty(),
                notReady,
                summary.size(),
                summary.firstKeys(),
                replicas(),
                replica.configuration().size(),
                canLoseMoreNodes(),
                view.commitIndex(),
                summary.appliedIndex(),
                replica.log().terms().size(),
                Optional.of(replica.health().room().shown()),
                meters.operationsCommitted.total(),
                meters.leadershipChanges.total(),
                facts.networkErrors(),
                percentiles(meters.commitLatency),
                percentiles(meters.replicationLag)));
  }

  private List<String> replicas() {
    SortedSet<String> nodes = new TreeSet<>(replica.peers().byNode().keySet());
    nodes.add(replica.self().nodeId());
    return List.copyOf(nodes);
  }

  private String notReady(ReplicaView view) {
    Optional<String> hanging = facts.health().hangingCall();
    if (hanging.isPresent()) return HangingDisk.reason(hanging.get());
    if (replica.health().room() != FreeSpace.AMPLE) return ClientReply.DiskFull.REASON;
    if (replica.recovery().isUnderWay()) {
      return "the log on this disk was damaged: the node has no vote until it has all of it again";
    }
    if (replica.rebuild().isOn()) return StateRebuild.REASON;
    // Spares and some members keep the catalog without a vote.
    if (view.role() == Role.LEARNER && !replica.settings().group().equals(Keyspace.SYSTEM)) {
      return "this disk has no vote in the cluster: the node observes until it is made a member";
    }
    return view.leaderId().isEmpty() && !awaitsTransfer() ? "no leader is known" : facts.notReady();
  }

  /** A gateway waits for the next leader, so a transfer must not make all nodes unready at once. */
  private boolean awaitsTransfer() {
    return transferNanos.isPresent()
        && replica.clock().nanos() - transferNanos.getAsLong()
            < replica.settings().timing().electionMax().toNanos();
  }

  private int canLoseMoreNodes() {
    Configuration configuration = replica.configuration();
    SortedSet<Voter> heard = facts.votersHeard();
    int alive =
        replica.role() instanceof Leader leader
            ? leader.votersHeard()
            : (int)
                configuration.voters().stream()
                    .filter(voter -> voter.equals(replica.self()) || heard.contains(voter.disk()))
                    .count();
    for (Voter voter : configuration.voters())
      if ((voter.equals(replica.self()) || heard.contains(voter.disk()))
          && !facts.diskOf(voter.nodeId()).storesWritesOf(replica.settings().group())) alive--;
    return Math.max(0, alive - Configuration.majority(configuration.size()));
  }

  private static Percentiles percentiles(Distribution nanos) {
    return new Percentiles(millis(nanos, 50), millis(nanos, 95), millis(nanos, 99));
  }

  private static double millis(Distribution nanos, double percent) {
    return nanos.percentile(percent) / NANOS_PER_MILLI;
  }
}
