package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.VirtualTime;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.token.SessionToken;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the clients of a cluster with many groups work with: the nodes that they can ask, and one
 * history of operations and answers for each group.
 */
final class GroupsWorld {
  /** Stands in every value before the id of the group that it is written to. */
  static final String FOR = "@";

  private final VirtualTime time;
  private final Conditions conditions;
  private final GroupInvariants invariants;
  private final SortedMap<String, History> histories = new TreeMap<>();
  private final VersionJudge versions;
  private final CausalJudge causal = new CausalJudge();
  private final Optional<SimulatedOperator.Scene> scene;

  GroupsWorld(
      Machines.World world,
      Conditions conditions,
      GroupInvariants invariants,
      Optional<SimulatedOperator.Scene> scene) {
    this.scene = scene;
    this.time = world.time();
    this.versions = new VersionJudge(world.findings());
    this.conditions = conditions;
    this.invariants = invariants;
  }

  Conditions conditions() {
    return conditions;
  }

  boolean changesNodes() {
    return scene.isPresent();
  }

  boolean hasSmallGroups() {
    return scene.equals(Optional.of(SimulatedOperator.Scene.SMALL));
  }

  long nowNanos() {
    return time.nowNanos();
  }

  /** What was asked of each group, by its id. */
  SortedMap<String, History> histories() {
    return histories;
  }

  CausalJudge causal() {
    return causal;
  }

  /** The clients whose last write has succeeded. */
  VersionJudge versions() {
    return versions;
  }

  private History history(String group) {
    return histories.computeIfAbsent(group, id -> new History(time::nowNanos));
  }

  private long committed(String group) {
    return invariants.find(group).map(each -> each.committed().size()).orElse(0);
  }

  void asked(int client, long number, String group, Operation operation) {
    history(group).asked(client, number, operation, committed(group));
  }

  /** A client was answered, whatever it was told. */
  void told(
      String client,
      String group,
      Operation operation,
      SessionToken bears,
      long invoked,
      ClientReply reply) {
    invariants.find(group).ifPresent(each -> each.acknowledged(client, reply));
    history(group).told(client, operation, bears.of(group), invoked, reply);
    if (!reply.nothingApplied()) return;
    history(group).refused(client, operation, invoked, reply);
    causal.ended(
        client,
        group,
        new Judges.Ended(client, operation, invoked, nowNanos(), Optional.of(reply)));
  }

  /**
   * An operation has come to its end, now.
   *
   * @param reply empty if its outcome is not known
   * @return false if it is not known
   */
  boolean ended(
      String client, String group, Operation operation, long invoked, Optional<ClientReply> reply) {
    causal.ended(client, group, new Judges.Ended(client, operation, invoked, nowNanos(), reply));
    return history(group)
        .add(client, History.BY_CONTENT, operation, invoked, nowNanos(), committed(group), reply);
  }
}
