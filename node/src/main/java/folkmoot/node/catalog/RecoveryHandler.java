package folkmoot.node.catalog;

import folkmoot.gateway.Answer;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.DamagedSurvivor;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.LogStatus;
import folkmoot.protocol.raft.SurvivorRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Handles one request to recover from a lost majority. It inspects all groups first, then has the
 * chosen copies take over, has the catalog written, and at last checks that the groups answer. It
 * answers once, and stops. A request that was interrupted can be repeated.
 *
 * <p>While the catalog has no leader, the survivors may disagree on where the copies of a group
 * are. Such a group is left to a repeated request, for which all have the recovered catalog.
 *
 * <p>So is a child whose survivors have all missed its split. One of them first makes its state
 * from the ancestors on its disk, which may take longer than a request.
 */
final class RecoveryHandler {
  sealed interface Command {}

  private record Answered(String nodeId, Answer answer) implements Command {}

  private record Recorded(CatalogReply reply) implements Command {}

  private record Checked(Optional<String> silentGroup) implements Command {}

  private record Deadline() implements Command {}

  private record AskAgain() implements Command {}

  private record Choice(String group, SurvivorRule.TakeOver takeOver) {}

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final String REPEAT = "repeat the request";

  private final ActorContext<Command> context;
  private final CatalogRequest.Recover request;
  private final RecoveryPlanner planner;
  private final StoreClient store;
  private final ActorRef<Keyspaces.Command> keyspaces;
  private final Deque<Keyspace.Group> suspects;
  private final SortedSet<String> asked;
  private final Deque<Choice> choices = new ArrayDeque<>();
  private final List<CatalogReply.Survivor> survivors = new ArrayList<>();

  /** These groups are left to a repeated request. Each has what the operator must do for it. */
  private final SortedMap<String, String> postponed = new TreeMap<>();

  /** Has the children that each node is to make from their ancestors. */
  private final SortedMap<String, List<String>> inherited = new TreeMap<>();

  /** These groups keep a majority that can vote, so their damaged copies may yet be rebuilt. */
  private final SortedMap<String, DamagedSurvivor> rebuilding = new TreeMap<>();

  private final long beganNanos;
  private boolean catalogsMayDiffer;
  private long pausesLeft;

  private RecoveryHandler(
      ActorContext<Command> context,
      CatalogRequest.Recover request,
      RecoveryPlanner planner,
      StoreClient store,
      ActorRef<Keyspaces.Command> keyspaces) {
    this.context = context;
    context.setLoggerName(RecoveryHandler.class);
    this.request = request;
    this.planner = planner;
    this.store = store;
    this.keyspaces = keyspaces;
    this.beganNanos = store.coordinator().nanos();
    this.asked = planner.survivors();
    this.suspects = new ArrayDeque<>(planner.suspects());
    this.pausesLeft = halfTime().dividedBy(2).dividedBy(PAUSE);
  }

  static Behavior<Command> create(
      CatalogRequest.Recover request,
      RecoveryPlanner planner,
      StoreClient store,
      ActorRef<Keyspaces.Command> keyspaces) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          RecoveryHandler handler =
              new RecoveryHandler(context, request, planner, store, keyspaces);
          timers.startSingleTimer(new Deadline(), handler.halfTime());
          return planner.objection().map(handler::refuse).orElseGet(handler::inspectNext);
        }));
  }

  /** One half of the time is for the groups, the other for the catalog. The check gets the rest. */
  private Duration halfTime() {
    return request.timeLeft().dividedBy(2);
  }

  private Behavior<Command> inspectNext() {
    while (!suspects.isEmpty()) {
      Keyspace.Group group = suspects.poll();
      SortedSet<String> nodeIds = new TreeSet<>(asked);
      if (!group.id().equals(Keyspace.SYSTEM) && !catalogsMayDiffer)
        nodeIds.retainAll(group.nodes());
      if (!nodeIds.isEmpty()) return inspect(group, nodeIds);
      nothingLeft(group.id());
    }
    planner.beyondRecovery().forEach(this::nothingLeft);
    if (request.preview()) return end(new CatalogReply.Recovered(survivors));
    inherited.forEach(this::inherit);
    return takeOverNext();
  }

  /** A parent is read once for all its children, so one call names those of a keyspace. */
  private void inherit(String nodeId, List<String> groups) {
    SortedMap<String, SortedMap<String, String>> byKeyspace = new TreeMap<>();
    for (String group : groups)
      byKeyspace.computeIfAbsent(Keyspace.nameOf(group), first -> new TreeMap<>()).put(group, "");
    for (SortedMap<String, String> children : byKeyspace.values())
      store.submitAt(
          children.firstKey(),
          nodeId,
          new Operation.EngineCall(LogStatus.INHERIT, "", children, new byte[0], false),
          halfTime(),
          answer -> {});
  }

  private Behavior<Command> inspect(Keyspace.Group group, SortedSet<String> awaited) {
    awaited.forEach(nodeId -> call(group.id(), nodeId, LogStatus.INSPECT, "", new byte[0]));
    InspectedCopies copies = new InspectedCopies();
    return Behaviors.receive(Command.class)
        .onMessage(
            Answered.class,
            told -> {
              // A node without a copy says so. One that is silent may have the best copy.
              if (told.answer() instanceof Answer.Timeout
                  || told.answer() instanceof Answer.TooMany) return silent(group, awaited);
              copies.add(told.nodeId(), told.answer());
              awaited.remove(told.nodeId());
              return awaited.isEmpty() ? decide(group, copies) : Behaviors.same();
            })
        .onMessage(Deadline.class, over -> silent(group, awaited))
        .build();
  }

  private Behavior<Command> silent(Keyspace.Group group, SortedSet<String> nodeIds) {
    return end(
        new CatalogReply.Unavailable(
            NodePlanner.names(nodeIds)
                + " did not report on "
                + group.id()
                + " within the timeout"
                + (group.parentSeal().index() > 0
                    ? ". If it is making that group from the partition that was split, " + REPEAT
                    : "")));
  }

  /** The child of a split starts only when its parent has closed, and must not count as lost. */
  private Behavior<Command> awaitStart(Keyspace.Group child) {
    pausesLeft--;
    suspects.addFirst(child);
    context.scheduleOnce(PAUSE, context.getSelf(), new AskAgain());
    return Behaviors.receive(Command.class)
        .onMessage(AskAgain.class, due -> inspectNext())
        .onMessage(Deadline.class, over -> silent(child, asked))
        .build();
  }

  private Behavior<Command> decide(Keyspace.Group group, InspectedCopies inspected) {
    List<LogStatus> copies = inspected.all();
    if (copies.isEmpty() && group.parentSeal().index() > 0 && pausesLeft > 0)
      return awaitStart(group);
    boolean isSystem = group.id().equals(Keyspace.SYSTEM);
    // A node without a catalog has no other copy, and would hold up each further question.
    if (isSystem)
      for (LogStatus copy : copies)
        if (copy.log().lastIndex() == 0) asked.remove(copy.replica().nodeId());
    List<Voter> found = copies.stream().map(LogStatus::replica).toList();
    if (catalogsMayDiffer && !request.preview() && !planner.expects(group, copies)) {
      postponed.put(group.id(), REPEAT);
      return inspectNext();
    }
    // A log may name a voter that was deleted since, or that only a lost catalog has added.
    Predicate<Voter> isAwaited =
        voter -> isSystem || (!catalogsMayDiffer && group.copies().contains(voter));
    Predicate<Voter> isGone =
        voter -> planner.isGone(voter) || !(found.contains(voter) || isAwaited.test(voter));
    Optional<InspectedCopies.Heir> heir = inspected.bestHeir();
    Optional<String> objection =
        heir.flatMap(any -> SurvivorRule.objection(copies, group.copies(), isGone));
    if (objection.isPresent()) return refuse(group.id() + " is not recovered: " + objection.get());
    if (heir.isPresent()) return choose(group, heir.get());
    Optional<InspectedCopies.Heir> ahead = inspected.heirAhead();
    if (ahead.isPresent() && !planner.canElect(group, copies))
      return postpone(group, ahead.get(), "has its latest entries, and must first fetch a state");
    SurvivorRule.Decision decision = SurvivorRule.decide(copies, isGone);
    if (decision instanceof SurvivorRule.Refuse refuse)
      return refuse(group.id() + " is not recovered: " + refuse.reason());
    Optional<DamagedSurvivor> damage =
        decision instanceof SurvivorRule.NothingLeft
            ? planner.membership().removal().damageAmong(copies)
            : Optional.empty();
    if (damage.isPresent()) {
      if (damage.get().olderCopy().isPresent() && planner.canElect(group, copies))
        rebuilding.put(group.id(), damage.get());
      else if (isSystem) return refuse(damage.get().advice(group.id()));
      else survivors.add(CatalogReply.Survivor.none(group.id(), damage));
    } else if (decision instanceof SurvivorRule.TakeOver takeOver) {
      choices.add(new Choice(group.id(), takeOver));
      survives(group, takeOver.survivor());
    } else if (!Configuration.of(group.settled()).isQuorum(copy -> !planner.isGone(copy))) {
      // If it has a majority all the same, an earlier request has recovered it and was interrupted.
      if (decision instanceof SurvivorRule.HasMajority able) survives(group, able.best());
      else if (isSystem) return refuse("No sound copy of the catalog is left");
      else nothingLeft(group.id());
    }
    return inspectNext();
  }

  private Behavior<Command> choose(Keyspace.Group group, InspectedCopies.Heir heir) {
    if (!heir.history().hasRoom())
      return postpone(
          group, heir, "needs room on its disk for a second copy of the partition that was split");
    inherited.computeIfAbsent(heir.nodeId(), first -> new ArrayList<>()).add(group.id());
    return postpone(group, heir, "is making it from the partition that was split");
  }

  private Behavior<Command> postpone(Keyspace.Group group, InspectedCopies.Heir heir, String why) {
    if (request.preview())
      survivors.add(CatalogReply.Survivor.of(group.id(), heir.copy().replica(), heir.lastIndex()));
    postponed.put(group.id(), heir.nodeId() + " " + why + "; then " + REPEAT);
    return inspectNext();
  }

  private void survives(Keyspace.Group group, LogStatus copy) {
    catalogsMayDiffer |= group.id().equals(Keyspace.SYSTEM);
    survivors.add(CatalogReply.Survivor.of(group.id(), copy.replica(), copy.log().lastIndex()));
  }

  private void nothingLeft(String group) {
    survivors.add(CatalogReply.Survivor.none(group, Optional.empty()));
  }

  private boolean isBeyondRecovery(String group) {
    return survivors.stream()
        .anyMatch(each -> each.group().equals(group) && each.replica().isEmpty());
  }

  private Behavior<Command> takeOverNext() {
    if (choices.isEmpty()) {
      keyspaces.tell(
          new Keyspaces.Asked(
              new CatalogRequest.RecordRecovery(
                  request.lost(),
                  survivors,
                  halfTime(),
                  context.messageAdapter(CatalogReply.class, Recorded::new))));
      return Behaviors.receive(Command.class)
          .onMessage(Recorded.class, this::onRecorded)
          .onMessage(Deadline.class, over -> Behaviors.same())
          .build();
    }
    Choice choice = choices.poll();
    LogStatus survivor = choice.takeOver().survivor();
    long term = choice.takeOver().term();
    call(
        choice.group(),
        survivor.replica().nodeId(),
        LogStatus.TAKE_OVER,
        Long.toString(term),
        survivor.encode());
    CatalogReply unfinished =
        new CatalogReply.Unknown(
            "The recovery has stopped at " + choice.group() + ": repeat the request");
    return Behaviors.receive(Command.class)
        .onMessage(
            Answered.class,
            told ->
                status(told.nodeId(), told.answer())
                        .filter(now -> now.log().end().term() >= term)
                        .isPresent()
                    ? takeOverNext()
                    : end(unfinished))
        .onMessage(Deadline.class, over -> end(unfinished))
        .build();
  }

  /** The recovered catalog may have groups and moves of which this node had not heard. */
  private Behavior<Command> onRecorded(Recorded recorded) {
    if (!(recorded.reply() instanceof CatalogReply.Recovered)) return end(recorded.reply());
    KeyspaceCache known = store.keyspaces();
    for (Keyspace.Group group : PlacementRule.lost(known.catalog().orElseThrow(), known.types()))
      if (!isBeyondRecovery(group.id())) postponed.putIfAbsent(group.id(), REPEAT);
    if (postponed.isEmpty()) return check(known.catalog().orElseThrow());
    String group = postponed.firstKey();
    return end(
        new CatalogReply.Unknown(
            "The catalog is recovered, but not yet " + group + ": " + postponed.get(group)));
  }

  private Behavior<Command> check(Catalog recovered) {
    RecoveryPlanner after = new RecoveryPlanner(planner.membership(), request.lost(), recovered);
    SortedSet<String> groups = new TreeSet<>();
    for (Keyspace.Group group : after.suspects())
      if (planner.membership().removal().mustAnswerAfterRecovery(isBeyondRecovery(group.id())))
        groups.add(group.id());
    Duration left = request.timeLeft().minusNanos(store.coordinator().nanos() - beganNanos);
    ActorRef<Command> self = context.getSelf();
    context.spawnAnonymous(
        RecoveryCheck.create(
            store,
            groups,
            left.isNegative() ? Duration.ZERO : left,
            silent -> self.tell(new Checked(silent))));
    return Behaviors.receive(Command.class)
        .onMessage(Checked.class, checked -> onChecked(checked, after))
        .onMessage(Deadline.class, over -> Behaviors.same())
        .build();
  }

  private Behavior<Command> onChecked(Checked checked, RecoveryPlanner after) {
    if (checked.silentGroup().isEmpty()) return end(new CatalogReply.Recovered(survivors));
    String group = checked.silentGroup().get();
    String advice =
        rebuilding.containsKey(group)
            ? rebuilding.get(group).advice(group)
            : "If it stays silent, check the logs, disks and links of "
                + NodePlanner.names(after.keepersOf(group))
                + ". Stop a node that cannot be mended, and name it as lost, too";
    return end(
        new CatalogReply.Unknown(
            "The recovery is recorded, but "
                + group
                + " has not answered a majority read: repeat the request. "
                + advice));
  }

  private void call(String group, String nodeId, String verb, String key, byte[] body) {
    ActorRef<Command> self = context.getSelf();
    SortedMap<String, String> parameters = new TreeMap<>();
    parameters.put(LogStatus.REFUSE_STAMPS, "true");
    if (verb.equals(LogStatus.TAKE_OVER)
        && !request.keepsPositions()
        && planner.hasPositions(group)) parameters.put(LogStatus.SKIP_POSITIONS, "true");
    if (verb.equals(LogStatus.TAKE_OVER)
        && Keyspace.nameOf(group).equals(Keyspace.SERVICES)
        && store.keyspaces().has(Format.SAFE_DEFAULTS))
      parameters.put(LogStatus.TOKEN_OFFSET, "true");
    store.submitAt(
        group,
        nodeId,
        new Operation.EngineCall(verb, key, parameters, body, false),
        halfTime(),
        answer -> self.tell(new Answered(nodeId, answer)));
  }

  /** The gateway may ask this node instead of one that cannot serve, so the sender is checked. */
  static Optional<LogStatus> status(String nodeId, Answer told) {
    return told instanceof Answer.Replied replied
            && replied.reply() instanceof ClientReply.EngineAnswer answer
            && answer.served().nodeId().equals(nodeId)
        ? Optional.of(LogStatus.decode(answer.json()))
        : Optional.empty();
  }

  private Behavior<Command> refuse(String reason) {
    return end(
        new CatalogReply.NodeRefused(CatalogReply.NodeRefused.Cause.RECOVERY_REFUSED, reason));
  }

  private Behavior<Command> end(CatalogReply reply) {
    request.replyTo().tell(reply);
    return Behaviors.stopped();
  }
}
