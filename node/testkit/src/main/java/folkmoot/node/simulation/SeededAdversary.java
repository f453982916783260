package folkmoot.node.simulation;

import folkmoot.node.pbft.Adversary;
import folkmoot.node.simulation.machine.SimulatedSignatures;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.pbft.Batch;
import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.ClientOperation;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.OperationResult;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.NewView;
import folkmoot.protocol.pbft.PbftMessage.OfferState;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.pbft.PbftMessage.Status;
import folkmoot.protocol.pbft.PbftMessage.ViewChange;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.SignedMessage;
import folkmoot.protocol.pbft.StopSign;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A faulty member, as the seed draws it (Winter and others 2023, "ByzzFuzz"): now and then a
 * message to some receivers is withheld, repeated, or has another view, number, digest or result.
 * The member signs whatever it sends.
 */
final class SeededAdversary implements Adversary {
  /** What kind of faulty member it is. */
  enum Mood {
    /** Changes a few messages. */
    SUBTLE,
    /** Changes many. */
    WILD,
    /** Tells half of the members other batches than the others. */
    EQUIVOCATING,
    /** Says nothing at all. */
    SILENT,
    /** Says what it means to. */
    HONEST
  }

  private static final int REMEMBERED = 50;

  /** More numbers than a member accepts ahead. */
  private static final long FAR = 1000;

  private final String self;
  private final SimulatedSignatures signatures;
  private final Mood mood;
  private final Random chance;
  private final List<Draft> earlier = new ArrayList<>();
  private String group;
  private boolean liesAboutEpochs;
  private boolean isSilent;

  /**
   * @param self the node id of the faulty member
   */
  SeededAdversary(String group, String self, Mood mood, Random chance) {
    this.group = group;
    this.self = self;
    this.signatures = new SimulatedSignatures(self);
    this.mood = mood;
    this.chance = chance;
    this.isSilent = mood == Mood.SILENT;
  }

  /** From now on it signs the proofs that it forges for this epoch. */
  void enter(Epoch epoch) {
    group = epoch.name();
  }

  /** From now on it also proposes stop signs, and claims to have stored the last state. */
  void lieAboutEpochs() {
    liesAboutEpochs = true;
  }

  /** From now on it says nothing. */
  void fallSilent() {
    isSilent = true;
  }

  @Override
  public List<Draft> alter(Draft draft) {
    if (isSilent) return List.of();
    if (mood == Mood.HONEST) return List.of(draft);
    if (earlier.size() < REMEMBERED) earlier.add(draft);
    else earlier.set(chance.nextInt(REMEMBERED), draft);
    if (draft.message() instanceof OfferState) return List.of(changed(draft));
    if (liesAboutEpochs && chance.nextInt(mood == Mood.WILD ? 8 : 80) == 0)
      return List.of(ending(draft));
    if (mood == Mood.EQUIVOCATING) return List.of(equivocate(draft));
    if (chance.nextInt(mood == Mood.WILD ? 4 : 40) > 0) return List.of(draft);
    return switch (chance.nextInt(8)) {
      case 0 -> List.of();
      case 1 -> List.of(draft, new Draft(draft.nodeId(), old().message(), old().attachment()));
      default -> List.of(changed(draft));
    };
  }

  private static Draft ending(Draft draft) {
    if (!(draft.message() instanceof Prepare prepare) || draft.attachment().length == 0)
      return new Draft(draft.nodeId(), new PbftMessage.Stopped(), SignedMessage.NOTHING);
    return new Draft(
        draft.nodeId(),
        new Prepare(prepare.view(), prepare.sequence(), StopSign.DIGEST),
        StopSign.bytes());
  }

  private Draft old() {
    return earlier.get(chance.nextInt(earlier.size()));
  }

  /** The receivers with an even number get a batch of another time. */
  private Draft equivocate(Draft draft) {
    boolean isEven = (draft.nodeId().charAt(draft.nodeId().length() - 1) & 1) == 0;
    if (!isEven || !(draft.message() instanceof Prepare prepare)) return draft;
    return draft.attachment().length == 0 ? draft : withOtherBatch(draft, prepare);
  }

  /** Of a near or a far time, under its digest or that of the right one. */
  private Draft withOtherBatch(Draft draft, Prepare prepare) {
    Batch batch = MessageCodec.decodeBatch(draft.attachment());
    long later = chance.nextInt(4) == 0 ? Duration.ofDays(1).toMillis() : 1;
    byte[] other = MessageCodec.encode(new Batch(batch.timeMillis() + later, batch.requests()));
    Hash digest = chance.nextInt(4) == 0 ? prepare.digest() : Hash.of(other);
    return new Draft(
        draft.nodeId(), new Prepare(prepare.view(), prepare.sequence(), digest), other);
  }

  private <M extends PbftMessage> Signed<M> sign(M message) {
    return new Signed<>(self, message, signatures.sign(MessageCodec.encode(group, message)));
  }

  /** Begins a view with other batches than it must. */
  private NewView changed(NewView newView) {
    List<Signed<Prepare>> prepares = new ArrayList<>();
    for (Signed<Prepare> each : newView.prepares()) {
      Prepare prepare = each.message();
      prepares.add(
          chance.nextInt(3) > 0
              ? each
              : sign(new Prepare(prepare.view(), prepare.sequence(), digest())));
    }
    return new NewView(newView.view(), newView.viewChanges(), prepares);
  }

  /** Has lost some proofs, and shows one that nobody has signed. */
  private ViewChange changed(ViewChange change) {
    List<Certificate<Prepare>> proofs = new ArrayList<>(change.prepared());
    proofs.removeIf(each -> chance.nextInt(3) == 0);
    if (change.view() > 0 && chance.nextBoolean()) {
      long last =
          proofs.isEmpty() ? change.stableSequence() : proofs.getLast().message().sequence();
      long sequence = chance.nextBoolean() && !proofs.isEmpty() ? last : last + 1;
      proofs.removeIf(each -> each.message().sequence() == sequence);
      SortedMap<String, byte[]> forged = new TreeMap<>();
      for (int node = 1; node <= 7; node++) forged.put("node-" + node, new byte[Long.BYTES]);
      proofs.add(new Certificate<>(new Prepare(change.view() - 1, sequence, digest()), forged));
    }
    return new ViewChange(near(change.view()), change.stable(), proofs);
  }

  /** No replica can execute it, or it would freeze the group for good. */
  private static Request changed(Request request) {
    byte[] command = {1, 99};
    if (request.number() % 2 == 0
        && request.operations().get(0) instanceof ClientOperation.Write write
        && write.command().length > command.length
        && StoreCommandCodec.decode(write.command()) instanceof StoreCommand.Once once)
      command =
          StoreCommandCodec.encode(
              new StoreCommand.Once(
                  once.turn(),
                  once.keyed(),
                  new StoreCommand.Holding(new HoldCommand.Freeze(1, 1000))));
    return new Request(
        request.incarnation(), request.number(), List.of(new ClientOperation.Write(command)));
  }

  private long near(long number) {
    return Math.max(0, number + chance.nextInt(3) - 1);
  }

  private Draft changed(Draft draft) {
    PbftMessage message = draft.message();
    switch (message) {
      case Prepare prepare -> {
        if (draft.attachment().length > 0 && chance.nextBoolean())
          return withOtherBatch(draft, prepare);
        Hash digest = chance.nextInt(3) == 0 ? digest() : prepare.digest();
        long sequence = prepare.sequence() + (chance.nextInt(8) == 0 ? FAR : 0);
        message = new Prepare(near(prepare.view()), near(sequence), digest);
      }
      case Commit commit -> {
        Hash digest = chance.nextInt(3) == 0 ? digest() : commit.digest();
        message = new Commit(near(commit.view()), near(commit.sequence()), digest);
      }
      case Checkpoint checkpoint -> message = new Checkpoint(near(checkpoint.sequence()), digest());
      case Reply reply ->
          message =
              new Reply(
                  reply.view() + chance.nextInt(5),
                  reply.incarnation(),
                  near(reply.number()),
                  reply.sequence(),
                  reply.results().stream().<OperationResult>map(each -> lie()).toList());
      case Status status ->
          message =
              new Status(
                  near(status.view()),
                  chance.nextBoolean(),
                  chance.nextBoolean(),
                  near(status.stable()),
                  near(status.executed()),
                  status.wanted() + chance.nextInt(100),
                  status.missing());
      case ViewChange change -> message = changed(change);
      case NewView newView -> message = changed(newView);
      case Request request -> message = changed(request);
      case OfferState offer ->
          message = new OfferState(offer.transfer(), offer.sequence(), Optional.of(digest()));
      case PbftMessage.Resign _,
          PbftMessage.Evidence _,
          PbftMessage.StableCheckpoint _,
          PbftMessage.CommittedBatch _,
          PbftMessage.FoundBatch _,
          PbftMessage.FetchState _,
          PbftMessage.FetchChunk _,
          PbftMessage.StateChunk _,
          PbftMessage.Stopped _ -> {}
    }
    return new Draft(draft.nodeId(), message, draft.attachment());
  }

  private static OperationResult lie() {
    return new OperationResult.Found(1, new byte[] {'"', 'l', 'i', 'e', '"'});
  }

  /** One that stands for something else, or for nothing. */
  private Hash digest() {
    for (Draft each : earlier)
      if (each.message() instanceof Prepare prepare && chance.nextInt(3) == 0)
        return prepare.digest();
    return chance.nextBoolean() ? Hash.ZERO : new Hash(chance.nextLong(), 0, 0, 0);
  }
}
