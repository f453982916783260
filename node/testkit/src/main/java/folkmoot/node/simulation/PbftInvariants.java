package folkmoot.node.simulation;

import folkmoot.node.pbft.PbftObserver;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.pbft.Batch;
import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.NewViewRule;
import folkmoot.protocol.pbft.PbftLimits;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.Evidence;
import folkmoot.protocol.pbft.PbftMessage.NewView;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.Resign;
import folkmoot.protocol.pbft.PbftMessage.Status;
import folkmoot.protocol.pbft.PbftMessage.ViewChange;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.StopSign;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * What must be true of the correct members of one epoch of a PBFT group after each step: all have
 * executed the same up to the same number; none contradicts itself, over all its lives; none says
 * more than its disk has; and each proof is one.
 */
final class PbftInvariants implements PbftObserver {
  /** By how much the clock of a member may be wrong: three seconds, and a twentieth of a minute. */
  private static final long SKEW_MILLIS = 6_000;

  private record Position(String member, long view, long sequence) {}

  private record Said(String member, PbftMessage message) {}

  private final ViolationLog log;
  private final Members members;
  private final SortedSet<String> faulty;
  private final Epoch epoch;
  private final PbftEpochs epochs;

  /** The digest that a correct member has accepted for a number in a view: there is only one. */
  private final Map<Position, Hash> accepted = new HashMap<>();

  private final Set<Said> signed = new HashSet<>();
  private final SortedMap<String, PbftMemberLog> logs = new TreeMap<>();

  /** The log that each node has opened last. */
  private final Map<String, String> storages = new HashMap<>();

  /** By view: the members that have said that they leave it. */
  private final TreeMap<Long, Set<String>> suspecting = new TreeMap<>();

  /** Views whose primary has resigned, or was convicted. */
  private final Set<Long> given = new HashSet<>();

  private long highestView;
  private int convictions;

  /**
   * @param faulty members of which nothing is expected
   */
  PbftInvariants(ViolationLog log, Epoch epoch, SortedSet<String> faulty, PbftEpochs epochs) {
    this.log = log;
    this.epoch = epoch;
    this.epochs = epochs;
    this.members = epoch.members();
    this.faulty = faulty;
    for (String member : members.nodeIds()) logs.put(member, new PbftMemberLog());
  }

  /** Expects nothing of this node from now on. */
  void excuse(String nodeId) {
    faulty.add(nodeId);
  }

  boolean isCorrect(String member) {
    return !faulty.contains(member);
  }

  // ---- what members execute

  @Override
  public void executed(String self, long sequence, Hash history) {
    epochs.executed(epoch, self, sequence, history);
  }

  @Override
  public void opened(
      String self, String storage, List<LogRecord> records, long sequence, boolean isWhole) {
    PbftMemberLog own = logs.computeIfAbsent(self, joining -> new PbftMemberLog());
    // The copy of a joining node is deleted if its exchange is cancelled. An old catalog opens it
    // again.
    boolean isNewCopy =
        !members.contains(self)
            && sequence == 0
            && records.stream().allMatch(LogRecord.EpochEntered.class::isInstance);
    boolean isSameLog = storage.equals(storages.put(self, storage));
    if (isSameLog && isWhole && !isNewCopy && isCorrect(self))
      own.firstLost(new ReopenedPbftLog(records, sequence))
          .ifPresent(
              lost -> log.check(false, "log: %s starts again without its durable %s", self, lost));
    own.opened(records, sequence);
  }

  @Override
  public void installed(String self, long sequence) {
    logs.get(self).installed(sequence);
  }

  @Override
  public void believes(String self, Set<String> offering) {
    log.check(
        !isCorrect(self) || offering.stream().anyMatch(this::isCorrect),
        "state: %s takes over a state that only %s offer",
        self,
        offering);
  }

  // ---- what members write down

  @Override
  public void written(String self, long write, List<LogRecord> records) {
    if (!isCorrect(self)) return;
    PbftMemberLog own = logs.get(self);
    for (LogRecord record : records) {
      judge(self, record);
      epochs.written(epoch, self, record);
      own.written(write, record);
    }
    if (own.view() > highestView) log.note("%s goes to view %s", self, own.view());
    highestView = Math.max(highestView, own.view());
    boolean isView =
        records.stream()
            .anyMatch(each ->
                each instanceof LogRecord.ViewLeft || each instanceof LogRecord.ViewEntered);
    if (isView) epochs.changedView(self);
  }

  @Override
  public void durable(String self, long write) {
    logs.get(self).durable(write);
  }

  private void judge(String self, LogRecord record) {
    switch (record) {
      case LogRecord.Prepared prepared ->
          proves(self, prepared.proof(), prepared.proof().message().view());
      case LogRecord.Committed committed -> proves(self, committed.proof(), -1);
      case LogRecord.Stable stable -> {
        proves(self, stable.proof(), -1);
        epochs.agrees(
            self, stable.proof().message().sequence(), stable.proof().message().history());
      }
      case LogRecord.ViewEntered entered ->
          entered.newView().ifPresent(begun -> judge(self, begun.message()));
      case LogRecord.ViewLeft left -> judgeLeaving(self, left.view() - 1);
      case LogRecord.Accepted next when !logs.get(self).isKnown(next.proposal().message()) -> {
        judgeTime(self, next.proposal().message());
        long ahead = next.proposal().message().sequence() - logs.get(self).knownStable();
        // Checkpoints become stable here before they do elsewhere: a primary leaves the others
        // room.
        boolean isOwn = next.proposal().signer().equals(self);
        log.check(
            ahead <= (isOwn ? PbftLimits.PROPOSED : PbftLimits.WINDOW),
            "window: %s %s a batch that is %s numbers after its stable checkpoint",
            self,
            isOwn ? "proposes" : "accepts",
            ahead);
      }
      case LogRecord.Stored stored -> {
        logs.get(self).stored(stored);
        log.check(
            Hash.of(stored.batch()).equals(stored.digest()),
            "digest: %s takes a batch for %s that it is not",
            self,
            stored.digest());
      }
      case LogRecord.Accepted _, LogRecord.EpochEntered _ -> {}
    }
  }

  /**
   * A quorum has signed it: those that are correct really did.
   *
   * @param view whose primary must be among them, or -1
   */
  private void proves(String self, Certificate<?> proof, long view) {
    Set<String> signers = proof.signatures().keySet();
    boolean isProof =
        signers.stream().filter(members::contains).count() >= members.quorum()
            && signers.stream().allMatch(each -> hasSigned(each, proof.message()))
            && (view < 0 || signers.contains(members.primary(view)));
    log.check(isProof, "proof: %s takes %s for one", self, proof);
  }

  private boolean hasSigned(String member, PbftMessage message) {
    return !isCorrect(member) || signed.contains(new Said(member, message));
  }

  private void judge(String self, NewView newView) {
    List<ViewChange> changes = newView.viewChanges().stream().map(Signed::message).toList();
    log.check(
        changes.size() >= members.quorum(),
        "new view: %s enters view %s by %s VIEW-CHANGEs",
        self,
        newView.view(),
        changes.size());
    for (ViewChange change : changes)
      change.prepared().forEach(proof -> proves(self, proof, proof.message().view()));
    List<Prepare> own = NewViewRule.paper().choose(newView.view(), changes);
    List<Prepare> begun = newView.prepares().stream().map(Signed::message).toList();
    log.check(own.equals(begun), "new view: %s enters with %s and must with %s", self, begun, own);
  }

  private void judgeTime(String self, Prepare proposal) {
    Optional<byte[]> bytes = logs.get(self).batch(proposal.sequence(), proposal.digest());
    if (bytes.isEmpty() || proposal.digest().equals(StopSign.DIGEST)) return;
    Batch batch = MessageCodec.decodeBatch(bytes.get());
    long difference = Math.abs(batch.timeMillis() - log.nowNanos() / 1_000_000);
    log.check(
        difference <= PbftLimits.CLOCK_DIFFERENCE_MILLIS + SKEW_MILLIS,
        "time: %s accepts a batch that is %s ms off",
        self,
        difference);
  }

  // ---- what members say

  @Override
  public void signed(String self, PbftMessage message) {
    if (!isCorrect(self)) return;
    signed.add(new Said(self, message));
  }

  /** A message that was signed, and not sent before a crash, binds nobody. */
  private void judgePromise(String self, Prepare prepare) {
    Position position = new Position(self, prepare.view(), prepare.sequence());
    Hash known = accepted.putIfAbsent(position, prepare.digest());
    log.check(
        known == null || known.equals(prepare.digest()),
        "promise: %s accepts %s, and has accepted %s",
        self,
        prepare,
        known);
  }

  /** A member that leaves a view alone is shut out. */
  private void judgeLeaving(String self, long left) {
    Set<String> against = new HashSet<>(faulty);
    against.add(self);
    against.addAll(suspecting.getOrDefault(left, Set.of()));
    suspecting.tailMap(left + 1).values().forEach(against::addAll);
    log.check(
        against.size() >= members.oneCorrect() || given.contains(left),
        "suspicion: %s leaves view %s alone",
        self,
        left);
  }

  private void hear(String self, PbftMessage message) {
    if (message instanceof Status status && (status.suspects() || !status.entered()))
      against(self, status.suspects() ? status.view() : status.view() - 1);
    else if (message instanceof ViewChange change) against(self, change.view() - 1);
  }

  private void against(String self, long view) {
    suspecting.computeIfAbsent(view, first -> new HashSet<>()).add(self);
  }

  @Override
  public void sent(String self, PbftMessage message) {
    // These end a view at once, also if their sender is faulty.
    if (message instanceof Resign resign) given.add(resign.view());
    if (message instanceof Evidence evidence) given.add(evidence.one().message().view());
    if (!isCorrect(self)) return;
    epochs.sent(epoch, self, message);
    if (members.contains(self)) hear(self, message);
    PbftMemberLog own = logs.get(self);
    String lacks = "";
    if (message instanceof NewView newView)
      newView.prepares().forEach(each -> judgePromise(self, each.message()));
    if (message instanceof Prepare prepare) {
      judgePromise(self, prepare);
      boolean isPrimary = members.primary(prepare.view()).equals(self);
      boolean isDurable = isPrimary ? own.hasEntered(prepare.view()) : own.hasAccepted(prepare);
      if (!isDurable) lacks = "has not written durably what it accepts";
      if (!own.isIn(prepare.view())) lacks = "has left the view";
    } else if (message instanceof Commit commit) {
      if (!own.hasPrepared(commit)) lacks = "has not written the proof durably";
      if (!own.isIn(commit.view())) lacks = "has left the view";
    } else if (message instanceof ViewChange change) {
      if (!own.hasLeftFor(change.view())) lacks = "has not written durably that it leaves";
      if (!own.hasShown(change)) lacks = "has a later proof, or one more";
    } else if (message instanceof NewView newView) {
      if (!own.hasEntered(newView.view())) lacks = "has not written the new view durably";
    } else if (message instanceof Checkpoint checkpoint) {
      if (!own.hasCommitted(checkpoint.sequence())) lacks = "has not written the batch durably";
    }
    log.check(lacks.isEmpty(), "durability: %s sends %s and %s", self, message, lacks);
  }

  @Override
  public void convicted(String primary) {
    convictions++;
    log.check(!isCorrect(primary), "evidence: %s is correct and was convicted", primary);
  }

  // ---- what came of it

  int convictions() {
    return convictions;
  }

  long highestView() {
    return highestView;
  }

  /** No correct member waits for a NEW-VIEW that another one has. */
  void judgeViews(Collection<String> alive) {
    for (String member : alive) {
      long view = logs.get(member).view();
      boolean isBegun =
          alive.stream().anyMatch(each -> isCorrect(each) && logs.get(each).isIn(view));
      log.check(
          !isCorrect(member) || !isBegun || logs.get(member).isIn(view),
          "liveness: in the end %s waits for view %s, which has begun",
          member,
          view);
    }
  }
}
