package folkmoot.node.entity;

import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.stream.StreamKeys;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Finds the streams that have reached their limit. Now and then it looks whether the event is still
 * there that came that many events before a new one, and looks again until it has gone.
 */
final class Backlogs {
  sealed interface Command {}

  /** The events up to {@code last} were appended to a stream. */
  record Appended(String group, String stream, int count, long last) implements Command {}

  private record Probe(String group, String stream, long number) implements Command {}

  private record Probed(Probe probe, Optional<List<EntityStore.Value>> values) implements Command {}

  private static final Duration AGAIN = Duration.ofSeconds(1);

  private final ActorContext<Command> context;
  private final EntityNode node;

  /** The latest probe of each stream that is looked at. */
  private final Map<List<String>, Probe> probes = new HashMap<>();

  private Backlogs(ActorContext<Command> context, EntityNode node) {
    this.context = context;
    this.node = node;
  }

  static Behavior<Command> create(EntityNode node) {
    return Behaviors.setup(
        context -> {
          Backlogs backlogs = new Backlogs(context, node);
          return Behaviors.receive(Command.class)
              .onMessage(Appended.class, backlogs::onAppended)
              .onMessage(Probe.class, backlogs::send)
              .onMessage(Probed.class, backlogs::onProbed)
              .build();
        });
  }

  static boolean isInboxFull(EntityNode node, String group) {
    return node.full().getOrDefault(group, new TreeSet<>()).stream()
        .anyMatch(stream -> stream.startsWith(EntityKeys.INBOXES));
  }

  private Behavior<Command> onAppended(Appended appended) {
    int limit = node.setup().maxBacklog();
    int step = Math.max(1, limit / 100);
    if (appended.last() < limit
        || appended.last() / step == (appended.last() - appended.count()) / step)
      return Behaviors.same();
    Probe probe = new Probe(appended.group(), appended.stream(), appended.last() - limit + 1);
    return probes.put(List.of(probe.group(), probe.stream()), probe) == null
        ? send(probe)
        : Behaviors.same();
  }

  private Behavior<Command> send(Probe earlier) {
    Probe probe = probes.get(List.of(earlier.group(), earlier.stream()));
    ActorRef<Command> self = context.getSelf();
    node.store()
        .read(
            probe.group(),
            List.of(StreamKeys.event(probe.stream(), probe.number())),
            reply -> self.tell(new Probed(probe, reply.value())));
    return Behaviors.same();
  }

  private Behavior<Command> onProbed(Probed probed) {
    Probe probe = probed.probe();
    boolean isGone =
        node.keyspace(probe.group()).isEmpty()
            || probed.values().filter(values -> values.get(0).version() == 0).isPresent();
    if (isGone || probed.values().isPresent()) mark(probe, !isGone);
    if (!isGone) context.scheduleOnce(AGAIN, context.getSelf(), probe);
    else if (!probes.remove(List.of(probe.group(), probe.stream()), probe)) return send(probe);
    return Behaviors.same();
  }

  private void mark(Probe probe, boolean isFull) {
    SortedSet<String> streams =
        new TreeSet<>(node.full().getOrDefault(probe.group(), new TreeSet<>()));
    if (!(isFull ? streams.add(probe.stream()) : streams.remove(probe.stream()))) return;
    context
        .getLog()
        .warn(
            "the stream {} of {} is {} its limit of {}",
            probe.stream(),
            probe.group(),
            isFull ? "at" : "below",
            node.setup().maxBacklog());
    if (streams.isEmpty()) node.full().remove(probe.group());
    else node.full().put(probe.group(), streams);
  }
}
