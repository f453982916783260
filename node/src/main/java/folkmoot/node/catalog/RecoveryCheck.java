package folkmoot.node.catalog;

import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Waits until each of some Raft groups has answered a majority read, reports once, and stops. The
 * groups are still electing leaders, so it asks those again that have not answered.
 *
 * <p>It only reads. A silent group is never taken over, since a living majority may be committing.
 */
final class RecoveryCheck {

  sealed interface Command {}

  private record Ask() implements Command {}

  private record Confirmed(String group) implements Command {}

  private record RoundEnded(Optional<String> silentGroup) implements Command {}

  private record Deadline() implements Command {}

  private static final Duration PAUSE = Duration.ofMillis(100);

  private final ActorContext<Command> context;
  private final StoreClient store;
  private final TreeSet<String> unconfirmed;
  private final Consumer<Optional<String>> then;
  private Optional<String> lastSilent = Optional.empty();

  private RecoveryCheck(
      ActorContext<Command> context,
      StoreClient store,
      SortedSet<String> groups,
      Consumer<Optional<String>> then) {
    this.context = context;
    this.store = store;
    this.unconfirmed = new TreeSet<>(groups);
    this.then = then;
  }

  /** Creates a check whose report names a group that has not answered in time, if there is one. */
  static Behavior<Command> create(
      StoreClient store,
      SortedSet<String> groups,
      Duration timeLeft,
      Consumer<Optional<String>> then) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          timers.startSingleTimer(new Deadline(), timeLeft);
          context.getSelf().tell(new Ask());
          return new RecoveryCheck(context, store, groups, then).checking();
        }));
  }

  private Behavior<Command> checking() {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Ask _ -> onAsk();
          case Confirmed confirmed -> onConfirmed(confirmed);
          case RoundEnded ended -> onRoundEnded(ended);
          case Deadline _ -> end();
        });
  }

  private Behavior<Command> onAsk() {
    Catalog catalog = store.keyspaces().catalog().orElseThrow();
    unconfirmed.removeIf(group -> catalog.anyGroup(group).isEmpty());
    if (unconfirmed.isEmpty()) return end();
    SortedMap<String, Operation> reads = new TreeMap<>();
    unconfirmed.forEach(group -> reads.put(group, RaftStrategy.RAFT.majorityRead().orElseThrow()));
    ActorRef<Command> self = context.getSelf();
    context.spawnAnonymous(
        MajorityCheck.create(
            store,
            reads,
            group -> self.tell(new Confirmed(group)),
            silent -> self.tell(new RoundEnded(silent))));
    return Behaviors.same();
  }

  private Behavior<Command> onConfirmed(Confirmed confirmed) {
    unconfirmed.remove(confirmed.group());
    return unconfirmed.isEmpty() ? end() : Behaviors.same();
  }

  private Behavior<Command> onRoundEnded(RoundEnded round) {
    lastSilent = round.silentGroup();
    context.scheduleOnce(PAUSE, context.getSelf(), new Ask());
    return Behaviors.same();
  }

  private Behavior<Command> end() {
    then.accept(
        lastSilent.filter(unconfirmed::contains).or(() -> unconfirmed.stream().findFirst()));
    return Behaviors.stopped();
  }
}
