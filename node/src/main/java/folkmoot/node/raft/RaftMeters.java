package folkmoot.node.raft;

import folkmoot.protocol.client.Role;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Distribution;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The metrics of a replica. Gauges are updated every 50 ms, counters and histograms once a batch.
 */
final class RaftMeters {
  /** The gauges without labels of their own. */
  enum GaugeName {
    TERM("term", "The current term."),
    COMMIT_INDEX("commit_index", "Last entry known to be committed."),
    APPLIED_INDEX("applied_index", "Last entry applied to the state."),
    FIRST_INDEX("first_index", "First entry that the log still has."),
    LAST_INDEX("last_index", "Last entry of the log, on the disk or not."),
    DURABLE_INDEX("durable_index", "Last entry on the disk of this node."),
    PROPOSALS("proposals", "Writes accepted and not yet appended."),
    PENDING_WRITES("pending_writes", "Writes whose clients wait for an answer."),
    PENDING_BYTES("pending_bytes", "Bytes of entries proposed and not yet applied."),
    UNAPPLIED_BYTES("unapplied_bytes", "Bytes given to the state machine and not yet applied."),
    WAITING_READS("waiting_reads", "Reads that wait for an index or the state machine.");

    private final String name;
    private final String help;

    GaugeName(String name, String help) {
      this.name = name;
      this.help = help;
    }
  }

  /** Why an operation is turned away. */
  enum Reason {
    NOT_LEADER,
    UNAVAILABLE,
    /** Too many bytes of writes wait. */
    WRITES_WAITING,
    /** Too many reads wait. */
    READS_WAITING,
    /** It is refused whenever it is asked. */
    INVALID
  }

  final Counter preVotesStarted;
  final Counter electionsStarted;
  final Counter electionsWon;
  final Counter leadershipChanges;
  final Counter operationsCommitted;
  final Counter repetitionsJoined;
  final Counter compactions;
  final Distribution commitLatency;
  final Distribution applyLatency;
  final Distribution replicationLag;
  final Gauge holds;
  private final Map<GaugeName, Gauge> levels = new EnumMap<>(GaugeName.class);
  private final Map<Reason, Counter> refusals = new EnumMap<>(Reason.class);
  private final Map<Role, Gauge> roles = new EnumMap<>(Role.class);
  private final SortedMap<String, Gauge> followerLags = new TreeMap<>();
  private final MeterFamily family;

  RaftMeters(Meters meters, String group) {
    family = MeterFamily.of(meters, "folkmoot_raft_", "group", group);
    preVotesStarted = family.counter("pre_votes_started", "Pre-votes that this replica started.");
    electionsStarted = family.counter("elections_started", "Elections that this replica started.");
    electionsWon = family.counter("elections_won", "Elections that this replica won.");
    leadershipChanges =
        family.counter(
            "leadership_changes", "New leaders that this replica saw, the first included.");
    operationsCommitted =
        family.counter(
            "operations_committed",
            "Writes of clients that were committed while this replica led.");
    repetitionsJoined =
        family.counter(
            "repetitions_joined",
            "Duplicate writes that came while the first one was under way; not appended again.");
    compactions = family.counter("compactions", "Log compactions.");
    commitLatency =
        family.seconds(
            "commit_latency",
            "Time from the proposal of a client's write to its commit, at the leader.");
    applyLatency =
        family.seconds(
            "apply_latency",
            "Time from the commit of an entry, as this replica learns of it, until it is applied.");
    replicationLag =
        family.seconds(
            "replication_lag",
            "Time from an append at the leader until a follower has confirmed it.");
    holds =
        MeterFamily.of(meters, "folkmoot_", "group", group)
            .gauge("holds", "Shares of transactions across partitions whose keys are held.");
    for (GaugeName level : GaugeName.values())
      levels.put(level, family.gauge(level.name, level.help));
    for (Reason reason : Reason.values()) {
      refusals.put(
          reason,
          family
              .with("reason", reason.name().toLowerCase(Locale.ROOT))
              .counter("refusals", "Operations that this replica refused, by reason."));
    }
    for (Role role : Role.values()) {
      if (role == Role.PEER) continue;
      roles.put(
          role,
          family
              .with("role", role.label())
              .gauge("role", "1 for the present role of this replica, else 0."));
    }
  }

  void refused(Reason reason) {
    refusals.get(reason).add(1);
  }

  void set(GaugeName level, long value) {
    levels.get(level).set(value);
  }

  void role(Role now) {
    roles.forEach((role, gauge) -> gauge.set(role == now ? 1 : 0));
  }

  void followerLag(String peer, long entries) {
    followerLags.computeIfAbsent(peer, this::lagOf).set(entries);
  }

  private Gauge lagOf(String peer) {
    return family
        .with("peer", peer)
        .gauge(
            "follower_lag_entries",
            "Entries that a follower has not confirmed; 0 if this replica does not lead.");
  }

  /** This replica does not lead any more. */
  void noFollowers() {
    followerLags.values().forEach(gauge -> gauge.set(0));
  }
}
