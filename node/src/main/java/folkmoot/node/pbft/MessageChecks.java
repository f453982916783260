package folkmoot.node.pbft;

import folkmoot.protocol.pbft.Batch;
import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.CommittedBatch;
import folkmoot.protocol.pbft.PbftMessage.Evidence;
import folkmoot.protocol.pbft.PbftMessage.NewView;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.pbft.PbftMessage.StableCheckpoint;
import folkmoot.protocol.pbft.PbftMessage.ViewChange;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.pbft.Signed;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the signatures and proofs in a message. The replica makes the checks that depend on its
 * own state.
 */
final class MessageChecks {
  private final Members members;
  private final Roster roster;
  private final PbftRules rules;
  private final PublicKeys keys;

  MessageChecks(Members members, Roster roster, PbftRules rules, PublicKeys keys) {
    this.roster = roster;
    this.members = members;
    this.rules = rules;
    this.keys = keys;
  }

  /** Tells whether the signer may say this. Any node is a client, and a joining one has no vote. */
  boolean isHeard(Signed<?> signed) {
    PbftMessage message = signed.message();
    if (message instanceof Request || members.contains(signed.signer())) return true;
    return roster.isJoining(signed.signer())
        && (message instanceof PbftMessage.Status
            || message instanceof PbftMessage.FetchState
            || message instanceof PbftMessage.FetchChunk
            || message instanceof PbftMessage.Stopped);
  }

  /**
   * Whether a replica can go by the message. Its own signature is authentic already, and {@link
   * #isHeard} is true.
   *
   * @param attachment came along
   */
  boolean isSound(Signed<?> signed, byte[] attachment) {
    PbftMessage message = signed.message();
    return switch (message) {
      case Request request -> isSound(signed.signer(), request);
      case Prepare prepare ->
          attachment.length == 0
              || members.primary(prepare.view()).equals(signed.signer())
                  && isBatch(prepare.digest(), attachment);
      case ViewChange change -> isSound(change);
      case NewView newView ->
          members.primary(newView.view()).equals(signed.signer()) && isSound(newView);
      case Evidence evidence -> isSound(evidence);
      case StableCheckpoint stable -> isStable(stable.proof());
      case CommittedBatch committed -> isSound(committed.proof(), attachment);
      case Commit _,
          PbftMessage.Reply _,
          Checkpoint _,
          PbftMessage.Resign _,
          PbftMessage.Status _,
          PbftMessage.FoundBatch _,
          PbftMessage.FetchState _,
          PbftMessage.OfferState _,
          PbftMessage.FetchChunk _,
          PbftMessage.StateChunk _,
          PbftMessage.Stopped _ ->
          true;
    };
  }

  private boolean isSound(String client, Request request) {
    return rules.request().objection(client, request).isEmpty();
  }

  /** Whether these bytes are the batch of this digest, with requests that members execute. */
  boolean isBatch(Hash digest, byte[] bytes) {
    if (!rules.prePrepare().digest(digest, bytes).equals(digest)) return false;
    Batch batch = MessageCodec.decodeBatch(bytes);
    return batch.requests().stream()
        .allMatch(
            request -> keys.isAuthentic(request) && isSound(request.signer(), request.message()));
  }

  private boolean isSound(Certificate<Commit> proof, byte[] attachment) {
    Hash digest = proof.message().digest();
    boolean hasBatch =
        digest.equals(Hash.ZERO) ? attachment.length == 0 : Hash.of(attachment).equals(digest);
    return hasBatch
        && rules.committed().isCommitted(members, signers(proof))
        && keys.isAuthentic(proof);
  }

  private boolean isStable(Certificate<Checkpoint> proof) {
    return rules.checkpoint().isStable(members, signers(proof).size()) && keys.isAuthentic(proof);
  }

  private boolean isSound(Evidence evidence) {
    Prepare one = evidence.one().message();
    Prepare other = evidence.other().message();
    String primary = members.primary(one.view());
    return one.view() == other.view()
        && one.sequence() == other.sequence()
        && !one.digest().equals(other.digest())
        && evidence.one().signer().equals(primary)
        && evidence.other().signer().equals(primary)
        && keys.isAuthentic(evidence.one())
        && keys.isAuthentic(evidence.other());
  }

  private boolean isSound(NewView newView) {
    Set<String> senders = new TreeSet<>();
    for (Signed<ViewChange> change : newView.viewChanges()) {
      boolean counts =
          change.message().view() == newView.view()
              && members.contains(change.signer())
              && keys.isAuthentic(change)
              && isSound(change.message());
      if (!counts || !senders.add(change.signer())) return false;
    }
    String primary = members.primary(newView.view());
    return senders.size() >= rules.newView().needed(members)
        && newView.prepares().stream()
            .allMatch(each -> each.signer().equals(primary) && keys.isAuthentic(each));
  }

  private boolean isSound(ViewChange change) {
    if (change.stable().isPresent() && !isStable(change.stable().get())) return false;
    long sequence = change.stableSequence();
    for (Certificate<Prepare> proof : change.prepared()) {
      Prepare prepared = proof.message();
      boolean fits =
          prepared.sequence() > sequence
              && prepared.view() < change.view()
              && rules.watermark().accepts(change.stableSequence(), prepared.sequence());
      if (!fits || rules.certificate().isVerified() && !isPrepared(proof)) return false;
      sequence = prepared.sequence();
    }
    return true;
  }

  private boolean isPrepared(Certificate<Prepare> proof) {
    return rules.prepared().isPrepared(members, proof.message().view(), signers(proof))
        && keys.isAuthentic(proof);
  }

  private Set<String> signers(Certificate<?> proof) {
    Set<String> signers = new TreeSet<>(proof.signatures().keySet());
    signers.retainAll(members.nodeIds());
    return signers;
  }
}
