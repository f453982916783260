package folkmoot.node.pbft;

/**
 * Counts the messages that one replica holds, within the limits that the replicas of a node share.
 * The replica drops a message that does not fit, as a network may do.
 *
 * @param unverified the messages that wait for their verifier
 * @param early the messages of a view that the replica has not entered yet
 * @param requests the requests that are not executed yet
 * @param replies the replies that are kept for clients that ask again
 */
record ReplicaMemory(
    HeldBytes.Account unverified,
    HeldBytes.Account early,
    HeldBytes.Account requests,
    HeldBytes.Account replies) {
  /** About so much heap is taken by a message or an operation besides its content. */
  static final int HEAD_BYTES = 128;

  /** Holds the limits of one node. Replies stay for long, so they have a limit of their own. */
  static final class Limits {
    private final HeldBytes messages = new HeldBytes(6 << 20);
    private final HeldBytes replies = new HeldBytes(1 << 20);

    ReplicaMemory newReplica() {
      return new ReplicaMemory(
          messages.newAccount(),
          messages.newAccount(),
          messages.newAccount(),
          replies.newAccount());
    }
  }

  void close() {
    unverified.close();
    early.close();
    requests.close();
    replies.close();
  }
}
