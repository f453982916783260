package folkmoot.node.raft;

import folkmoot.node.journal.FreeSpace;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.Fitness;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.VoteTally;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Decides whether this replica may vote, stand for election and lead, and how long it waits before
 * it stands (Raft §5.2).
 */
final class Candidacy {
  private final Replica replica;
  private final RandomGenerator random;

  /** A client has used this replica since its group last rested. */
  private boolean isInDemand;

  /** Has the votes for the last term in which it stood, also those after its timeout. */
  private Optional<VoteTally> votes = Optional.empty();

  Candidacy(Replica replica, RandomGenerator random) {
    this.replica = replica;
    this.random = random;
  }

  /**
   * Returns true if this replica may stand: its configuration names it, and its log lacks nothing
   * that it may have acknowledged.
   */
  boolean isVoter() {
    return replica
            .membership()
            .rules()
            .participation()
            .stands(isNamedAt(Long.MAX_VALUE), isNamedUntilCommit())
        && replica.rules().recovery().votes(replica.recovery().isUnderWay());
  }

  /** Returns true if this replica must not go on leading. */
  boolean isRemoved() {
    return !replica
        .membership()
        .rules()
        .participation()
        .leads(isNamedAt(Long.MAX_VALUE), isNamedUntilCommit());
  }

  /** Returns true if the configuration at this index is known, and names this replica. */
  boolean isNamedAt(long index) {
    return replica
        .configurations()
        .at(index)
        .filter(voters -> replica.rules().voter().isVoter(voters, replica.self()))
        .isPresent();
  }

  /** Returns the fitness of its node, unless this replica has a reason of its own not to lead. */
  Fitness fitness() {
    return canServe() ? replica.node().get() : Fitness.UNABLE;
  }

  /** Returns false if it could lead, but its log or its state could not serve clients. */
  private boolean canServe() {
    return replica.health().room() == FreeSpace.AMPLE
        && !replica.rebuild().isOn()
        && !replica.stall().isStalled();
  }

  /** Returns how much longer than a well replica this one waits before it stands. */
  Duration electionDelay() {
    Fitness own = fitness();
    if (own == Fitness.WELL) return Duration.ZERO;
    return replica.fitnessRules().ranking().electionDelay(own, replica.timing().electionMax());
  }

  /** Returns whether it stands when its leader asks it to. */
  boolean obeys(RaftMessage.TimeoutNow request) {
    Fitness leader = replica.facts().fitnessOf(request.from().nodeId());
    return mayStandAtOnce(
        request.worstRank().orElse(replica.fitnessRules().ranking().worstRankUnlessNamed(leader)));
  }

  /** Returns whether it stands without a timeout, where no worse rank than this one is wanted. */
  boolean mayStandAtOnce(int worstRank) {
    Fitness own = replica.stall().declines() ? Fitness.UNABLE : fitness();
    return isVoter()
        && replica.clock().mayDate()
        && replica.fitnessRules().ranking().takesOver(own, worstRank)
        && replica.rules().slowDisk().mayStand(replica.health().diskIsSlow());
  }

  /** Notes that it stands in its present term, and votes for itself. */
  void openVotes() {
    VoteTally opened =
        VoteTally.open(replica.term(), replica.configuration(), replica.rules().tally());
    votes = Optional.of(opened.add(replica.self(), replica.term(), true));
  }

  /**
   * A leader that has stepped down must not win the same term again, by a vote that comes twice.
   */
  void closeVotes() {
    votes = Optional.empty();
  }

  /** Counts a vote, and returns true if it has won its present term. */
  boolean countVote(RaftMessage.VoteReply reply) {
    votes =
        votes
            .filter(tally -> tally.term() == replica.term())
            .map(tally -> tally.add(reply.from(), reply.term(), reply.granted()));
    return votes.filter(VoteTally::won).isPresent();
  }

  /** Notes a read or write of a client (true), or that the group rests (false). */
  void demand(boolean isInDemand) {
    this.isInDemand = isInDemand;
  }

  /** Returns true if the node has room for an election of this group. */
  boolean hasTurn() {
    return replica.settings().group().equals(Keyspace.SYSTEM)
        || replica.timeouts().admitsElection(isInDemand);
  }

  /** Returns true if this is one of many replicas, and no client waits for it. */
  boolean isIdleAmongMany() {
    return !isInDemand && replica.timeouts().hasMany();
  }

  /**
   * Draws a time between the shortest and the longest election timeout, and adds to it if this
   * replica itself is late.
   */
  Duration randomElectionTimeout() {
    long least = replica.timing().electionMin().toNanos();
    long most = replica.timing().electionMax().toNanos();
    long drawn = least + (long) (random.nextDouble() * (most - least));
    return replica.health().health().allowance().plusNanos(drawn);
  }

  /**
   * The last configuration may not be committed. The one before it is: else there would be no later
   * one.
   */
  private boolean isNamedUntilCommit() {
    Configurations all = replica.configurations();
    return all.isKnown() && isNamedAt(Math.max(replica.commitIndex(), all.latestIndex() - 1));
  }
}
