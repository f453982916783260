package folkmoot.node;

import folkmoot.gateway.Gateway;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.membership.Membership;
import folkmoot.node.monitor.Monitor;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.saga.SagaCoordinator;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Role;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tells the parts of a node what its Raft replicas report: to the gateway, who leads each group; to
 * the catalog and the membership, what the group {@code system} has applied and who leads it.
 */
final class RaftListener {
  private final NodeActors actors;
  private final ClusterActors cluster;

  RaftListener(NodeActors actors, ClusterActors cluster) {
    this.actors = actors;
    this.cluster = cluster;
  }

  Behavior<Node.Command> onNotice(Node.RaftNotice raftNotice) {
    RaftReplica.Notice notice = raftNotice.notice();
    SagaCoordinator.Leads.of(notice).ifPresent(actors.sagas::tell);
    if (notice instanceof RaftReplica.RoleChanged changed) {
      actors.gateway.tell(
          changed
              .view()
              .leaderId()
              .<Gateway.Command>map(leader -> new Gateway.LeaderIs(changed.group(), leader))
              .orElseGet(() -> new Gateway.LeaderUnknown(changed.group())));
      actors.tellMonitor(
          new Monitor.LeaderChanged(
              changed.group(), changed.view().term(), changed.view().leaderId()));
      if (isSystem(changed.group()) && changed.view().role() != Role.LEADER) tellWhoLeads(false);
    } else if (notice instanceof RaftReplica.Leads leads) {
      if (isSystem(leads.group())) tellWhoLeads(true);
    } else if (notice instanceof RaftReplica.FormationApplied applied) {
      cluster.tellMembership(new Membership.Applied(applied.formation()));
    } else if (notice instanceof RaftReplica.Announced announced) {
      cluster.tellKeyspaces(new Keyspaces.Announced(announced.value()));
    } else if (notice instanceof RaftReplica.CaughtUp) {
      cluster.tellKeyspaces(new Keyspaces.CaughtUp());
    } else if (notice instanceof RaftReplica.UpToDate copy) {
      if (isSystem(copy.group())) cluster.tellKeyspaces(new Keyspaces.UpToDate());
    } else if (notice instanceof RaftReplica.Flushed flushed) {
      cluster.tellKeyspaces(new Keyspaces.Flushed(flushed.index()));
    }
    return Behaviors.same();
  }

  private static boolean isSystem(String group) {
    return group.equals(Keyspace.SYSTEM);
  }

  private void tellWhoLeads(boolean self) {
    cluster.tellMembership(new Membership.LeaderIs(self));
    cluster.tellKeyspaces(new Keyspaces.LeaderIs(self));
  }
}
