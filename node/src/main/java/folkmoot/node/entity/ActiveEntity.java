package folkmoot.node.entity;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.IdKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexList;
import folkmoot.protocol.entity.IndexRule;
import folkmoot.protocol.entity.Input;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.entity.TurnBuilder;
import folkmoot.protocol.entity.TurnRule;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.token.Point;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Runs and commits the turns of one entity, one at a time, while that has commands. It makes one
 * attempt for each {@link Take}; its host keeps the commands that remain. It is a part of the actor
 * of its host, since an actor of its own would cost more than most turns.
 */
final class ActiveEntity {
  /**
   * Holds what the entities of a host share.
   *
   * @param actor runs a task as a message of the host
   */
  record Shared(
      HostParts host,
      Executor actor,
      RecordReads reads,
      TurnCommits commits,
      Consumer<Ended> onEnded) {}

  /** Says what is done with the inputs. All but {@link #RUN} have only one. */
  enum Task {
    RUN,
    /** Looks for the receipt of a command that is too old to run. */
    LOOK_UP,
    /** Counts an attempt at an inherited command, unless it finds one that it did not know. */
    COUNT
  }

  /**
   * Begins a turn.
   *
   * @param failures the errors of the commands that must not run again, by their keys
   * @param earlierRuns of the commands that were too slow for a joint turn, by their keys
   * @param knownAttempts of other processes at the first command
   */
  record Take(
      Task task,
      List<Input> inputs,
      Map<String, String> failures,
      Map<String, HandlerRun> earlierRuns,
      long knownAttempts) {}

  /**
   * A turn has ended. Inputs without a verdict are still open.
   *
   * @param verdicts by the indices of the inputs
   * @param isUncertain true if open inputs may yet be committed
   * @param trouble why the partition has not answered
   */
  record Ended(
      Mailbox.Address address,
      SortedMap<Integer, Verdict> verdicts,
      boolean isUncertain,
      Optional<String> trouble) {}

  private static final int MOST_ATTEMPTS = 3;
  static final String DROPPED = "The keyspace was dropped";
  static final String PAUSED = "The keyspace is being restored";
  private static final String SUSPENDED = "An operator has paused the entities";

  private final HostParts host;
  private final Shared shared;
  private final Mailbox.Address address;
  private final EntityNode node;
  private final String group;
  private final EntityId entity;
  private final EntityNode.TypeInGroup ofType;
  private final Room.Claim room;
  private final TurnSpans spans;
  private final IdReads idReads;

  /** The record as it was last read or written. */
  private Optional<EntityStore.Value> known = Optional.empty();

  private Take take = new Take(Task.RUN, List.of(), Map.of(), Map.of(), 0);
  private SortedMap<Integer, Verdict> verdicts = new TreeMap<>();
  private boolean isUncertain;

  /** Is true after a turn has failed, since the copy of this node may be behind. */
  private boolean distrustsOwnCopy;

  /** The log time at which the commit of this turn was refused for a stamp. */
  private Optional<Long> refusedAt = Optional.empty();

  private Optional<TimeWindow> refusedWindow = Optional.empty();

  ActiveEntity(Shared shared, Mailbox.Address address) {
    this.shared = shared;
    this.host = shared.host();
    this.address = address;
    this.node = host.node();
    this.group = address.group();
    this.entity = address.entity();
    this.ofType = new EntityNode.TypeInGroup(group, entity.type());
    this.spans = new TurnSpans(host);
    this.idReads = new IdReads(host, entity);
    this.room = host.turns().claim(() -> shared.actor().execute(() -> take(take)));
  }

  /** Gives its room back. It must not be in a turn, unless the host ends. */
  void close() {
    room.release();
  }

  /** Returns a callback for any thread, which goes on in the actor. */
  private <T> Consumer<T> inActor(Consumer<T> then) {
    return value -> shared.actor().execute(() -> then.accept(value));
  }

  void take(Take next) {
    // A turn that has waited for room begins again.
    spans.endDiscarded();
    take = next;
    verdicts = new TreeMap<>();
    isUncertain = false;
    idReads.clear();
    refusedAt = Optional.empty();
    Optional<String> pin = node.hosts().excludingPin(group, entity.type());
    if (node.keyspace(group).isEmpty()) end(new Verdict.Held(DROPPED));
    else if (pin.isPresent()) end(new Verdict.Held(EntityRefusals.noHost(pin.get())));
    else if (take.task() == Task.LOOK_UP || mayBeSuspended()) check(Optional.empty());
    else if (known.isPresent()) begin();
    else shared.reads().read(address, reply -> whenRead(reply, this::onLoaded));
  }

  private boolean mayBeSuspended() {
    return node.suspended().contains(group)
        && take.inputs().stream().anyMatch(Due.class::isInstance);
  }

  private void whenRead(
      EntityStore.Reply<List<EntityStore.Value>> reply, Consumer<List<EntityStore.Value>> then) {
    reply.value().ifPresentOrElse(then, () -> end(Optional.of(reply.trouble())));
  }

  private void onLoaded(List<EntityStore.Value> values) {
    known = Optional.of(values.get(0));
    begin();
  }

  private int knownBytes() {
    return known.map(value -> value.bytes().length).orElse(0);
  }

  /** Without room the record is forgotten, and the turn begins again when there is some. */
  private boolean holdOrWait(long bytes) {
    if (room.holdOrWait(bytes)) return true;
    known = Optional.empty();
    return false;
  }

  private void begin() {
    if (!holdOrWait(TurnSize.beforeRun(knownBytes()))) return;
    Optional<StoredEntity> stored = host.readable(known.orElseThrow());
    List<Input> readable =
        take.inputs().stream()
            .takeWhile(input -> input.message().code().compatibleWith() <= host.code().version())
            .toList();
    if (stored.isEmpty() && replacesNewerState()) {
      stored = Stored.read(() -> StoredEntity.decode(known.orElseThrow().bytes()));
      readable = readable.subList(0, 1);
    }
    Optional<Keyspace> keyspace = node.keyspace(group);
    if (stored.isEmpty() || readable.isEmpty() || keyspace.isEmpty()) {
      known = Optional.empty();
      end(
          new Verdict.Held(
              keyspace.isEmpty()
                  ? DROPPED
                  : EntityRefusals.needsNewerCode(
                      "the entity needs a version of "
                          + entity.type()
                          + " above "
                          + host.code().version())));
    } else if (take.task() == Task.RUN && host.lacksSteps(group, stored.get())) {
      node.store()
          .read(
              group,
              List.of(StepList.key(entity.type())),
              inActor(reply -> whenRead(reply, this::onSteps)));
    } else if (take.task() == Task.RUN) {
      Optional<String> missing = idReads.missing(readable, stored.get());
      if (missing.isPresent()) readIdKey(missing.get());
      else run(keyspace.get(), stored.get(), readable);
    } else {
      node.store()
          .read(group, List.of(attemptsKey()), inActor(reply -> whenRead(reply, this::onAttempts)));
    }
  }

  /** The turn compares a count, so only that may be old. */
  private void readIdKey(String key) {
    Consumer<EntityStore.Reply<List<EntityStore.Value>>> then =
        inActor(reply ->
            whenRead(
                reply,
                values -> {
                  idReads.put(key, values.get(0));
                  begin();
                }));
    if (distrustsOwnCopy || !key.equals(IdKeys.requests(entity)))
      node.store().read(group, List.of(key), then);
    else node.store().readNearby(group, key, then);
  }

  private void onSteps(List<EntityStore.Value> values) {
    node.learnSteps(ofType, values.get(0), true);
    take(take);
  }

  /** After a rollback, an operator may set or delete what no node can read any more. */
  private boolean replacesNewerState() {
    return take.inputs().get(0) instanceof Asked asked
        && Repairs.isChange(asked.message().command())
        && !node.hosts().hasNewer(group, entity.type(), host.code().version());
  }

  /** The list of indexes may be old. Then the turn fails, and it is read again. */
  private void run(Keyspace keyspace, StoredEntity stored, List<Input> inputs) {
    EntityStore.Value listed = node.indexLists().getOrDefault(ofType, EntityStore.Value.ABSENT);
    IndexList list = Stored.read(() -> IndexList.decode(listed.bytes())).orElse(IndexList.NONE);
    EntityCode<?, ?, ?> code = host.code();
    if (node.setup().rules().index().mayRun(list, code.offered())) {
      Turn.Basis basis =
          new Turn.Basis(entity, stored, known.orElseThrow().version(), listed.version());
      TurnBuilder builder =
          new TurnBuilder(
              node.setup().rules(), basis, target -> EntityKeys.streamTo(target, keyspace, group));
      idReads.requests().ifPresent(count -> builder.countFrom(count, host.code()::isCounted));
      host.jobStarts().put(address, node.clock().nanos());
      host.workers()
          .submit(
              new TurnRun(
                  host,
                  group,
                  builder,
                  inputs,
                  take,
                  list.names(),
                  idReads.wasErased(),
                  node.random().nextLong(),
                  spans,
                  inActor(this::onRan)));
    } else if (node.hosts().mayReplace(group, entity.type(), list)) {
      node.store()
          .write(
              group,
              IndexRule.replace(entity.type(), listed.version(), list.within(code.offered())),
              inActor(reply -> onListWritten()));
    } else {
      node.indexLists().remove(ofType);
      end(
          new Verdict.Held(
              EntityRefusals.noHost(
                  entity.type()
                      + " needs the indexes "
                      + String.join(", ", list.names().stream().map(IndexKeys::nameOf).toList())
                      + ", or a version above "
                      + list.version())));
    }
  }

  private void onListWritten() {
    host.partitions().tell(new EntityPartitions.IndexTakenOff(group, entity.type()));
    check(Optional.empty());
  }

  private void onRan(TurnRun.Result result) {
    host.jobStarts().remove(address);
    if (result.transaction().isPresent()
        && !holdOrWait(TurnSize.afterRun(knownBytes(), result.transaction().get()))) return;
    verdicts.putAll(result.verdicts());
    if (verdicts.get(0) instanceof Verdict.Held) {
      known = Optional.empty();
      if (take.inputs().get(0) instanceof Due) forgetAttempts();
      else check(Optional.empty());
      return;
    }
    if (verdicts.containsValue(new Verdict.Overfull())) {
      check(Optional.empty());
      return;
    }

    long now = node.clock().wallMillis();
    if (result.turn().isEmpty()
        || take.inputs().stream()
            .anyMatch(input -> input instanceof Asked asked && now > asked.lastRunMillis())) {
      end(Optional.empty());
      return;
    }
    Turn turn = result.turn().get();
    TurnRule rule = node.setup().rules().turn();
    boolean commits = rule.mustCommit(turn.changesAnything());
    if (commits)
      shared
          .commits()
          .commit(
              group,
              new TurnCommits.Commit(
                  turn,
                  result.transaction().orElseThrow(),
                  (reply, firstStep) -> {
                    if (rule.awaitsCommit()) onCommitted(turn, reply, firstStep);
                  }));
    if (!commits || !rule.awaitsCommit()) decide(turn, Point.NONE);
  }

  private void onCommitted(Turn turn, EntityStore.Reply<ClientReply.Ran> reply, int firstStep) {
    Optional<ClientReply.Ran> ran = reply.value();
    if (ran.filter(ClientReply.Ran::succeeded).isPresent()) {
      if (!turn.after().isSameAs(turn.before()))
        known =
            Optional.of(
                new EntityStore.Value(
                    ran.get().results().get(firstStep).version(),
                    turn.after().encode(),
                    ran.get().at()));
      decide(turn, ran.get().at());
    } else if (ran.isPresent() || reply.isUncertain() || reply.refusedAt().isPresent()) {
      refusedAt = reply.refusedAt();
      refusedWindow = turn.transaction().window();
      isUncertain = reply.isUncertain();
      if (isUncertain) spans.endUnknown(List.of(turn));
      if (ran.isPresent()) host.meters().conflicts.add(1);
      check(Optional.of(turn).filter(any -> isUncertain));
    } else if (node.setup().rules().turn().failsWhenRefused()) {
      end(new Verdict.Failed(reply.trouble()));
    } else {
      end(Optional.of(reply.trouble()));
    }
  }

  private void decide(Turn turn, Point at) {
    spans.endCommitted(List.of(turn));
    int index = 0;
    for (Turn.Taken taken : turn.taken()) {
      while (verdicts.containsKey(index)) index++;
      Digest request = taken.input() instanceof Asked asked ? asked.request() : Asked.NO_REQUEST;
      verdicts.put(
          index,
          new Verdict.Decided(
              new Receipt(
                  request, taken.effects().status(), taken.effects().json(), Optional.empty()),
              false,
              at));
    }
    end(Optional.empty());
  }

  /** Finds out which inputs were taken, and what the entity is now. */
  private void check(Optional<Turn> doubtful) {
    known = Optional.empty();
    distrustsOwnCopy = true;
    List<String> keys =
        new ArrayList<>(
            List.of(
                EntityKeys.record(entity),
                EntityKeys.PAUSED,
                IndexKeys.list(entity.type()),
                EntityKeys.SUSPENDED));
    take.inputs().forEach(input -> keys.add(input.key()));
    node.store()
        .read(
            group, keys, inActor(reply -> whenRead(reply, values -> onChecked(doubtful, values))));
  }

  private void onChecked(Optional<Turn> doubtful, List<EntityStore.Value> values) {
    known = Optional.of(values.get(0));
    if (values.get(2).version() == 0) node.indexLists().remove(ofType);
    else node.indexLists().put(ofType, values.get(2));
    doubtful.ifPresent(turn -> host.announce(group, List.of(turn), turn.transaction(), List.of()));
    doubtful.ifPresent(turn -> remarkIfTaken(turn, values));
    boolean isPaused = EntityKeys.isPaused(values.get(1).bytes());
    boolean isSuspended = values.get(3).version() != 0;
    if (isSuspended) node.suspended().add(group);
    else node.suspended().remove(group);
    for (int index = 0; index < take.inputs().size(); index++) {
      Input input = take.inputs().get(index);
      Optional<Verdict> verdict =
          isPaused ? Optional.of(new Verdict.Held(PAUSED)) : verdict(input, values.get(index + 4));
      if (verdict.isEmpty() && isSuspended && input instanceof Due)
        verdict = Optional.of(new Verdict.Held(SUSPENDED));
      if (verdict.isPresent()) verdicts.put(index, verdict.get());
    }
    end(Optional.empty());
  }

  /**
   * The answer to a commit is lost. If a stored command is gone, this host or another has taken it.
   */
  private void remarkIfTaken(Turn turn, List<EntityStore.Value> values) {
    Set<String> waiting = new HashSet<>();
    for (int index = 0; index < take.inputs().size(); index++)
      if (take.inputs().get(index) instanceof Due due
          && values.get(index + 4).version() == due.version()) waiting.add(due.key());
    node.callLog()
        .remark(
            group,
            turn.taken().stream().filter(taken -> !waiting.contains(taken.input().key())).toList());
  }

  private Optional<Verdict> verdict(Input input, EntityStore.Value value) {
    return switch (input) {
      case Due due -> {
        if (value.version() == due.version()) yield Optional.empty();
        yield Optional.of(
            value.version() == 0
                ? new Verdict.Gone()
                : new Verdict.Held("The command was replaced"));
      }
      case Asked asked -> {
        if (refusedAt.isPresent()) {
          Optional<Verdict.OutsideWindow> outside =
              Verdict.OutsideWindow.of(
                  node.setup().rules().turn().window(asked), refusedWindow, refusedAt.get());
          // The refused turn has extended no receipt, so one counts only if its window is over.
          if (value.version() == 0 || outside.filter(found -> !found.isTooNew()).isEmpty())
            yield outside.map(Verdict.class::cast);
        }
        if (value.version() == 0)
          yield take.task() == Task.LOOK_UP
              ? Optional.of(new Verdict.Forgotten())
              : Optional.empty();
        yield Optional.of(
            Stored.read(() -> Receipt.decode(value.bytes()))
                .<Verdict>map(receipt -> new Verdict.Decided(receipt, true, value.at()))
                .orElseGet(Verdict.Forgotten::new));
      }
    };
  }

  private String attemptsKey() {
    return EntityKeys.attempts((Due) take.inputs().get(0));
  }

  /**
   * The command runs also if its count is lost: a count that is too high would park an innocent
   * one.
   */
  private void onAttempts(List<EntityStore.Value> values) {
    long attempts = Counters.decode(values.get(0).bytes());
    if (attempts > take.knownAttempts()) end(new Verdict.Suspect(attempts));
    else if (attempts >= MOST_ATTEMPTS)
      end(new Verdict.Failed(MOST_ATTEMPTS + " more hosts have ended while they ran this command"));
    else
      node.store()
          .write(
              group,
              new Transaction(
                  List.of(EntityKeys.notPaused(), EntityKeys.notSuspended()),
                  List.of(
                      new Step.PutFor(
                          attemptsKey(),
                          Counters.encode(attempts + 1),
                          EntityLimits.MOST_REMEMBER_MILLIS)),
                  List.of(),
                  0),
              inActor(reply -> end(new Verdict.Counted())));
  }

  /**
   * A command that waits has ended no host, and must not be parked because several have tried it.
   */
  private void forgetAttempts() {
    Transaction forget =
        new Transaction(
            List.of(EntityKeys.notPaused()), List.of(new Step.Delete(attemptsKey())), List.of(), 0);
    Consumer<List<EntityStore.Value>> onCount =
        values -> {
          if (values.get(0).version() == 0) end(Optional.empty());
          else node.store().write(group, forget, inActor(reply -> end(Optional.empty())));
        };
    node.store().read(group, List.of(attemptsKey()), inActor(reply -> whenRead(reply, onCount)));
  }

  /** Ends the turn with a verdict on its first input. */
  private void end(Verdict first) {
    verdicts.put(0, first);
    end(Optional.empty());
  }

  /** The record stays for the next turn only if no other entity needs its room. */
  private void end(Optional<String> trouble) {
    spans.endDiscarded();
    room.release();
    if (!room.tryHold(TurnSize.beforeRun(knownBytes()))) known = Optional.empty();
    shared.onEnded().accept(new Ended(address, verdicts, isUncertain, trouble));
  }
}
