package folkmoot.node.quorum;

import folkmoot.node.engine.Engine;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.quorum.Handover;
import folkmoot.protocol.quorum.QuorumMessage.Have;
import folkmoot.protocol.quorum.Roster;
import folkmoot.protocol.quorum.Transition;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;

/**
 * Follows a move by the reports of the copies, and tells the node when a step is done. It stores
 * nothing: after a restart, later reports serve as well.
 */
final class MoveTracker {
  private static final long REPEAT_NANOS = Duration.ofMillis(450).toNanos();

  private final ReplicaDependencies dependencies;
  private final Partition partition;
  private final String self;
  private Handover handover;
  private OptionalLong toldNanos = OptionalLong.empty();

  MoveTracker(ReplicaDependencies dependencies, Partition partition) {
    this.dependencies = dependencies;
    this.partition = partition;
    this.self = partition.now().writer().nodeId();
    this.handover = Handover.of(partition.now().roster());
  }

  /** Takes the report of a copy, which may be this one. */
  void heard(Have have) {
    Roster roster = partition.now().roster();
    if (roster.epoch() != handover.roster().epoch()) {
      handover = Handover.of(roster);
      toldNanos = OptionalLong.empty();
    }
    if (roster.transition().isEmpty()) return;
    handover = handover.with(have);
    if (roster.isJoint() && roster.isNewcomer(self)) handover.first().forEach(this::compare);
    if (decides() && dependencies.rules().handover().isDone(handover, dependencies.datacenters()))
      tellDone();
  }

  /** A newcomer needs no comparison of keys with a member whose writes it has all seen. */
  private void compare(String member, Have first) {
    if (!first.isComplete() || !first.report().seen().minus(partition.now().seen()).isEmpty())
      return;
    partition.pass(first.report().timeMicros());
    partition.compared(member);
  }

  /** If a copy joins, it decides: only it knows whether it can serve after the move. */
  private boolean decides() {
    SortedSet<String> joining = handover.move().joining();
    return joining.isEmpty()
        || joining.contains(self) && (!handover.move().isJoint() || partition.counts());
  }

  private void tellDone() {
    long now = dependencies.clock().nanos();
    if (toldNanos.isPresent() && now - toldNanos.getAsLong() < REPEAT_NANOS) return;
    toldNanos = OptionalLong.of(now);
    Transition move = handover.move();
    dependencies
        .node()
        .tell(new Engine.StepDone(dependencies.group(), move.revision(), move.isLastStep()));
  }

  /** Tells how far the move is, if there is one. */
  Optional<EngineReport.Moving> describe() {
    return handover
        .roster()
        .transition()
        .map(move ->
            new EngineReport.Moving(
                dependencies.group(), move.isJoint() ? "joint" : "copying", handover.lag()));
  }
}
