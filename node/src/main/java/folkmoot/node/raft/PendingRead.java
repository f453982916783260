package folkmoot.node.raft;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.token.Point;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A client's read that waits: for a round, for an index to be applied, for the state machine.
 *
 * @param given the level at which it is served: never weaker than the one asked for
 * @param seen up to where its client has seen this group
 * @param onAnswer takes what the state has answered, and mostly tells it to {@code replyTo}
 */
record PendingRead(
    long requestId,
    Operation.Query query,
    ReadLevel given,
    Point seen,
    long arrivedNanos,
    long deadlineNanos,
    boolean isPoll,
    ActorRef<ClientReply> replyTo,
    Consumer<ClientReply> onAnswer) {

  PendingRead(
      long requestId,
      Operation.Query query,
      ReadLevel given,
      Point seen,
      long arrivedNanos,
      long deadlineNanos,
      boolean isPoll,
      ActorRef<ClientReply> replyTo) {
    this(
        requestId, query, given, seen, arrivedNanos, deadlineNanos, isPoll, replyTo, replyTo::tell);
  }

  PendingRead answeredTo(Consumer<ClientReply> taker) {
    return new PendingRead(
        requestId, query, given, seen, arrivedNanos, deadlineNanos, isPoll, replyTo, taker);
  }

  boolean isExpired(long nowNanos) {
    return deadlineNanos - nowNanos < 0;
  }

  /** The same, served strongly. */
  PendingRead strong() {
    return new PendingRead(
        requestId, query, ReadLevel.STRONG, seen, arrivedNanos, deadlineNanos, isPoll, replyTo);
  }
}
