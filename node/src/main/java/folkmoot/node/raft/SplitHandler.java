package folkmoot.node.raft;

import folkmoot.node.engine.HeirRequest;
import folkmoot.node.journal.FreeSpace;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.SplitCall;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitProgress;
import folkmoot.protocol.split.SplitProgress.Fill;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.split.SplitStage;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Lets the state machine of a parent fill its children, one page at a time, and tells how far it
 * is. In a child, it tells when the copy of the parent may be deleted.
 */
final class SplitHandler {

  private final Replica replica;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final SplitSupport support;
  private final SplitRule rule;
  private SplitProgress progress = SplitProgress.NONE;
  private boolean isFilling;
  private boolean hasReleasedParent;
  private long pageNanos;
  private long pageIndex;

  SplitHandler(Replica replica, ActorRef<StateMachine.Command> stateMachine, SplitSupport support) {
    this.replica = replica;
    this.stateMachine = stateMachine;
    this.support = support;
    this.rule = support.rule();
    List<LogGrowth.Stretch> ofParent = support.growths().remove(replica.settings().group());
    if (ofParent != null && rule.inheritsGrowth(support.parentSeal(), replica.log().lastIndex()))
      replica.replicatedLog().growth().become(ofParent);
  }

  /** Returns the last command that is applied. */
  SplitCommand applied() {
    return progress.command();
  }

  SplitRule rule() {
    return rule;
  }

  /** Returns the term in which the group has had no leader yet. */
  long firstTerm() {
    return support.parentSeal().term();
  }

  void begin() {
    releaseParent();
    if (isHeir())
      replica.notice(new RaftReplica.FromHeir(new HeirRequest.Replay(replica.settings().group())));
  }

  /** Tells whether this is an undamaged child that has not had a state yet. */
  boolean isHeir() {
    return support.parentSeal().index() > 0
        && replica.log().terms().base().index() == support.parentSeal().index()
        && replica.rebuild().awaitsFirstState()
        && !replica.recovery().isUnderWay();
  }

  /** Tells the node, once, that this child no longer needs the copy of its parent. */
  void releaseParent() {
    if (hasReleasedParent
        || support.parentSeal().index() == 0
        || rule.needsParent(replica.rebuild().lacks())) return;
    hasReleasedParent = true;
    replica.notice(new RaftReplica.ParentReleased(replica.settings().group()));
  }

  /** Tells whether the catalog of this node has cancelled the split that the state is in. */
  boolean isCancelled() {
    String group = replica.settings().group();
    return applied().isRunning()
        && support
            .catalog()
            .get()
            .filter(catalog -> catalog.group(group).isPresent())
            .filter(catalog ->
                rule.reopens(applied().number(), catalog.created(), catalog.runningSplit(group)))
            .isPresent();
  }

  void answer(ClientRequest request, SplitCall call) {
    replica.replicatedLog().applyNow();
    if (call.equals(SplitCall.COUNT_KEYS)) {
      ClientReply.Served served = replica.clients().served();
      stateMachine.tell(
          new StateMachine.CountIdempotencyKeys(keys ->
              request.replyTo().tell(SplitCall.counted(request.requestId(), keys, served))));
      return;
    }
    call.wanted().ifPresent(replica.role()::onSplit);
    SplitProgress own = applied().number() == call.number() ? progress : SplitProgress.NONE;
    if (!hasRoom() && own.fill() != Fill.FINISHED) own = own.with(Fill.NO_ROOM);
    request
        .replyTo()
        .tell(
            SplitCall.reply(request.requestId(), replica.self(), own, replica.clients().served()));
  }

  void onProgress(SplitProgress next) {
    if (next.seal().index() > progress.seal().index()) leaveGrowth(next.command());
    progress = next;
    look();
  }

  private void leaveGrowth(SplitCommand split) {
    support
        .catalog()
        .get()
        .ifPresent(catalog -> support.growths().keySet().removeIf(catalog::isDropped));
    List<LogGrowth.Stretch> growth = replica.replicatedLog().growth().stretches();
    split.childGroups().forEach(child -> support.growths().put(child, growth));
  }

  void onFilled() {
    isFilling = false;
    Duration took = Duration.ofNanos(Math.max(0, replica.clock().nanos() - pageNanos));
    fillAfter(
        isSealed() ? Duration.ZERO : rule.pauseAfterPage(took, replica.appliedIndex() - pageIndex));
  }

  /** Begins the next step, if one is due. */
  void look() {
    fillAfter(Duration.ZERO);
  }

  private void fillAfter(Duration pause) {
    if (isFilling || !applied().isRunning()) return;
    isFilling =
        progress.fill() == Fill.COPYING
            || (progress.fill() == Fill.FILLED && (isSealed() || !hasRoom()));
    if (!isFilling) return;
    pageNanos = replica.clock().nanos() + pause.toNanos();
    pageIndex = replica.appliedIndex();
    StateMachine.FillChildren fill = new StateMachine.FillChildren(hasRoom());
    if (pause.isZero()) stateMachine.tell(fill);
    else replica.context().scheduleOnce(pause, stateMachine, fill);
  }

  private boolean isSealed() {
    return applied().stage() == SplitStage.SEALED;
  }

  private boolean hasRoom() {
    return replica.health().room() == FreeSpace.AMPLE;
  }
}
