package folkmoot.node.entity;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.client.StoreClient;
import folkmoot.node.time.Clock;
import folkmoot.protocol.Format;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Raises the format of the cluster before an entity first stores what older releases cannot read.
 * Any thread may use it.
 */
final class FormatGate {
  /**
   * Says why the format cannot be used now.
   *
   * @param isRefusal true if a node is older or holds the format; false if the catalog is silent
   */
  record Obstacle(String reason, boolean isRefusal, long sinceNanos) {}

  private sealed interface Command {}

  private record Raise(Runnable then) implements Command {}

  private record Replied(CatalogReply reply) implements Command {}

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** So long an obstacle is believed, and commands do not wait for the catalog. */
  private static final Duration ASK_AGAIN = Duration.ofSeconds(5);

  private final KeyspaceCache keyspaces;
  private final int level;
  private final Clock clock;
  private final ActorRef<Command> actor;
  private volatile Optional<Obstacle> obstacle = Optional.empty();

  private FormatGate(int level, Entities.Dependencies parts) {
    this.level = level;
    keyspaces = parts.client().keyspaces();
    clock = parts.clock();
    actor =
        parts
            .spawner()
            .spawn(
                asking(parts.catalog(), parts.client()), "entity-format-" + level, Props.empty());
  }

  /** Starts the gates of these features. Those with the same level share one. */
  static Map<Format, FormatGate> startAll(Entities.Dependencies parts, Format... formats) {
    Map<Integer, FormatGate> byLevel = new TreeMap<>();
    Map<Format, FormatGate> gates = new EnumMap<>(Format.class);
    for (Format format : formats)
      gates.put(
          format, byLevel.computeIfAbsent(format.level(), level -> new FormatGate(level, parts)));
    return gates;
  }

  boolean isInUse() {
    return keyspaces.level() >= level;
  }

  Optional<Obstacle> obstacle() {
    return obstacle.filter(known -> clock.nanos() - known.sinceNanos() < ASK_AGAIN.toNanos());
  }

  /** Goes on when the format is in use, or an obstacle is known. */
  void raise(Runnable then) {
    actor.tell(new Raise(then));
  }

  private Behavior<Command> asking(Consumer<CatalogRequest> catalog, StoreClient store) {
    return Behaviors.setup(context -> {
      List<Runnable> waiting = new ArrayList<>();
      ActorRef<CatalogReply> replies = context.messageAdapter(CatalogReply.class, Replied::new);
      return Behaviors.receiveMessage(command -> {
        switch (command) {
          case Raise raise -> {
            if (waiting.isEmpty())
              catalog.accept(new CatalogRequest.RaiseLevel(level, store.timeout(TIMEOUT), replies));
            waiting.add(raise.then());
          }
          case Replied replied -> {
            obstacle = Optional.of(obstacleIn(replied.reply()));
            waiting.forEach(Runnable::run);
            waiting.clear();
          }
        }
        return Behaviors.same();
      });
    });
  }

  /** Nobody looks at it if the format was raised. */
  private Obstacle obstacleIn(CatalogReply reply) {
    if (!(reply instanceof CatalogReply.NotAllUpdated behind))
      return new Obstacle(
          "The command needs format " + level + ", and the catalog has not answered",
          false,
          clock.nanos());
    return new Obstacle(behind.explain("This command"), true, clock.nanos());
  }
}
