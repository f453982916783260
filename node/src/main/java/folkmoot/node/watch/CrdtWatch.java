package folkmoot.node.watch;

import folkmoot.node.watch.CrdtFeed.Begin;
import folkmoot.node.watch.CrdtFeed.FlushNow;
import folkmoot.node.watch.CrdtFeed.Leave;
import folkmoot.node.watch.CrdtFeed.Pull;
import folkmoot.node.watch.CrdtFeed.Pulled;
import folkmoot.protocol.client.WatchReply;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.watch.WatchId;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Of a keyspace of values that merge: asks for what there is. It holds at most that, and only as
 * long as there is room in this node: what there is none for is read again, as it is then.
 */
final class CrdtWatch extends Watch<CrdtFeed.Answer> {
  private static final String SILENT = "This node did not read its values before the deadline";

  private final WatchRequest.OpenMerging asked;
  private final Consumer<CrdtFeed.Request> feed;
  private final FairMemoryBudget.Turn turn;

  /** It has been asked for what comes next. */
  private boolean pulled;

  /** There was no room for what came last. */
  private boolean refused;

  /** What came while the client was told that nothing has. */
  private Optional<Pulled> held = Optional.empty();

  private CrdtWatch(Parts parts, WatchRequest.OpenMerging asked, Consumer<CrdtFeed.Request> feed) {
    super(parts, CrdtFeed.Answer.class, asked.replyTo());
    this.asked = asked;
    this.feed = feed;
    this.turn = turn();
  }

  /**
   * @param feed who has the values
   */
  static Behavior<Command> create(
      Dependencies dependencies, WatchRequest.OpenMerging asked, Consumer<CrdtFeed.Request> feed) {
    return create(dependencies, asked.patience(), parts -> new CrdtWatch(parts, asked, feed));
  }

  // ---- beginning

  @Override
  void askWhere() {
    feed.accept(
        new Begin(
            number(),
            asked.group(),
            asked.prefix(),
            asked.resumes(),
            settings().batchBytes(),
            answers()));
  }

  @Override
  Behavior<Command> onBegun(CrdtFeed.Answer answer) {
    return answer instanceof CrdtFeed.Unknown unknown
        ? refuse(new WatchReply.Unavailable(unknown.reason()))
        : open();
  }

  @Override
  WatchReply.Refused tooLate() {
    return new WatchReply.Unavailable(SILENT);
  }

  // ---- open

  @Override
  void next() {
    if (held.isPresent()) tellHeld();
    else pull();
  }

  private void tellHeld() {
    Pulled was = held.orElseThrow();
    held = Optional.empty();
    tell(was);
  }

  @Override
  void pull() {
    if (pulled) return;
    pulled = true;
    feed.accept(new Pull(number(), !refused));
    refused = false;
  }

  @Override
  Behavior<Command> onTold(CrdtFeed.Answer answer) {
    Pulled found = (Pulled) answer;
    pulled = false;
    if (found.isEmpty()) {
      if (isAwaited()) tellProgress();
    } else if (take(turn, found.size())) {
      if (isAwaited()) tell(found);
      else held = Optional.of(found);
    } else {
      refused = true;
      if (!isAwaited()) turn.stepAside();
    }
    return Behaviors.same();
  }

  private void tell(Pulled found) {
    tell(new WatchReply.Values(found.keys(), found.present()), found.keys().size(), found.size());
  }

  @Override
  boolean isReadFor() {
    return pulled;
  }

  @Override
  void poke() {
    feed.accept(new FlushNow(number()));
  }

  /** Values bear no positions. */
  @Override
  WatchId seen() {
    return WatchId.NOTHING;
  }

  // ---- over

  @Override
  void leave() {
    feed.accept(new Leave(number()));
  }

  @Override
  void stepAside() {
    turn.stepAside();
  }

  @Override
  void drop() {
    held.ifPresent(found -> giveBack(found.size()));
    held = Optional.empty();
  }
}
