package folkmoot.node.raft;

import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Keeps the children of a leader: one {@link Replicator} for each other node with a voter or a
 * learner.
 */
final class Replicators {
  private record Running(Voter peer, ActorRef<Replicator.Command> actor) {}

  private final Replica replica;
  private final long term;

  /** By node id: messages are sent to nodes, and a node has one copy at a time. */
  private final SortedMap<String, Running> running = new TreeMap<>();

  private int started;

  Replicators(Replica replica, long term) {
    this.replica = replica;
    this.term = term;
  }

  /** Starts those that are missing and stops those that nobody needs any more. */
  void adjust() {
    SortedMap<String, Voter> wanted = replica.peers().byNode();
    for (String nodeId : List.copyOf(running.keySet())) {
      if (wanted.containsKey(nodeId)) continue;
      replica.context().stop(running.remove(nodeId).actor());
      replica.meters().followerLag(nodeId, 0);
    }
    wanted.forEach((nodeId, peer) -> running.computeIfAbsent(nodeId, first -> start(peer)));
  }

  private Running start(Voter peer) {
    started++;
    Behavior<Replicator.Command> replicator =
        Replicator.create(
            replica.settings(),
            replica.rules().progress(),
            peer,
            term,
            replica.log().terms(),
            replica.transport(),
            replica.context().getSelf());
    return new Running(
        peer,
        replica
            .children()
            .spawn(
                replicator,
                String.format(Locale.ROOT, "replicator-%s-%d-%d", peer.nodeId(), term, started)));
  }

  SortedSet<Voter> peers() {
    SortedSet<Voter> peers = new TreeSet<>();
    running.values().forEach(each -> peers.add(each.peer()));
    return peers;
  }

  void tellAll(Replicator.Command news) {
    running.values().forEach(each -> each.actor().tell(news));
  }

  /**
   * Passes on what a peer has said. If another copy speaks for its node now, replication begins
   * anew.
   */
  void tell(Voter peer, Replicator.Command news) {
    Running present = running.get(peer.nodeId());
    if (present == null) return;
    if (present.peer().equals(peer)) {
      present.actor().tell(news);
      return;
    }
    replica.context().stop(present.actor());
    running.put(peer.nodeId(), start(peer));
  }

  void stopAll() {
    running.values().forEach(each -> replica.context().stop(each.actor()));
    running.clear();
  }
}
