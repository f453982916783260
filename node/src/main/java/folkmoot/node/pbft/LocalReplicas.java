package folkmoot.node.pbft;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.Exchange;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Runs the replicas that the catalog places on this node. A replica lives for one {@link Epoch}: it
 * is then closed, and another one opens the same state.
 */
final class LocalReplicas {
  private static final class Running {
    private final ActorRef<PbftReplica.Command> actor;
    private final List<ClientRequest> held = new ArrayList<>();
    private Keyspace.Group group;
    private boolean isClosing;

    Running(ActorRef<PbftReplica.Command> actor, Keyspace.Group group) {
      this.actor = actor;
      this.group = group;
    }
  }

  private final Voter self;
  private final Function<Keyspace.Group, ActorRef<PbftReplica.Command>> starter;
  private final SortedMap<String, Running> running = new TreeMap<>();
  private SortedMap<String, Keyspace.Group> wanted = new TreeMap<>();

  LocalReplicas(Voter self, Function<Keyspace.Group, ActorRef<PbftReplica.Command>> starter) {
    this.self = self;
    this.starter = starter;
  }

  /** Runs these groups and no others from now on. */
  void set(SortedMap<String, Keyspace.Group> groups) {
    wanted = groups;
    running.values().forEach(this::follow);
    groups.values().forEach(this::start);
  }

  private void start(Keyspace.Group group) {
    running.computeIfAbsent(group.id(), id -> new Running(starter.apply(group), group));
  }

  private void follow(Running replica) {
    Keyspace.Group next = wanted.get(replica.group.id());
    if (replica.isClosing || replica.group.equals(next)) return;
    boolean goesOn =
        next != null
            && Epoch.of(next).equals(Epoch.of(replica.group))
            && next.storageOn(self).equals(replica.group.storageOn(self));
    if (goesOn) {
      replica.group = next;
      replica.actor.tell(new PbftReplica.Revised(Exchange.of(next)));
    } else {
      replica.isClosing = true;
      replica.actor.tell(new PbftReplica.Close());
    }
  }

  /**
   * The replica of a group has stopped. Another one starts if the group is still wanted.
   *
   * @return the requests that have waited for this
   */
  List<ClientRequest> stopped(String group) {
    Running former = running.remove(group);
    if (wanted.containsKey(group)) start(wanted.get(group));
    return former.held;
  }

  boolean has(String group) {
    return running.containsKey(group);
  }

  boolean isEmpty() {
    return running.isEmpty();
  }

  /**
   * Passes a request to the replica of its group. A joining copy gets none: it may lack all keys.
   *
   * @return false if this node is no member of the group
   */
  boolean ask(ClientRequest request) {
    Running replica = running.get(request.group());
    if (replica == null) return false;
    if (replica.isClosing) return replica.held.add(request);
    boolean isMember =
        replica.group.settled().stream().anyMatch(copy -> copy.nodeId().equals(self.nodeId()));
    if (isMember) replica.actor.tell(new PbftReplica.Execute(request));
    return isMember;
  }

  /** Tells the replica of this epoch, if it runs. */
  void tell(Epoch epoch, PbftReplica.Command command) {
    Running replica = running.get(epoch.group());
    if (replica != null && Epoch.of(replica.group).equals(epoch)) replica.actor.tell(command);
  }

  void tellAll(PbftReplica.Command command) {
    running.values().forEach(replica -> replica.actor.tell(command));
  }
}
