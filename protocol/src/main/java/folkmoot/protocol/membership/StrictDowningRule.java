package folkmoot.protocol.membership;

import folkmoot.protocol.store.StoreCommand.ClusterMember;
import folkmoot.protocol.store.StoreCommand.FormCluster;
import java.util.TreeSet;

/** Only what is committed, of the very epoch, the very actor systems. */
final class StrictDowningRule implements DowningRule {
  private static final Nothing NOTHING = new Nothing();
  private static final Decision NOT_KNOWN =
      new RestartActorSystem(
          "other members of the Pekko Cluster do not know that this node has joined it");

  @Override
  public Decision decide(Facts facts) {
    boolean isMember = facts.inEpoch() != 0;
    FormCluster formation = facts.formation();
    if (isMember && facts.inEpoch() != formation.epoch()) return NOTHING;
    if (formation.downed().contains(facts.self())) return restart(formation);
    if (facts.isUnknown()) return NOT_KNOWN;
    TreeSet<ClusterMember> downed = new TreeSet<>(formation.downed());
    downed.retainAll(facts.members().keySet());
    if (isMember && !downed.isEmpty()) return new Down(downed);
    TreeSet<ClusterMember> due = due(facts);
    due.removeAll(downed);
    if (due.isEmpty()) return NOTHING;
    if (facts.leads()) return propose(formation, due);
    return isMember && !facts.waiting().isEmpty() ? report(facts, due) : NOTHING;
  }

  private static Decision restart(FormCluster formation) {
    return new RestartActorSystem(
        "this actor system was downed in the Pekko Cluster of epoch " + formation.epoch());
  }

  private static TreeSet<ClusterMember> due(Facts facts) {
    TreeSet<ClusterMember> due = new TreeSet<>();
    facts
        .members()
        .forEach((member, reach) -> {
          if (isDue(reach, !facts.waiting().isEmpty())) due.add(member);
        });
    due.remove(facts.self());
    return due;
  }

  private static boolean isDue(Reach reach, boolean isAwaited) {
    return switch (reach) {
      case REACHABLE, UNREACHABLE -> false;
      case SILENT -> isAwaited;
      case GONE, REPLACED, REMOVED -> true;
    };
  }

  /** Those that were downed before have gone by now. */
  private static Decision propose(FormCluster formation, TreeSet<ClusterMember> due) {
    return new ProposeDowning(
        new FormCluster(
            formation.epoch(), formation.founderNode(), formation.founderIncarnation(), due));
  }

  private static Decision report(Facts facts, TreeSet<ClusterMember> due) {
    TreeSet<String> others = new TreeSet<>(facts.waiting());
    others.remove(facts.self().address());
    return others.isEmpty()
        ? NOTHING
        : new Report(others, new JoinBlocked(facts.formation().epoch(), due));
  }
}
