package folkmoot.gateway.services;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.WatchReply;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.watch.ChangeEvent;
import folkmoot.protocol.watch.Position;
import folkmoot.protocol.watch.WatchId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Waits until a key with a prefix changes, tells its parent once, and stops. If it cannot watch, it
 * says so after a pause, and its parent polls.
 */
public final class ChangeSignal {
  private static final Duration PAUSE = Duration.ofMillis(200);

  /**
   * @param events none after a heartbeat of the watch
   * @param through these are all changes up to here; empty if some may have been missed
   */
  public record Changes(List<ChangeEvent> events, Optional<Position> through) {}

  private final ActorContext<WatchReply> context;
  private final Consumer<WatchRequest> watches;
  private final String group;
  private final ActorRef<Changes> parent;
  private Optional<ActorRef<WatchRequest.OfOne>> watch = Optional.empty();
  private boolean isAnswered;

  private ChangeSignal(
      ActorContext<WatchReply> context,
      Consumer<WatchRequest> watches,
      String group,
      ActorRef<Changes> parent) {
    this.context = context;
    this.watches = watches;
    this.group = group;
    this.parent = parent;
  }

  /**
   * @param after empty for the changes from now on
   */
  public static Behavior<WatchReply> create(
      ServiceClient client, String prefix, Optional<Position> after, ActorRef<Changes> parent) {
    return Behaviors.setup(context -> {
      Keyspace.Group group = client.group();
      client
          .watches()
          .accept(
              new WatchRequest.Open(
                  new TreeMap<>(Map.of(group.id(), group.nodes())),
                  prefix,
                  after.map(seen -> WatchId.NOTHING.with(group.id(), seen)),
                  client.patience(),
                  context.getSelf()));
      return new ChangeSignal(context, client.watches(), group.id(), parent).waiting();
    });
  }

  private Behavior<WatchReply> waiting() {
    return Behaviors.receive(WatchReply.class)
        .onAnyMessage(this::onReply)
        .onSignal(
            PostStop.class,
            stopped -> {
              watch.ifPresent(open -> open.tell(new WatchRequest.Close()));
              if (!isAnswered) watches.accept(new WatchRequest.Abandon(context.getSelf()));
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<WatchReply> onReply(WatchReply reply) {
    isAnswered = true;
    switch (reply) {
      case WatchReply.Opened opened -> {
        watch = Optional.of(opened.watch());
        opened.watch().tell(new WatchRequest.Next(context.getSelf()));
        return Behaviors.same();
      }
      case WatchReply.Events told -> {
        List<ChangeEvent> events = told.events().stream().map(WatchReply.Told::event).toList();
        parent.tell(new Changes(events, Optional.of(events.getLast().position())));
      }
      case WatchReply.Progress progress ->
          parent.tell(new Changes(List.of(), Optional.of(progress.seen().groups().get(group))));
      case WatchReply.Refused _, WatchReply.Values _, WatchReply.Ended _ ->
          context.scheduleOnce(PAUSE, parent, new Changes(List.of(), Optional.empty()));
    }
    return Behaviors.stopped();
  }
}
