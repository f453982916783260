package folkmoot.node.raft;

import folkmoot.node.transport.Delivery;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.catalog.Hash64;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RevealRule.Revealed;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Knows the other replicas of the group, and sends them messages. Refusals that are the same in
 * every role are made here.
 */
final class Peers {
  private final Replica replica;
  private SortedSet<Voter> observers = new TreeSet<>();
  private long readIds;
  private Keyspace.Group wanted;

  Peers(Replica replica) {
    this.replica = replica;
    this.wanted =
        new Keyspace.Group(replica.settings().group(), replica.settings().configuration().voters());
  }

  /** Returns the group as the catalog of this node has it. */
  Keyspace.Group wanted() {
    return wanted;
  }

  /** Returns the voter or learner of each other node that gets the log, by node id. */
  SortedMap<String, Voter> byNode() {
    SortedMap<String, Voter> byNode = new TreeMap<>();
    for (SortedSet<Voter> copies :
        List.of(wanted.copies(), replica.configuration().voters(), observers))
      copies.forEach(copy -> byNode.put(copy.nodeId(), copy));
    byNode.remove(replica.self().nodeId());
    return byNode;
  }

  void onWanted(Keyspace.Group group) {
    wanted = group;
    replica.observer().moving(replica.self(), group.move().isPresent());
    replica.role().onMembers();
  }

  /** Returns the voters in this node's datacenter, this one included. */
  SortedSet<Voter> localVoters() {
    String here = replica.facts().placeOf(replica.self().nodeId());
    SortedSet<Voter> local = new TreeSet<>(List.of(replica.self()));
    for (Voter voter : replica.configuration().staying()) {
      boolean isHere = replica.facts().placeOf(voter.nodeId()).equals(here);
      if (isHere) local.add(voter);
    }
    return local;
  }

  void onObserve(SortedSet<Voter> others) {
    observers = new TreeSet<>(others);

    replica.role().onMembers();
  }

  void send(Voter to, RaftMessage message) {
    replica.observer().sent(replica.self(), to, message);
    RaftMessage sent =
        message instanceof RaftMessage.VoteReply vote
                && !replica.settings().configuration().isVoter(to)
            ? new RaftMessage.AddressedVote(
                vote.group(), vote.term(), vote.from(), to, vote.granted())
            : message;
    // It is repeated with each heartbeat, and one is enough in the queue of a slow link.
    Delivery delivery =
        message instanceof RaftMessage.InstallSnapshot
            ? Delivery.once(message.getClass())
            : Delivery.PLAIN;
    replica.transport().tell(new Transport.Send(to.nodeId(), sent, delivery));
  }

  /**
   * Returns a number for asking for an index to read at, which no earlier life of this node has
   * used: the answer to a question of that life may still be on its way, and is too old.
   */
  long nextReadId() {
    readIds++;
    // Nor has an earlier copy on this node, which may have had the same incarnation.
    long offset = replica.settings().isFounder() ? 0 : Hash64.of(replica.self().toString()) >>> 2;
    return offset + (replica.settings().incarnation() << 32) + readIds;
  }

  void refuseReadIndex(RaftMessage.RequestReadIndex request, RaftMessage.ReadVerdict verdict) {
    RaftMessage refusal =
        new RaftMessage.ReadIndexReply(
            replica.settings().group(),
            replica.term(),
            replica.self(),
            request.readId(),
            verdict,
            0);
    replica.log().whenDurable(Revealed.TERM, () -> send(request.from(), refusal));
  }

  /** Answers an AppendEntries of an earlier term, so that its sender learns the later one. */
  void refuseStale(RaftMessage.AppendEntries message) {
    RaftMessage refusal =
        new RaftMessage.AppendEntriesReply(
            replica.settings().group(),
            replica.term(),
            replica.self(),
            false,
            0,
            message.previousIndex(),
            0,
            replica.log().lastIndex() + 1,
            replica.rules().readIndex().echo(replica.term(), message));
    replica.log().whenDurable(Revealed.TERM, () -> send(message.from(), refusal));
  }
}
