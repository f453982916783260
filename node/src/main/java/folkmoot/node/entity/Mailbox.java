package folkmoot.node.entity;

import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.Input;
import folkmoot.protocol.entity.Message;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Holds the commands of one entity in their order, and chooses those of the next turn. */
final class Mailbox {
  record Address(String group, EntityId entity) {}

  /** Requests of clients. */
  static final int CAPACITY = 1024;

  final Address address;
  Optional<ActiveEntity> active = Optional.empty();

  /** It was started for stored commands only. */
  boolean isInBackground;

  /** It waits for a timer, or for the end of another suspect. */
  boolean isPaused;

  private final Map<String, Pending> commands = new LinkedHashMap<>();
  private List<Pending> turn = List.of();
  private int ofClients;

  Mailbox(Address address) {
    this.address = address;
  }

  /** A timer that was replaced may be there in two versions. */
  private static String keyOf(Input input) {
    return input instanceof Due due ? due.version() + due.key() : input.key();
  }

  Optional<Pending> find(Input input) {
    return Optional.ofNullable(commands.get(keyOf(input)));
  }

  void add(Pending pending) {
    commands.put(keyOf(pending.input), pending);
    if (pending.scheduler.isEmpty()) ofClients++;
  }

  /** Returns false if it was removed before. */
  boolean remove(Pending pending) {
    if (!commands.remove(keyOf(pending.input), pending)) return false;
    if (pending.scheduler.isEmpty()) ofClients--;
    return true;
  }

  int ofClients() {
    return ofClients;
  }

  boolean isEmpty() {
    return commands.isEmpty();
  }

  Pending first() {
    return commands.values().iterator().next();
  }

  /** Returns the commands that are in no turn. */
  List<Pending> waiting() {
    return commands.values().stream().skip(turn.size()).toList();
  }

  /** Returns the first waiting command of a client that is the same as this one. */
  Optional<Pending> waitingLike(Message command) {
    return waiting().stream()
        .filter(pending ->
            pending.scheduler.isEmpty()
                && pending.input.message().command().equals(command.command())
                && Arrays.equals(pending.input.message().body(), command.body())
                && mayShareCaller(command, pending.input.message()))
        .findFirst();
  }

  /** A handler can read its trace, so its result is not for a caller with another one. */
  private static boolean mayShareCaller(Message one, Message other) {
    return one.trace().isEmpty()
        || other.trace().isEmpty()
        || one.trace().get().mayBeOfSameCall(other.trace().get());
  }

  boolean isInTurn() {
    return !turn.isEmpty();
  }

  ActiveEntity.Take beginTurn(long nowMillis) {
    ActiveEntity.Task task = taskOf(first(), nowMillis);
    turn =
        task != ActiveEntity.Task.RUN
            ? List.of(first())
            : commands.values().stream()
                .takeWhile(pending -> taskOf(pending, nowMillis) == task)
                .limit(EntityLimits.TURN_COMMANDS)
                .toList();
    Map<String, String> failures = new TreeMap<>();
    Map<String, HandlerRun> earlierRuns = new TreeMap<>();
    for (Pending pending : turn) {
      pending.failure.ifPresent(error -> failures.put(pending.input.key(), error));
      pending.earlierRun.ifPresent(run -> earlierRuns.put(pending.input.key(), run));
    }
    return new ActiveEntity.Take(
        task,
        turn.stream().map(pending -> pending.input).toList(),
        failures,
        earlierRuns,
        first().knownAttempts);
  }

  private static ActiveEntity.Task taskOf(Pending pending, long nowMillis) {
    return switch (pending.trust) {
      case TRUSTED ->
          pending.isTooOld(nowMillis) ? ActiveEntity.Task.LOOK_UP : ActiveEntity.Task.RUN;
      case INHERITED, SUSPECT -> ActiveEntity.Task.COUNT;
    };
  }

  /** Returns the commands of the turn that has ended. */
  List<Pending> endTurn() {
    List<Pending> ended = turn;
    turn = List.of();
    return ended;
  }
}
