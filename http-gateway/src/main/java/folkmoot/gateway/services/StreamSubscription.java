package folkmoot.gateway.services;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.stream.SkippedRange;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.SubscriptionRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
   * The next events in order; none if none has come.
   *
   * @param isCaughtUp this node had no further event
   * @param skipped has the ranges before and between these events, unless an earlier batch has
   *     passed them
   */
  public record Batch(List<StreamEvent> events, boolean isCaughtUp, List<SkippedRange> skipped) {}

  private record Scanned(Optional<ClientReply> reply, Consumer<ClientReply.Page> then)
      implements Command {}

  private record Woken(ChangeSignal.Changes changes) implements Command {}

  private record Heartbeat() implements Command {}

  public static final Duration HEARTBEAT = Duration.ofSeconds(2);

  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final int PAGE_EVENTS = 256;
  private static final int PAGE_BYTES = 64 << 10;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ServiceClient client;
  private final SubscriptionRule rule;
  private final Optional<String> stream;
  private final String prefix;

  private Optional<ActorRef<Batch>> subscriber = Optional.empty();
  private List<SkippedRange> skipped = List.of();
  private long delivered;
  private long index;
  private boolean isBusy;
  private boolean hasMore = true;
  private final boolean follows;

  private StreamSubscription(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ServiceClient client,
      SubscriptionRule rule,
      Optional<String> stream,
      long after,
      OptionalLong endIndex) {
    this.follows = endIndex.isEmpty();
    this.index = endIndex.orElse(0);
    this.context = context;
    this.timers = timers;
    this.client = client;
    this.rule = rule;
    this.stream = stream;
    this.delivered = after;
    this.prefix = stream.map(StreamKeys::events).orElse(StreamKeys.POSITIONS);
  }

  /**
   * @param stream empty for all streams
   * @param after the last version that the subscriber has; of all streams, the last position
   */
  public static Behavior<Command> create(
      ServiceClient client, SubscriptionRule rule, Optional<String> stream, long after) {
    return create(client, rule, stream, after, OptionalLong.empty());
  }

  /**
   * Creates one that may not wait for new events.
   *
   * @param endIndex if present, it reads a state that has this index, and answers at once when that
   *     has no further event
   */
  public static Behavior<Command> create(
      ServiceClient client,
      SubscriptionRule rule,
      Optional<String> stream,
      long after,
      OptionalLong endIndex) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            Behaviors.receiveMessage(
                new StreamSubscription(context, timers, client, rule, stream, after, endIndex)
                    ::onMessage)));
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
      case Heartbeat _ -> deliver(List.of());
    }
    if (subscriber.isPresent() && !isBusy) read();
    return Behaviors.same();
  }

  /** A scan of positions brings their events along. */
  private void read() {
    ScanRange next = StreamKeys.after(prefix, delivered, PAGE_EVENTS, PAGE_BYTES);
    scan(
        stream.isEmpty()
            ? next.within(ScanRange.Bounds.NONE.with(ScanRange.Content.VALUES_AND_TARGETS))
            : next,
        this::onPage);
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
    if (page.items().isEmpty() && !follows) {
      deliver(List.of());
    } else if (page.items().isEmpty()) {
      isBusy = true;
      context.spawnAnonymous(
          ChangeSignal.create(
              client,
              prefix,
              rule.watchAfter(page.index()),
              context.messageAdapter(ChangeSignal.Changes.class, Woken::new)));
    } else if (stream.isEmpty()) {
      List<StreamEvent> events = new ArrayList<>();
      for (ScanRange.Item item : page.items()) {
        if (item.key().startsWith(prefix)) delivered = StreamKeys.numberOf(item.key());
        else events.add(StreamEvent.of(item));
      }
      deliver(events);
    } else {
      List<StreamEvent> events = page.items().stream().map(StreamEvent::of).toList();
      delivered = events.getLast().version();
      deliver(events);
    }
  }

  private void deliver(List<StreamEvent> events) {
    timers.cancel(new Heartbeat());
    subscriber.ifPresent(waiting -> waiting.tell(new Batch(events, !hasMore, skipped)));
    subscriber = Optional.empty();
  }
}
