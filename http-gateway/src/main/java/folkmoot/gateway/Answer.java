package folkmoot.gateway;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.token.SessionToken;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** What became of an operation, as the gateway tells the one who submitted it. */
public sealed interface Answer {
  /** Returns the reply of a replica, if one has answered. */
  default Optional<ClientReply> clientReply() {
    return this instanceof Replied replied ? Optional.of(replied.reply()) : Optional.empty();
  }

  /**
   * One page of a scan of several partitions.
   *
   * @param more there are keys after the last item
   * @param nodes the nodes that have answered
   * @param stalenessMillis of the oldest of their states
   * @param isCutOff true if one of them has long been without a leader
   */
  record Merged(
      List<ScanRange.Item> items,
      boolean more,
      SortedSet<String> nodes,
      Optional<Long> stalenessMillis,
      boolean isCutOff,
      SessionToken seen)
      implements Answer {}

  /**
   * An engine's own answer; never {@link ClientReply.NotLeader} or {@link ClientReply.Unavailable}.
   *
   * @param seen what the client has seen by now
   */
  record Replied(ClientReply reply, SessionToken seen) implements Answer {
    /** To a client of which it is not known what it has seen. */
    public Replied(ClientReply reply) {
      this(reply, SessionToken.EMPTY);
    }

    /**
     * To a client that had seen this before: it has seen that, too, or accepts that what it had
     * seen of the group is lost.
     */
    public Replied toOneWhoHasSeen(SessionToken before, String group) {
      return new Replied(
          reply,
          reply instanceof ClientReply.SeenLost lost
              ? before.instead(group, lost.at())
              : before.and(reply.behind().readFromState()).and(group, reply.seen()));
    }
  }

  /** This node does not lead, and the request forbade to forward it; nothing applied. */
  record NotTheLeader(Served here) implements Answer {}

  /** No leader was found within the wait for one; nothing applied. */
  record NoLeader(Served last) implements Answer {}

  /** An engine kept saying that it cannot serve, for {@code reason}; nothing applied. */
  record CannotServe(String reason, Served last) implements Answer {

    /** Returns the refusal of a node that has sent a request to a parent of a split. */
    public static CannotServe splitting(String nodeId) {
      return new CannotServe(
          SplitStage.REFUSAL, new Served(nodeId, Role.LEARNER, Optional.empty()));
    }
  }

  /** The deadline passed with an attempt unanswered: a write may be applied, now or later. */
  record Timeout() implements Answer {}

  /**
   * What the client had seen in another group may yet be lost, and was not settled before the
   * deadline; nothing applied.
   */
  record SessionUnconfirmed() implements Answer {}

  /** {@code limit} requests are under way already; nothing applied. */
  record TooMany(int limit) implements Answer {}

  /** The gateway stopped before it asked anyone, or while a read was under way; nothing applied. */
  record Stopped() implements Answer {}
}
