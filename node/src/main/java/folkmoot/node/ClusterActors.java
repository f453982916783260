package folkmoot.node;

import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.membership.Bootstrap;
import folkmoot.node.membership.Membership;
import folkmoot.node.membership.MembershipSettings;
import folkmoot.node.membership.PekkoCluster;
import folkmoot.node.time.Clock;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.membership.DowningRule;
import folkmoot.protocol.membership.FormationRule;
import folkmoot.protocol.membership.InitialMembers;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.membership.Successions;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.raft.Voter;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Starts the actors that need to know the cluster of this node: the catalog of keyspaces, and the
 * membership in the Pekko Cluster. Messages to them are dropped until then.
 */
final class ClusterActors {
  private final ActorContext<Node.Command> context;
  private final NodeDependencies dependencies;
  private final NodeActors actors;
  private Optional<ActorRef<Keyspaces.Command>> keyspaces = Optional.empty();
  private Optional<ActorRef<Membership.Command>> membership = Optional.empty();

  ClusterActors(
      ActorContext<Node.Command> context, NodeDependencies dependencies, NodeActors actors) {
    this.context = context;
    this.dependencies = dependencies;
    this.actors = actors;
  }

  /** Starts both, once this node has founded a cluster or joined one. */
  void start(InitialMembers founding) {
    startKeyspaces(founding);
    startMembership(founding);
  }

  /** The catalog, if it has started. */
  Optional<ActorRef<Keyspaces.Command>> keyspaces() {
    return keyspaces;
  }

  void tellKeyspaces(Keyspaces.Command fact) {
    keyspaces.ifPresent(actor -> actor.tell(fact));
  }

  void tellMembership(Membership.Command fact) {
    membership.ifPresent(actor -> actor.tell(fact));
  }

  private void startKeyspaces(InitialMembers founding) {
    keyspaces =
        Optional.of(
            actors.start(
                Keyspaces.create(
                    new Keyspaces.Dependencies(
                        dependencies.self(),
                        founding.voters(),
                        actors.gateway,
                        actors.engines,
                        actors.storage,
                        actors.watches,
                        actors.keyspaces,
                        actors.board::below,
                        CatalogRule.strict(),
                        RemovalRule.STRICT,
                        dependencies.settings().placement(),
                        dependencies.settings().membership().presenceTimeout(),
                        dependencies.random(),
                        Clock.system(),
                        this::onCatalog)),
                "catalog",
                Props.empty()));
    String region = dependencies.settings().region();
    String datacenter = dependencies.settings().datacenter();
    actors.board.stands(dependencies.self().nodeId(), region, datacenter);
    tellKeyspaces(
        new Keyspaces.Seen(
            new NodeLocation(dependencies.self(), region, datacenter),
            dependencies.settings().where().address()));
    tellKeyspaces(
        new Keyspaces.Heard(
            dependencies.self(),
            false,
            Optional.of(dependencies.publicKey()),
            actors.pluginStrategies));
  }

  /** The catalog calls this on its own thread. */
  private void onCatalog(Catalog catalog) {
    actors.bootstrap.tell(new Bootstrap.Knows(Successions.of(catalog.disks())));
    catalog
        .topology()
        .ifPresent(topology -> actors.bootstrap.tell(new Bootstrap.Members(roster(topology))));
  }

  private static NodeRoster roster(Topology topology) {
    SortedMap<Voter, String> members = new TreeMap<>();
    topology.nodes().values().forEach(node -> members.put(node.disk(), node.address()));
    return new NodeRoster(topology.revision(), members);
  }

  private void startMembership(InitialMembers founding) {
    membership =
        Optional.of(
            actors.start(
                Membership.create(
                    new MembershipSettings(
                        dependencies.self(),
                        dependencies.incarnation(),
                        founding.voters(),
                        dependencies.settings().membership().presenceTimeout(),
                        dependencies.settings().membership().downAfter()),
                    new Membership.Rules(FormationRule.STRICT, DowningRule.STRICT),
                    PekkoCluster.of(context.getSystem()),
                    actors.bootstrap,
                    actors.transport,
                    context.messageAdapter(Membership.Request.class, Node.Requested::new)),
                "membership",
                Props.empty()));
  }
}
