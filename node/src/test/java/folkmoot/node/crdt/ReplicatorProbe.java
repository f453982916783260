package folkmoot.node.crdt;

import folkmoot.crdt.bucket.Bucket;
import folkmoot.node.Poll;
import folkmoot.node.crdt.Peers.Peer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.UnreachableMember;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.cluster.ddata.Replicator$Internal$TestFullStateGossip;
import org.apache.pekko.event.Logging;
import org.apache.pekko.pattern.Patterns;
import scala.jdk.javaapi.CollectionConverters;

/** Looks into the replicator of a node, since no message tells which deltas it keeps. */
final class ReplicatorProbe {
  /** The errors that the node has logged. Remoting logs one for each oversized message. */
  final List<String> errors = new CopyOnWriteArrayList<>();

  private final ActorSystem<?> system;
  private final ActorRef replicator;

  ReplicatorProbe(Peer peer) {
    system = peer.system;
    var selection = Adapter.toClassic(system).actorSelection("/user/crdt/replicator");
    replicator = Peers.wait(selection.resolveOne(Poll.PATIENCE));
    listen(Logging.Error.class, error -> errors.add(String.valueOf(error.message())));
  }

  /** Turns the rounds of gossip that this node begins on or off. */
  void gossip(boolean isOn) {
    replicator.tell(new Replicator$Internal$TestFullStateGossip(isOn), ActorRef.noSender());
  }

  /** Returns the bytes of the deltas of buckets in its heap. */
  long deltaBytes() {
    var entries =
        actor()
            .deltaPropagationSelector()
            .org$apache$pekko$cluster$ddata$DeltaPropagationSelector$$deltaEntries();
    long bytes = 0;
    for (var deltas : CollectionConverters.asJava(entries).values())
      for (var delta : CollectionConverters.asJava(deltas).values())
        if (delta instanceof Bucket bucket) bytes += bucket.bytes();
    return bytes;
  }

  /** Tells whether it takes this node for unreachable. */
  boolean leavesOut(Peer other) {
    return actor().unreachable().contains(Cluster.get(other.system).selfUniqueAddress());
  }

  /** Runs this whenever the cluster finds that node unreachable. */
  void onUnreachable(Peer other, Runnable then) {
    Member member = Cluster.get(other.system).selfMember();
    listen(
        UnreachableMember.class,
        event -> {
          if (event.member().equals(member)) then.run();
        });
  }

  private <E> void listen(Class<E> type, Consumer<E> listener) {
    Behavior<E> behavior =
        Behaviors.receiveMessage(event -> {
          listener.accept(event);
          return Behaviors.same();
        });
    var actor = system.systemActorOf(behavior, type.getSimpleName(), Props.empty());
    Adapter.toClassic(system).getEventStream().subscribe(Adapter.toClassic(actor), type);
  }

  /** Waits until the replicator has handled all that it was told before. */
  private Replicator actor() {
    Peers.wait(Patterns.ask(replicator, Replicator.getReplicaCount(), Poll.PATIENCE));
    return (Replicator) ((ActorCell) ((ActorRefWithCell) replicator).underlying()).actor();
  }
}
