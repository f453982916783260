package folkmoot.node.raft;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.ReconfigureRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Takes the steps by which a leader moves its group to the members that the catalog wants, as
 * {@link ReconfigureRule} decides. It tells the node when they are reached.
 */
final class Reconfiguration {
  private static final Duration REPORT_AGAIN = Duration.ofMillis(500);

  private final Replica replica;
  private final long term;
  private final ReconfigureRule rule;
  private final FollowerTable followers;
  private final QuorumContact contact;
  private final LearnerPace pace;

  private long nextReportNanos;
  private long changedNanos;

  Reconfiguration(Replica replica, FollowerTable followers, QuorumContact contact) {
    this.replica = replica;
    this.term = replica.term();
    this.rule = replica.membership().rules().reconfigure();
    this.followers = followers;
    this.contact = contact;
    this.pace = new LearnerPace(rule, replica.settings().timing().checkQuorum());
    this.nextReportNanos = replica.clock().nanos();
  }

  /** The voters or the wanted members have changed. */
  void onChange() {
    changedNanos = replica.clock().nanos();
  }

  boolean isUnderWay() {
    return replica.peers().wanted().move().isPresent() || replica.configuration().isJoint();
  }

  /**
   * Returns the configuration to append now. The leader asks at each heartbeat.
   *
   * @param adoptionIndex a learner must be past it, since it could not store a configuration behind
   *     it. The adoptions of earlier terms are before every recent commit.
   */
  Optional<ConfigurationEntry> next(long adoptionIndex) {
    if (!isUnderWay()) return Optional.empty();
    long committed = replica.commitIndex();
    if (!rule.mayChange(
        replica.configurations().latestIndex() <= committed,
        replica.log().terms().termAt(committed) == term)) return Optional.empty();
    Keyspace.Group wanted = replica.peers().wanted();
    ConfigurationEntry latest = replica.configurations().latest();
    if (latest.equals(
        new ConfigurationEntry(wanted.revision(), Configuration.of(wanted.members())))) {
      report(wanted);
      return Optional.empty();
    }
    pace.onHeartbeat(replica.clock().nanos(), committed, adoptionIndex);
    return rule.next(
        new ReconfigureRule.Facts(
            replica.self(),
            latest,
            wanted.revision(),
            wanted.members(),
            learner -> pace.isReady(learner, followers.durable(learner), answers(learner)),
            this::answers,
            followers::isWhole));
  }

  /**
   * A node is often removed because it has just died. So only an answer to a message that was sent
   * after the last change counts.
   */
  private boolean answers(Voter voter) {
    return voter.equals(replica.self())
        || followers.heard(voter, replica.clock().nanos()) - changedNanos > 0
            && contact.answers(voter);
  }

  private void report(Keyspace.Group reached) {
    long now = replica.clock().nanos();
    if (now - nextReportNanos < 0) return;
    nextReportNanos = now + REPORT_AGAIN.toNanos();
    replica.notice(new RaftReplica.Moved(reached.id(), reached.revision()));
  }

  /** Tells how far the move is. */
  Optional<EngineReport.Moving> progress(Predicate<Voter> awaitsSnapshot) {
    if (!isUnderWay()) return Optional.empty();
    List<Voter> learners = new ArrayList<>(replica.peers().wanted().members());
    learners.removeIf(replica.configuration()::isVoter);
    long last = replica.log().lastIndex();
    long lag =
        learners.stream().mapToLong(learner -> last - followers.durable(learner)).max().orElse(0);
    String phase =
        learners.isEmpty()
            ? "changing_voters"
            : learners.stream().anyMatch(awaitsSnapshot) ? "snapshot" : "catching_up";
    return Optional.of(new EngineReport.Moving(replica.settings().group(), phase, lag));
  }
}
