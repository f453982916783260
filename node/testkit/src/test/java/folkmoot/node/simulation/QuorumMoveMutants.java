package folkmoot.node.simulation;

import folkmoot.node.simulation.QuorumMutants.QuorumMutant;
import folkmoot.protocol.quorum.FillRule;
import folkmoot.protocol.quorum.Handover;
import folkmoot.protocol.quorum.HandoverRule;
import folkmoot.protocol.quorum.JointRule;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.Roster;
import folkmoot.protocol.quorum.SeenWrites;
import folkmoot.protocol.quorum.Transition;
import folkmoot.protocol.quorum.WriterRule;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Breaks the rules by which the copies of a quorum keyspace move, one at a time. */
final class QuorumMoveMutants {
  private QuorumMoveMutants() {}

  private static QuorumMutant of(String mistake, Object rule) {
    return new QuorumMutant(mistake, QuorumRules.standard().with(rule));
  }

  static List<QuorumMutant> all() {
    return List.of(
        of("the joint step asks only the old members", (JointRule) move -> List.of(move.from())),
        of(
            "the joint step asks only the new members",
            (JointRule) move -> List.of(move.isJoint() ? move.to() : move.from())),
        of(
            "a copy that is added again has its old name",
            (WriterRule) copy -> WriterRule.ofDisk().name(copy.disk())),
        of("an empty copy is complete", (FillRule) (roster, self, compared) -> true),
        of("a move does not wait for the leaving copy", judging(QuorumMoveMutants::withoutLeaving)),
        of(
            "a move waits for a lost node",
            judging(handover -> withLost(handover, new TreeSet<>()))),
        of("a move waits for reports, but not for data", judging(QuorumMoveMutants::allHaveAll)),
        of("a move waits for no member that stays", judging(QuorumMoveMutants::withoutStaying)));
  }

  /** Applies the sound rule to wrong facts. */
  private static HandoverRule judging(UnaryOperator<Handover> mistake) {
    return (handover, datacenters) ->
        HandoverRule.toMajority().isDone(mistake.apply(handover), datacenters);
  }

  private static Handover withoutLeaving(Handover handover) {
    SortedSet<String> lost = new TreeSet<>(handover.move().from());
    lost.removeAll(handover.move().to());
    lost.addAll(handover.move().lost());
    return withLost(handover, lost);
  }

  /** Takes each staying member that has not reported for lost. */
  private static Handover withoutStaying(Handover handover) {
    SortedSet<String> lost = new TreeSet<>(handover.move().from());
    lost.retainAll(handover.move().to());
    lost.removeAll(handover.first().keySet());
    lost.addAll(handover.move().lost());
    return withLost(handover, lost);
  }

  private static Handover withLost(Handover handover, SortedSet<String> lost) {
    Transition move = handover.move();
    Transition wrong =
        new Transition(move.revision(), move.isJoint(), move.from(), move.to(), lost);
    Roster roster = handover.roster();
    return new Handover(
        new Roster(roster.epoch(), roster.members(), Optional.of(wrong)),
        handover.first(),
        handover.seen());
  }

  private static Handover allHaveAll(Handover handover) {
    SeenWrites all = handover.seen().values().stream().reduce(SeenWrites.NONE, SeenWrites::with);
    SortedMap<String, SeenWrites> seen = new TreeMap<>(handover.seen());
    seen.replaceAll((node, own) -> all);
    return new Handover(handover.roster(), handover.first(), seen);
  }
}
