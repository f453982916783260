package folkmoot.gateway.services;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.watch.ChangeEvent;
import folkmoot.protocol.watch.Position;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Follows one lock for one subscriber: its present state, and then each change. It reads only when
 * it is asked.
 */
public final class LockWatch {
  public sealed interface Command {}

  /** Asks for the next states; one at a time. It is answered within a heartbeat. */
  public record Next(ActorRef<States> replyTo) implements Command {}

  public record Close() implements Command {}

  /** Has the values of the lock in order; an empty one says that it is free. */
  public record States(List<Optional<byte[]>> holders) {}

  private record Read(Optional<ClientReply> reply) implements Command {}

  private record Woken(ChangeSignal.Changes changes) implements Command {}

  private record Heartbeat() implements Command {}

  private static final Duration PAUSE = Duration.ofMillis(200);

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ServiceClient client;
  private final String key;
  private final List<Optional<byte[]>> unsent = new ArrayList<>();
  private Optional<ActorRef<States>> subscriber = Optional.empty();
  private Optional<Position> seen = Optional.empty();
  private boolean isBusy;

  /** The version of the last state that was told; 0 if the lock was free. */
  private long version = -1;

  private LockWatch(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ServiceClient client,
      String name) {
    this.context = context;
    this.timers = timers;
    this.client = client;
    this.key = LockRule.key(name);
  }

  public static Behavior<Command> create(ServiceClient client, String name) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            Behaviors.receiveMessage(new LockWatch(context, timers, client, name)::onMessage)));
  }

  private Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Close _ -> {
        return Behaviors.stopped();
      }
      case Next next -> {
        subscriber = Optional.of(next.replyTo());
        timers.startSingleTimer(new Heartbeat(), StreamSubscription.HEARTBEAT);
      }
      case Read read -> onRead(read.reply());
      case Woken woken -> {
        isBusy = false;
        seen = woken.changes().through();
        for (ChangeEvent event : woken.changes().events())
          if (event.key().equals(key))
            note(
                event.kind() == ChangeEvent.Kind.PUT ? event.position().index() : 0, event.value());
      }
      case Heartbeat _ -> {}
    }
    if (subscriber.isPresent() && (!unsent.isEmpty() || command instanceof Heartbeat)) {
      timers.cancel(new Heartbeat());
      subscriber.get().tell(new States(List.copyOf(unsent)));
      subscriber = Optional.empty();
      unsent.clear();
    }
    if (subscriber.isPresent() && !isBusy) look();
    return Behaviors.same();
  }

  private void look() {
    isBusy = true;
    ActorRef<Command> self = context.getSelf();
    if (seen.isPresent())
      context.spawnAnonymous(
          ChangeSignal.create(
              client, key, seen, context.messageAdapter(ChangeSignal.Changes.class, Woken::new)));
    else
      client.submit(
          new Operation.Scan(
              new ScanRange(key, Optional.empty(), 1, LockRule.MAX_HOLDER_BYTES), ReadLevel.STRONG),
          reply -> self.tell(new Read(reply)));
  }

  private void onRead(Optional<ClientReply> reply) {
    if (!(reply.orElse(null) instanceof ClientReply.Page page)) {
      timers.startSingleTimer(
          new Woken(new ChangeSignal.Changes(List.of(), Optional.empty())), PAUSE);
      return;
    }
    isBusy = false;
    seen = Optional.of(Position.behind(page.index()));
    page.items().stream()
        .filter(item -> item.key().equals(key))
        .findFirst()
        .ifPresentOrElse(item -> note(item.version(), item.value()), () -> note(0, new byte[0]));
  }

  private void note(long next, byte[] holder) {
    if (next != version) unsent.add(next == 0 ? Optional.empty() : Optional.of(holder));
    version = next;
  }
}
