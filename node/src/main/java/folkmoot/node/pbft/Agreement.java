package folkmoot.node.pbft;

import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.DurabilityRule.Revealed;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.Evidence;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.SignedMessage;
import folkmoot.protocol.pbft.StopSign;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * The votes of a replica on batches in its view (Castro and Liskov 1999, §4.2): it accepts what the
 * primary proposes, and says PREPARE and COMMIT when the reason for it is durable. One {@link
 * ConsensusInstance} for each number counts the votes.
 */
final class Agreement {
  /** The replica, which acts on the votes. */
  interface Listener {
    /** A batch has come that may have been missing. */
    void proceed();

    /** The primary has signed two batches for one number. */
    void convict(Evidence evidence);
  }

  private final ActorContext<PbftReplica.Command> context;
  private final ReplicaParts parts;
  private final Listener listener;
  private final ActorRef<ConsensusInstance.Report> reports;

  /** Of the present view, by number. */
  private final SortedMap<Long, ActorRef<ConsensusInstance.Command>> instances = new TreeMap<>();

  Agreement(ActorContext<PbftReplica.Command> context, ReplicaParts parts, Listener listener) {
    this.context = context;
    this.parts = parts;
    this.listener = listener;
    this.reports =
        context.messageAdapter(ConsensusInstance.Report.class, PbftReplica.Reported::new);
  }

  /** Goes on with what the log has. */
  void takeUp() {
    for (Signed<Prepare> proposal : parts.promises().accepted()) {
      begin(proposal);
      parts
          .promises()
          .prepared(proposal.message().sequence())
          .filter(proof -> proof.message().equals(proposal.message()))
          .ifPresent(proof -> commit(proof.message()));
    }
  }

  private boolean isOpen(long view, long sequence) {
    return parts.isIn(view)
        && parts.rules().watermark().accepts(parts.promises().stable(), sequence);
  }

  /** A member accepts a batch: PREPARE. */
  void voted(Signed<Prepare> vote) {
    Prepare prepare = vote.message();
    if (isOpen(prepare.view(), prepare.sequence()))
      instance(prepare.sequence()).tell(new ConsensusInstance.Voted(vote));
  }

  /** A member has the proof that a batch is prepared: COMMIT. */
  void committing(Signed<Commit> vote) {
    Commit commit = vote.message();
    if (isOpen(commit.view(), commit.sequence()))
      instance(commit.sequence()).tell(new ConsensusInstance.CommitVoted(vote));
  }

  /** The primary proposes a batch: PRE-PREPARE. */
  void proposed(Signed<Prepare> proposal, byte[] batch) {
    Prepare prepare = proposal.message();
    long sequence = prepare.sequence();
    if (!isOpen(prepare.view(), sequence) || parts.isPrimary()) return;
    Optional<Signed<Prepare>> accepted = parts.promises().accepted(sequence);
    Optional<Hash> digest = accepted.map(known -> known.message().digest());
    if (digest.equals(Optional.of(prepare.digest()))) {
      if (parts.promises().batch(sequence, prepare.digest()).isPresent()) return;
      parts.journal().append(new LogRecord.Stored(sequence, prepare.digest(), batch));
      listener.proceed();
      return;
    }
    if (!parts.rules().prePrepare().accepts(digest, prepare.digest())) {
      Evidence evidence = new Evidence(accepted.orElseThrow(), proposal);
      parts.signer().send(parts.all(), evidence);
      listener.convict(evidence);
      return;
    }
    long timeMillis = MessageCodec.decodeBatch(batch).timeMillis();
    boolean isDue =
        prepare.digest().equals(StopSign.DIGEST)
            ? parts.mayStop(sequence)
            : parts.rules().batchTime().accepts(timeMillis, parts.clock().wallMillis(), false);
    if (!isDue) return;
    parts
        .journal()
        .append(
            new LogRecord.Stored(sequence, prepare.digest(), batch),
            new LogRecord.Accepted(proposal));
    begin(proposal);
  }

  /** Opens the agreement on a batch that this replica has accepted, and votes for it. */
  void begin(Signed<Prepare> proposal) {
    Prepare prepare = proposal.message();
    ActorRef<ConsensusInstance.Command> instance = instance(prepare.sequence());
    instance.tell(new ConsensusInstance.Accepted(prepare.digest()));
    instance.tell(new ConsensusInstance.Voted(proposal));
    if (proposal.signer().equals(parts.self())) return;
    whenDurable(
        Revealed.PREPARE,
        prepare.view(),
        () -> {
          Signed<Prepare> vote = parts.signer().sign(prepare);
          parts.signer().send(parts.all(), vote, SignedMessage.NOTHING);
          instance.tell(new ConsensusInstance.Voted(vote));
        });
  }

  private void whenDurable(Revealed what, long view, Runnable sending) {
    parts
        .journal()
        .whenDurable(
            what,
            () -> {
              boolean isSent =
                  parts
                      .rules()
                      .durability()
                      .isStillSent(view, parts.promises().view(), parts.promises().entered());
              if (isSent) sending.run();
            });
  }

  /** Returns the last number for which a member has voted in this view, or 0. */
  long lastVoted() {
    return instances.isEmpty() ? 0 : instances.lastKey();
  }

  private ActorRef<ConsensusInstance.Command> instance(long sequence) {
    return instances.computeIfAbsent(
        sequence,
        first ->
            context.spawn(
                ConsensusInstance.create(
                    parts.members(), parts.rules(), parts.settledVotes(), reports),
                "instance-" + parts.promises().view() + "-" + sequence));
  }

  /** A quorum accepts the same batch for this number. */
  void prepared(Certificate<Prepare> proof) {
    if (!isOpen(proof.message().view(), proof.message().sequence())) return;
    parts.journal().append(new LogRecord.Prepared(proof));
    commit(proof.message());
  }

  private void commit(Prepare prepared) {
    whenDurable(
        Revealed.COMMIT,
        prepared.view(),
        () -> {
          Signed<Commit> vote =
              parts
                  .signer()
                  .sign(new Commit(prepared.view(), prepared.sequence(), prepared.digest()));
          parts.signer().send(parts.all(), vote, SignedMessage.NOTHING);
          if (prepared.sequence() > parts.promises().stable())
            instance(prepared.sequence()).tell(new ConsensusInstance.CommitVoted(vote));
        });
  }

  /** A checkpoint at this number is stable. */
  void forgetThrough(long sequence) {
    parts.settledVotes().forgetThrough(sequence);
    SortedMap<Long, ActorRef<ConsensusInstance.Command>> done = instances.headMap(sequence + 1);
    done.values().forEach(context::stop);
    done.clear();
  }

  /** Forgets the votes of this view. */
  void leaveView() {
    instances.values().forEach(context::stop);
    instances.clear();
  }
}
