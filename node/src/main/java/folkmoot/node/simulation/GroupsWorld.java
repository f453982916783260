package folkmoot.node.simulation;

import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.token.SessionToken;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What the clients of a cluster with many groups work with: the nodes that they can ask, and one
 * history of operations and answers for each group.
 */
final class GroupsWorld {
  /** Stands in every value before the id of the group that it is written to. */
  static final String FOR = "@";

  private final VirtualTime time;
  private final ViolationLog log;
  private final SeededRandom seededRandom;
  private final Conditions conditions;
  private final SimulatedCluster cluster;
  private final GroupInvariants invariants;
  private final SortedMap<String, History> histories = new TreeMap<>();
  private final VersionJudge versions;
  private final CausalJudge causal = new CausalJudge();
  private final SortedSet<String> finished = new TreeSet<>();
  private final Optional<SimulatedOperator.Scene> scene;
  private int created;
  private int dropped;

  GroupsWorld(
      Machines.World world,
      Conditions conditions,
      SimulatedCluster cluster,
      GroupInvariants invariants,
      Optional<SimulatedOperator.Scene> scene) {
    this.scene = scene;
    this.time = world.time();
    this.log = world.findings();
    this.versions = new VersionJudge(log);
    this.seededRandom = world.lots();
    this.conditions = conditions;
    this.cluster = cluster;
    this.invariants = invariants;
  }

  ViolationLog findings() {
    return log;
  }

  SeededRandom lots() {
    return seededRandom;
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

  Optional<ActorRef<Gateway.Command>> gatewayOf(int node) {
    return cluster.gatewayOf(node);
  }

  /** The names that a node knows, if it lives. */
  Optional<KeyspaceCache> directoryOf(int node) {
    return cluster.doorsIfAlive(cluster.members().get(node)).map(handles -> handles.directory);
  }

  Optional<ActorRef<Keyspaces.Command>> keyspacesOf(int node) {
    return cluster.doorsIfAlive(cluster.members().get(node)).map(handles -> handles.keyspaces);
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

  int finished() {
    return finished.size();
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

  /** A keyspace was said to be created. */
  void created() {
    created++;
  }

  /** A keyspace was said to be dropped. */
  void dropped() {
    dropped++;
  }

  int keyspacesCreated() {
    return created;
  }

  int keyspacesDropped() {
    return dropped;
  }

  void finished(String client) {
    finished.add(client);
  }
}
