package folkmoot.gateway.services;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.stream.SkippedRange;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.SubscriptionRule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Reads the events of one stream, or of all, for one subscriber, as {@link SubscriptionRule} has
 * it. It reads only when it is asked, so a slow subscriber costs no memory.
 */
public final class StreamSubscription {
  public sealed interface Command {}

  /** Asks for the next events; one at a time. It is answered within {@link #HEARTBEAT}. */
  public record Next(ActorRef<Batch> replyTo) implements Command {}

  /** The subscriber is gone. */
  public record Close() implements Command {}

  /**
   * Holds the next events in order, or none if none has come.
   *
   * @param isCaughtUp this node had no further event
   * @param skipped has the ranges before and between these events, unless an earlier batch has
   *     passed them
   */
  public record Batch(EventPage page, boolean isCaughtUp, List<SkippedRange> skipped) {
    public List<StreamEvent> events() {
      return page.events();
    }
  }

  /**
   * Says where a subscription begins.
   *
   * @param after the last version that the subscriber has; of all streams, the last position
   * @param index it reads only states that have this index
   * @param follows false if it answers at once when there is no further event
   * @param since the marks that were written up to this version are left out
   */
  public record Start(long after, long index, boolean follows, long since) {}

  private record Scanned(Optional<ClientReply> reply, Consumer<ClientReply.Page> then)
      implements Command {}

  private record Woken(ChangeSignal.Changes changes) implements Command {}

  private record Heartbeat() implements Command {}

  public static final Duration HEARTBEAT = Duration.ofSeconds(2);

  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final int PAGE_EVENTS = 256;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ServiceClient client;
  private final SubscriptionRule rule;
  private final Optional<String> stream;
  private final Start start;

  private Optional<ActorRef<Batch>> subscriber = Optional.empty();
  private List<SkippedRange> skipped = List.of();
  private long delivered;
  private long index;
  private boolean isBusy;
  private boolean hasMore = true;

  private StreamSubscription(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ServiceClient client,
      SubscriptionRule rule,
      Optional<String> stream,
      Start start) {
    this.start = start;
    this.index = start.index();
    this.context = context;
    this.timers = timers;
    this.client = client;
    this.rule = rule;
    this.stream = stream;
    this.delivered = start.after();
  }

  /**
   * @param stream empty for all streams
   */
  public static Behavior<Command> create(
      ServiceClient client, SubscriptionRule rule, Optional<String> stream, Start start) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            Behaviors.receiveMessage(
                new StreamSubscription(context, timers, client, rule, stream, start)::onMessage)));
  }

  private Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Close _ -> {
        return Behaviors.stopped();
      }
      case Next next -> {
        subscriber = Optional.of(next.replyTo());
        timers.startSingleTimer(new Heartbeat(), HEARTBEAT);
      }
      case Scanned scanned -> onScanned(scanned);
      case Woken woken -> {
        delivered = rule.scanAfter(delivered, woken.changes().events());
        isBusy = false;
      }
      case Heartbeat _ -> deliver(EventPage.NONE);
    }
    if (subscriber.isPresent() && !isBusy)
      scan(EventPage.after(stream, delivered, PAGE_EVENTS), this::onPage);
    return Behaviors.same();
  }

  private void scan(ScanRange range, Consumer<ClientReply.Page> then) {
    isBusy = true;
    ActorRef<Command> self = context.getSelf();
    client.submit(
        new Operation.Scan(range, ReadLevel.EVENTUAL).notBefore(index),
        reply -> self.tell(new Scanned(reply, then)));
  }

  private void onScanned(Scanned scanned) {
    if (scanned.reply().orElse(null) instanceof ClientReply.Page page) {
      isBusy = false;
      index = page.seen().index();
      if (subscriber.isPresent()) scanned.then().accept(page);
    } else {
      timers.startSingleTimer(
          new Woken(new ChangeSignal.Changes(List.of(), Optional.empty())), PAUSE);
    }
  }

  /** Reads the skipped ranges first if a position is missing. */
  private void onPage(ClientReply.Page page) {
    long last = delivered;
    int found = 0;
    for (ScanRange.Item item : page.items()) {
      if (!item.key().startsWith(StreamKeys.POSITIONS)) continue;
      last = StreamKeys.numberOf(item.key());
      found++;
    }
    if (!rule.readsRanges(last, last - delivered - found)) take(page);
    else
      scan(
          SkippedRange.after(delivered),
          ranges -> {
            skipped = ranges.items().stream().map(SkippedRange::of).toList();
            take(page);
          });
  }

  private void take(ClientReply.Page page) {
    hasMore = page.more();
    if (!page.items().isEmpty() || !start.follows())
      deliver(EventPage.of(stream, page, start.since()));
    else if (stream.isEmpty()) awaitChange(page.index());
    else awaitUnlessTrimmed(StreamKeys.version(stream.get()), page.index());
  }

  /** If the version of the stream was further when a scan found no event, a trim has taken them. */
  private void awaitUnlessTrimmed(String versionKey, long scanIndex) {
    scan(
        new ScanRange(versionKey, Optional.empty(), 1, 1),
        page -> {
          long last =
              page.items().stream()
                  .filter(item -> item.key().equals(versionKey) && item.version() <= scanIndex)
                  .mapToLong(item -> Counters.decode(item.value()))
                  .sum();
          if (last > delivered) deliver(new EventPage(List.of(), List.of(), last));
          else awaitChange(scanIndex);
        });
  }

  private void awaitChange(long scanIndex) {
    isBusy = true;
    context.spawnAnonymous(
        ChangeSignal.create(
            client,
            EventPage.prefix(stream),
            rule.watchAfter(scanIndex),
            context.messageAdapter(ChangeSignal.Changes.class, Woken::new)));
  }

  private void deliver(EventPage page) {
    delivered = Math.max(delivered, page.end());
    timers.cancel(new Heartbeat());
    subscriber.ifPresent(waiting -> waiting.tell(new Batch(page, !hasMore, skipped)));
    subscriber = Optional.empty();
  }
}
