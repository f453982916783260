package folkmoot.node.pbft;

import folkmoot.node.pbft.PbftReplica.Received;
import java.util.ArrayList;
import java.util.List;

/** Keeps the votes of a view that the replica has not entered yet, as far as they have room. */
final class EarlyVotes {
  private final HeldBytes.Account account;
  private final List<Received> votes = new ArrayList<>();

  EarlyVotes(HeldBytes.Account account) {
    this.account = account;
  }

  void keep(Received vote) {
    if (account.tryAdd(vote.signed().signer(), sizeOf(vote))) votes.add(vote);
  }

  List<Received> takeAll() {
    List<Received> taken = List.copyOf(votes);
    votes.clear();
    for (Received each : taken) account.remove(each.signed().signer(), sizeOf(each));
    return taken;
  }

  /** A vote has a signature, a digest and a few objects around them. */
  private static long sizeOf(Received vote) {
    return 3L * ReplicaMemory.HEAD_BYTES + vote.attachment().length;
  }
}
