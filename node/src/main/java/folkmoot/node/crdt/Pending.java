package folkmoot.node.crdt;

import folkmoot.crdt.update.Refusal;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.time.Clock;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.MergedKey;
import folkmoot.protocol.crdt.Copies;
import folkmoot.protocol.heap.Share;
import java.time.Duration;
import java.util.Collection;

/** A request that is not answered yet. */
final class Pending {
  private static final Duration LEAST = Duration.ofMillis(10);

  /** The asker hears of what took too long before it gives up. */
  private static final double SHARE = 0.9;

  private static final int SMALL_BYTES = 16 << 10;

  private final ClientRequest request;
  private final Copies copies;
  private final Clock clock;
  private final long begun;
  private final Served served;
  private final Collection<Pending> all;
  private final CrdtMeters meters;
  private final ReadBudget answers;

  /**
   * @param copies nodes that are to answer, this one among them
   * @param all that are not answered; this is in it until it is
   */
  Pending(
      ClientRequest request,
      Copies copies,
      Clock clock,
      Served served,
      Collection<Pending> all,
      CrdtMeters meters,
      ReadBudget answers) {
    this.request = request;
    this.copies = copies;
    this.clock = clock;
    this.begun = clock.nanos();
    this.served = served;
    this.all = all;
    this.meters = meters;
    this.answers = answers;
    all.add(this);
  }

  ClientRequest request() {
    return request;
  }

  String group() {
    return request.group();
  }

  long id() {
    return request.requestId();
  }

  Copies copies() {
    return copies;
  }

  Served served() {
    return served;
  }

  /** What is left of its time for others to answer: never nothing. */
  Duration timeLeft() {
    Duration left =
        Duration.ofNanos((long) (request.timeLeft().toNanos() * SHARE) - (clock.nanos() - begun));
    return left.compareTo(LEAST) < 0 ? LEAST : left;
  }

  /** Tells whether no time is left to ask others. */
  boolean isLate() {
    return timeLeft().equals(LEAST);
  }

  /** Once; whoever comes after that is not heard. */
  void answer(ClientReply reply) {
    if (!all.remove(this)) return;
    long bytes = sizeOf(reply);
    if (bytes <= SMALL_BYTES) {
      send(reply);
    } else if (request.operation().changes()) {
      // The update is made, so its answer cannot be refused.
      answers.take(bytes);
      send(reply);
      answers.giveBack(bytes);
    } else if (!answers.trySend(bytes, () -> send(reply))) {
      send(ClientReply.Overloaded.of(id(), Share.READS));
    }
  }

  private void send(ClientReply reply) {
    meters.answered(reply, clock.nanos() - begun);
    request.replyTo().tell(reply);
  }

  private static long sizeOf(ClientReply reply) {
    if (reply instanceof ClientReply.Merged merged)
      return new MergedKey("", merged.type(), merged.value(), merged.others()).size();
    if (reply instanceof ClientReply.MergedPage page)
      return page.items().stream().mapToLong(MergedKey::size).sum();
    return reply instanceof ClientReply.Inspected inspected
        ? inspected.key().map(MergedKey::size).orElse(0)
        : 0;
  }

  void refuse(Refusal why) {
    boolean isConflict =
        why instanceof Refusal.AnotherType
            || why instanceof Refusal.Oversell
            || why instanceof Refusal.MemoryFull;
    answer(
        isConflict
            ? new ClientReply.Conflict(id(), why.code(), why.sentence(), served)
            : new ClientReply.Refused(id(), why.code(), why.sentence()));
  }

  void unavailable(String why) {
    answer(new ClientReply.Unavailable(id(), why, served));
  }

  void unknown(String why) {
    answer(new ClientReply.Unknown(id(), why, served));
  }

  boolean isAnswered() {
    return !all.contains(this);
  }
}
