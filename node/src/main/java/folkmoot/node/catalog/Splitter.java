package folkmoot.node.catalog;

import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.SplitSurvey;
import folkmoot.protocol.catalog.SplitSurvey.Copy;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.SplitCall;
import folkmoot.protocol.split.SplitFailure;
import folkmoot.protocol.split.SplitProgress;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.split.Splits;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Takes one phase of a split to its end, at the leader of {@code system}. It asks all replicas how
 * far they are, and then writes the catalog. It stores nothing, so the next leader goes on where it
 * was.
 *
 * <p>It names the next stage, which the leader of each parent appends. The number of the split and
 * its stage only rise, so a late command does nothing.
 */
final class Splitter {

  sealed interface Command {}

  private record Look() implements Command {}

  private record Answered(Copy copy, Optional<SplitProgress> progress) implements Command {}

  private record Recorded() implements Command {}

  private static final Duration LOOK_WHILE_FILLING = Duration.ofMillis(200);
  private static final Duration LOOK_WHILE_SWITCHING = Duration.ofMillis(20);

  /** Many replicas are asked less often. */
  private static final Duration LOOK_PER_REPLICA = Duration.ofNanos(500_000);

  private static final Duration CLOSED_AT_MOST = Duration.ofSeconds(30);
  private static final Duration SEALED_AT_MOST = Duration.ofSeconds(10);

  /** Each child has files of its own to sync. */
  private static final Duration SEALED_PER_CHILD = Duration.ofMillis(100);

  private final ActorContext<Command> context;
  private final Keyspace keyspace;
  private final Splits.Running split;
  private final StoreClient store;
  private final SplitRule rule;
  private final ActorRef<Keyspaces.Command> catalog;
  private final SplitSurvey survey;
  private final Set<Copy> asked = new HashSet<>();

  /** Has only the replicas that answer, so one that has restarted counts from 0 again. */
  private final Map<Copy, Integer> bestPercents = new HashMap<>();

  private long advancedNanos;
  private Optional<Duration> longestFill = Optional.empty();
  private SplitStage stage;
  private long stageNanos;
  private boolean isRecording;
  private Optional<SplitFailure> failure = Optional.empty();

  private Splitter(
      ActorContext<Command> context,
      Keyspace keyspace,
      StoreClient store,
      ActorRef<Keyspaces.Command> catalog) {
    this.context = context;
    context.setLoggerName(Splitter.class);
    this.keyspace = keyspace;
    this.split = keyspace.splits().running().orElseThrow();
    this.store = store;
    this.rule = store.coordinator().splits().stages();
    this.catalog = catalog;
    this.survey = new SplitSurvey(keyspace);
  }

  /** Creates one that runs until its parent stops it. */
  static Behavior<Command> create(
      Keyspace keyspace, StoreClient store, ActorRef<Keyspaces.Command> catalog) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(
            timers -> new Splitter(context, keyspace, store, catalog).start(timers)));
  }

  private Behavior<Command> start(TimerScheduler<Command> timers) {
    Duration look = split.isSwitching() ? LOOK_WHILE_SWITCHING : LOOK_WHILE_FILLING;
    timers.startTimerWithFixedDelay(
        new Look(), look.plus(LOOK_PER_REPLICA.multipliedBy(survey.copies().size())));
    enter(split.isSwitching() ? SplitStage.CLOSED : SplitStage.FILLING);
    survey.copies().forEach(this::ask);
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Look _ -> onLook();
          case Answered answered -> onAnswered(answered);
          case Recorded _ -> onRecorded();
        });
  }

  private void enter(SplitStage next) {
    context
        .getLog()
        .info(
            "the split of {} into {} partitions goes to the stage {}",
            keyspace.name(),
            split.partitions(),
            next);
    stage = next;
    stageNanos = store.coordinator().nanos();
    advancedNanos = stageNanos;
  }

  private Behavior<Command> onLook() {
    if (!isRecording) decide();
    if (!isRecording) survey.copies().forEach(this::ask);
    return Behaviors.same();
  }

  private void ask(Copy copy) {
    if (!asked.add(copy)) return;
    SplitCall call =
        new SplitCall(
            split.number(), Optional.of(new Ancestry(keyspace).command(copy.partition(), stage)));
    ActorRef<Command> self = context.getSelf();
    store.submitAt(
        copy.group(),
        copy.replica().nodeId(),
        call.toCall(),
        BackgroundRequests.PATIENCE,
        answer ->
            self.tell(
                new Answered(
                    copy, answer.clientReply().flatMap(reply -> progressOf(copy, reply)))));
  }

  /** A node that answers from another disk is not restarting, so nothing waits for its return. */
  private static Optional<SplitProgress> progressOf(Copy copy, ClientReply reply) {
    boolean isOfItsNode =
        reply instanceof ClientReply.EngineAnswer answer
            && answer.served().nodeId().equals(copy.nodeId());
    return SplitCall.progress(reply, copy.replica())
        .or(() -> Optional.of(SplitProgress.NONE).filter(any -> isOfItsNode));
  }

  private Behavior<Command> onAnswered(Answered answered) {
    asked.remove(answered.copy());
    SplitProgress progress = answered.progress().orElse(SplitProgress.NONE);
    survey.add(answered.copy(), progress);
    if (answered.progress().isEmpty()) bestPercents.remove(answered.copy());
    else if (progress.percent() > bestPercents.getOrDefault(answered.copy(), -1)) {
      bestPercents.put(answered.copy(), progress.percent());
      if (!progress.isFilled()
          && longestFill.filter(limit -> waited().compareTo(limit) > 0).isEmpty())
        advancedNanos = store.coordinator().nanos();
    }
    String nodeId = answered.copy().replica().nodeId();
    if (progress.fill() == SplitProgress.Fill.NO_ROOM)
      fail(SplitFailure.DISK_FULL, List.of(nodeId));
    if (progress.fill() == SplitProgress.Fill.RESTORING)
      fail(SplitFailure.RESTORING, List.of(nodeId));
    if (progress.fill() == SplitProgress.Fill.FAILED) fail(SplitFailure.STORAGE, List.of(nodeId));
    return Behaviors.same();
  }

  private Duration waited() {
    return Duration.ofNanos(store.coordinator().nanos() - stageNanos);
  }

  private void decide() {
    Duration waited = waited();
    if (failure.isPresent()) {
      SplitFailure cause = failure.get();
      write(now -> now.with(now.splits().cancelled(cause)));
    } else if (stage == SplitStage.FILLING) {
      if (longestFill.isEmpty() && survey.mayClose(rule, ChronoUnit.FOREVER.getDuration(), waited))
        longestFill = Optional.of(rule.longestFill(waited));
      Duration stalled = Duration.ofNanos(store.coordinator().nanos() - advancedNanos);
      boolean allAnswer = bestPercents.size() == survey.copies().size();
      if (survey.mayClose(rule, allAnswer ? stalled : stalled.minus(rule.timeToRestart()), waited))
        write(now ->
            now.with(
                now.splits().with(new Splits.Running(split.number(), split.partitions(), true))));
    } else if (stage == SplitStage.CLOSED) {
      if (rule.maySeal(survey.drainedParents(), keyspace.groups().size())) enter(SplitStage.SEALED);
      else if (waited.compareTo(CLOSED_AT_MOST) > 0)
        fail(SplitFailure.NOT_DRAINED, survey.waitsFor());
    } else if (waited.compareTo(
            SEALED_AT_MOST.plus(SEALED_PER_CHILD.multipliedBy(split.partitions())))
        > 0) {
      fail(SplitFailure.NOT_FINISHED, survey.waitsFor());
    } else {
      survey
          .seals(rule, waited)
          .ifPresent(seals -> write(now -> new Ancestry(now).swapped(split, seals)));
    }
  }

  private void fail(SplitFailure cause, Collection<String> nodeIds) {
    if (failure.isPresent()) return;
    failure = Optional.of(cause);
    context
        .getLog()
        .warn("the split of {} fails at {}: {}", keyspace.name(), nodeIds, cause.reason());
  }

  /** The step runs on another thread, with the keyspace as the catalog has it then. */
  private void write(UnaryOperator<Keyspace> step) {
    isRecording = true;
    catalog.tell(
        new Keyspaces.Asked(
            new CatalogRequest.AdvanceSplit(
                keyspace.name(),
                now ->
                    rule.mayRecord(split.number(), now.splits().runningNumber())
                        ? step.apply(now)
                        : now,
                BackgroundRequests.PATIENCE,
                context.messageAdapter(CatalogReply.class, reply -> new Recorded()))));
  }

  /** A write that has succeeded stops this actor. After any other, it decides again. */
  private Behavior<Command> onRecorded() {
    isRecording = false;
    return Behaviors.same();
  }
}
