package folkmoot.node.simulation;

import folkmoot.node.watch.Watches;
import folkmoot.protocol.client.WatchReply;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.watch.ChangeEvent;
import folkmoot.protocol.watch.WatchId;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Follows stored keys of entities as the Java client does: at any node, and from its last id at
 * another one after a failure.
 */
final class EntityWatch {
  /** A node that lives says something several times a second. */
  private static final int SILENCE_MILLIS = 1000;

  private final EntityNodes nodes;
  private final String name;
  private final String prefix;
  private final Consumer<ChangeEvent> listener;
  private final Random chance;
  private Optional<WatchId> seen = Optional.empty();
  private Optional<ActorRef<WatchRequest.OfOne>> open = Optional.empty();
  private int attempt;
  private long requests;

  EntityWatch(EntityNodes nodes, String name, String prefix, Consumer<ChangeEvent> listener) {
    this.nodes = nodes;
    this.name = name;
    this.prefix = prefix;
    this.listener = listener;
    this.chance = nodes.world.lots().of(name, 0);
  }

  boolean hasBegun() {
    return seen.isPresent();
  }

  /** Ends it, so that it can connect to a new keyspace. */
  void reset() {
    attempt++;
    requests++;
    seen = Optional.empty();
  }

  void connect() {
    open.ifPresent(watch -> watch.tell(new WatchRequest.Close()));
    open = Optional.empty();
    int own = ++attempt;
    awaitReply();
    nodes
        .cluster
        .node(chance.nextInt(nodes.cluster.members().size()))
        .ifPresent(node -> {
          SortedMap<String, SortedSet<String>> groups = new TreeMap<>();
          nodes
              .keyspace()
              .orElseThrow()
              .groups()
              .forEach(group -> groups.put(group.id(), group.nodes()));
          ActorRef<WatchReply> replies =
              nodes.cluster.system().spawn(receiving(own), name + "-" + own);
          node.actors.watches.tell(
              new Watches.Asked(
                  new WatchRequest.Open(
                      groups, prefix, seen, Duration.ofMillis(SILENCE_MILLIS / 2), replies)));
        });
  }

  private void awaitReply() {
    long own = ++requests;
    nodes.world.after(
        SILENCE_MILLIS,
        () -> {
          if (own == requests) connect();
        });
  }

  private Behavior<WatchReply> receiving(int ofAttempt) {
    return Behaviors.receive((context, reply) -> {
      if (ofAttempt != attempt || !take(reply)) return Behaviors.stopped();
      open.orElseThrow().tell(new WatchRequest.Next(context.getSelf()));
      awaitReply();
      return Behaviors.same();
    });
  }

  /** Returns false if the watch is over at this node. */
  private boolean take(WatchReply reply) {
    switch (reply) {
      case WatchReply.Opened opened -> {
        open = Optional.of(opened.watch());
        seen = Optional.of(opened.seen());
      }
      case WatchReply.Progress progress -> seen = Optional.of(progress.seen());
      case WatchReply.Events events -> {
        for (WatchReply.Told told : events.events()) {
          seen = Optional.of(told.id());
          listener.accept(told.event());
        }
      }
      case WatchReply.Refused _, WatchReply.Values _, WatchReply.Ended _ -> {
        nodes
            .world
            .findings()
            .check(
                !(reply instanceof WatchReply.LetGo),
                "watch: the changes of %s are compacted",
                prefix);
        return false;
      }
    }
    return true;
  }
}
