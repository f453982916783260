package folkmoot.node.pbft;

import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.pbft.Signed;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Agrees on the batch for one number in one view (Castro and Liskov 1999, §4.2). It collects the
 * signatures of the members and tells the replica when they prove something; the replica sends what
 * this member says. Each phase of the protocol is a behaviour:
 *
 * <ol>
 *   <li>{@code waiting}: no proposal of the primary was accepted yet;
 *   <li>{@code prePrepared}: until a quorum has accepted the same batch;
 *   <li>{@code prepared}: until a quorum has the proof of that.
 * </ol>
 */
final class ConsensusInstance {
  sealed interface Command {}

  /** The replica has accepted this batch, which the primary has proposed. */
  record Accepted(Hash digest) implements Command {}

  /** A member accepts a batch; the proposal of the primary is one of these, too. */
  record Voted(Signed<Prepare> vote) implements Command {}

  /** A member has the proof that a batch is prepared. */
  record CommitVoted(Signed<Commit> vote) implements Command {}

  /** Tells the replica that a batch has enough votes. */
  sealed interface Report {}

  /** Every later view will know of this batch, if it was executed anywhere. */
  record Prepared(Certificate<Prepare> proof) implements Report {}

  /** The batch is to be executed. */
  record Committed(Certificate<Commit> proof) implements Report {}

  /** The signatures of the members that say the same. */
  private static final class Votes<M extends PbftMessage> {
    private final M message;
    private final SortedMap<String, byte[]> signatures = new TreeMap<>();

    Votes(M message) {
      this.message = message;
    }

    Certificate<M> proof() {
      return new Certificate<>(message, signatures);
    }
  }

  private final Members members;
  private final PbftRules rules;
  private final SettledVotes settledVotes;
  private final ActorRef<? super Report> replica;

  /** By digest. The first word of a member counts: a correct one never says another. */
  private final SortedMap<Hash, Votes<Prepare>> prepares = new TreeMap<>();

  private final SortedMap<Hash, Votes<Commit>> commits = new TreeMap<>();

  private ConsensusInstance(
      Members members,
      PbftRules rules,
      SettledVotes settledVotes,
      ActorRef<? super Report> replica) {
    this.members = members;
    this.rules = rules;
    this.settledVotes = settledVotes;
    this.replica = replica;
  }

  static Behavior<Command> create(
      Members members,
      PbftRules rules,
      SettledVotes settledVotes,
      ActorRef<? super Report> replica) {
    return Behaviors.setup(
        context -> new ConsensusInstance(members, rules, settledVotes, replica).waiting());
  }

  private Behavior<Command> waiting() {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Accepted accepted -> prepare(accepted.digest());
          case Voted voted -> {
            count(prepares, voted.vote(), voted.vote().message().digest());
            yield Behaviors.same();
          }
          case CommitVoted voted -> commit(voted.vote());
        });
  }

  private Behavior<Command> prePrepared(Hash digest) {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Accepted _ -> Behaviors.same();
          case Voted voted -> {
            count(prepares, voted.vote(), voted.vote().message().digest());
            yield prepare(digest);
          }
          case CommitVoted voted -> commit(voted.vote());
        });
  }

  private Behavior<Command> prepared() {
    return Behaviors.receive(Command.class)
        .onMessage(CommitVoted.class, voted -> commit(voted.vote()))
        .onAnyMessage(late -> Behaviors.same())
        .build();
  }

  private Behavior<Command> prepare(Hash digest) {
    Votes<Prepare> votes = prepares.get(digest);
    boolean isPrepared =
        votes != null
            && rules
                .prepared()
                .isPrepared(members, votes.message.view(), votes.signatures.keySet());
    if (!isPrepared) return prePrepared(digest);
    settledVotes.prepared(votes.message.view(), votes.message.sequence());
    replica.tell(new Prepared(votes.proof()));
    return prepared();
  }

  /** A proof is good whether this member has accepted the batch or not. */
  private Behavior<Command> commit(Signed<Commit> vote) {
    Votes<Commit> votes = count(commits, vote, vote.message().digest());
    if (!rules.committed().isCommitted(members, votes.signatures.keySet())) return Behaviors.same();
    settledVotes.committed(votes.message.view(), votes.message.sequence());
    replica.tell(new Committed(votes.proof()));
    return committed();
  }

  private Behavior<Command> committed() {
    return Behaviors.receive(Command.class).onAnyMessage(late -> Behaviors.same()).build();
  }

  private static <M extends PbftMessage> Votes<M> count(
      SortedMap<Hash, Votes<M>> all, Signed<M> vote, Hash digest) {
    boolean isFirst =
        all.values().stream().noneMatch(each -> each.signatures.containsKey(vote.signer()));
    Votes<M> votes = all.computeIfAbsent(digest, first -> new Votes<>(vote.message()));
    if (isFirst) votes.signatures.put(vote.signer(), vote.signature());
    return votes;
  }
}
