package folkmoot.protocol.monitor;

import com.fasterxml.jackson.annotation.JsonInclude;
import folkmoot.protocol.Internal;
import folkmoot.protocol.client.Role;
import java.util.List;
import java.util.Optional;

/**
 * Describes one replica of a group, in terms that all engines share.
 *
 * @param term the Raft term or the PBFT view; 0 in a group without leaders
 * @param leader the node that this replica takes for the leader
 * @param stages how far its log has come in each stage of the protocol, in the order of the stages
 * @param terms where the latest terms of its log begin
 * @param peers how far other replicas are behind, if this one knows
 * @param refusesWrites whether its disk or its clock keeps a replica without a leader from taking
 *     writes
 * @param oldestHoldMs for how long the oldest hold of a transaction has lasted, if this replica
 *     leads
 */
public record ReplicaReport(
    String group,
    Role role,
    long term,
    Optional<String> leader,
    List<Stage> stages,
    List<Term> terms,
    List<Peer> peers,
    boolean refusesWrites,
    @Internal @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> oldestHoldMs)
    implements EngineReport {
  /** The entries up to this stage can no longer be lost. */
  public static final String COMMITTED = "committed";

  /** Names the last entry that has passed a stage. */
  public record Stage(String name, long index) {}

  /** Names the first entry of a term. */
  public record Term(long term, long firstIndex) {}

  /**
   * Tells how far another replica is behind.
   *
   * @param behind the number of entries that it lacks
   * @param lagMs the oldest of them is at least so old
   * @param snapshot whether it waits for a snapshot
   */
  public record Peer(String node, long behind, long lagMs, boolean snapshot) {}

  @Internal
  public ReplicaReport {
    stages = List.copyOf(stages);
    terms = List.copyOf(terms);
    peers = List.copyOf(peers);
  }

  /** Describes a replica without holds. */
  public ReplicaReport(
      String group,
      Role role,
      long term,
      Optional<String> leader,
      List<Stage> stages,
      List<Term> terms,
      List<Peer> peers,
      boolean refusesWrites) {
    this(group, role, term, leader, stages, terms, peers, refusesWrites, Optional.empty());
  }

  /** Describes a replica that refuses no writes for reasons of its own. */
  public ReplicaReport(
      String group,
      Role role,
      long term,
      Optional<String> leader,
      List<Stage> stages,
      List<Term> terms,
      List<Peer> peers) {
    this(group, role, term, leader, stages, terms, peers, false);
  }

  public ReplicaReport refusingWrites(boolean refuses) {
    return new ReplicaReport(
        group, role, term, leader, stages, terms, peers, refuses, oldestHoldMs);
  }

  /** Describes a replica of a group that has neither a leader nor a log. */
  public static ReplicaReport leaderless(String group, boolean serves, List<Peer> peers) {
    return new ReplicaReport(
        group,
        serves ? Role.PEER : Role.RECOVERING,
        0,
        Optional.empty(),
        List.of(),
        List.of(),
        peers);
  }

  /** Tells whether the replica counts for a quorum. */
  public boolean votes() {
    return role != Role.LEARNER && role != Role.RECOVERING;
  }

  /** Tells whether the replica votes, and knows a leader if it needs one. */
  public boolean serves() {
    return role == Role.PEER || votes() && leader.isPresent();
  }

  long commitIndex() {
    for (Stage stage : stages) if (stage.name().equals(COMMITTED)) return stage.index();
    return 0;
  }

  long worstLagMillis() {
    long worst = 0;
    for (Peer peer : peers) worst = Math.max(worst, peer.lagMs());
    return worst;
  }
}
