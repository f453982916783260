package folkmoot.node.journal;

import folkmoot.node.journal.Journal.ArchiveLimitReached;
import folkmoot.node.journal.Journal.CatalogRecovered;
import folkmoot.node.journal.Journal.Command;
import folkmoot.node.journal.Journal.DeleteGroups;
import folkmoot.node.journal.Journal.Entries;
import folkmoot.node.journal.Journal.Event;
import folkmoot.node.journal.Journal.ListComplete;
import folkmoot.node.journal.Journal.ListLogs;
import folkmoot.node.journal.Journal.MadeWhole;
import folkmoot.node.journal.Journal.Open;
import folkmoot.node.journal.Journal.Opened;
import folkmoot.node.journal.Journal.Persisted;
import folkmoot.node.journal.Journal.Pins;
import folkmoot.node.journal.Journal.Read;
import folkmoot.node.journal.Journal.Scrub;
import folkmoot.node.journal.Journal.Whole;
import folkmoot.node.journal.Journal.Write;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.Invariants.InvariantBroken;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Damage;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;

/**
 * Runs the actor of the {@link Journal}: it collects writes into batches, and makes one batch at a
 * time durable.
 *
 * <table>
 * <caption>Phases</caption>
 * <tr><th>phase<th>the present batch<th>ends when
 * <tr><td>{@link #collecting()}<td>has not begun<td>{@link Flush} arrives, or enough writes wait
 * <tr><td>{@link #syncing()}<td>is written, but not durable<td>{@link Sync} arrives
 * <tr><td>{@link #stuck()}<td>has found the disk full<td>another attempt finds room
 * </table>
 *
 * <p>The first write sends {@link Flush} to the end of the mailbox, so that all writes that already
 * wait there join the same batch. Writing and syncing are separate messages, so that a simulated
 * crash can happen between them.
 */
final class JournalBehavior {
  /** The journal sends these to itself. */
  sealed interface SelfMessage extends Command {}

  /** Repeats the latest {@link Open} of a group, which has found the disk full. */
  private record OpenAgain(String group) implements SelfMessage {}

  /** Writes what has been collected. */
  private record Flush() implements SelfMessage {}

  /** Makes durable what has been written. */
  private record Sync() implements SelfMessage {}

  /** Removes the oldest segment, if no group needs it. */
  private record Tidy() implements SelfMessage {}

  /** Measures the free space, or repeats the step that has found the disk full. */
  private record LookForRoom() implements SelfMessage {}

  /** Uses the disk, and returns the next phase. */
  private interface Step {
    Behavior<Command> run() throws IOException;
  }

  private static final Duration ROOM_CHECK_INTERVAL = Duration.ofMillis(500);

  /**
   * Each log that was opened without damage begins after this entry. Other threads read the map.
   */
  private final Map<String, LogPosition> logStarts = Collections.synchronizedMap(new TreeMap<>());

  private final ActorContext<Command> context;
  private final SortedMap<String, GroupLog> groups;

  /** These replicas have opened the groups, and get the events that nobody has asked for. */
  private final SortedMap<String, ActorRef<Event>> owners = new TreeMap<>();

  private final SortedMap<String, Open> waitingOpens = new TreeMap<>();
  private final SegmentWriter writer;
  private final EntryReader reader;
  private final Batches batches;
  private final DamagedGroups lost;
  private final SegmentCleaner segments;
  private final DiskSpaceMonitor room;
  private final Behavior<Command> collecting = collecting();
  private final Behavior<Command> syncing = syncing();
  private final Behavior<Command> stuck = stuck();

  /** The journal repeats this step while it is {@link #stuck()}. */
  private Step failedStep = this::writeBatch;

  private boolean flushIsSent;
  private boolean tidyIsSent;

  private JournalBehavior(
      ActorContext<Command> context,
      Disk disk,
      JournalSettings settings,
      JournalRule rule,
      Recovery.Recovered recovered,
      JournalMeters meters) {
    this.context = context;
    this.groups = recovered.groups();
    this.writer = recovered.writer();
    this.reader = new EntryReader(disk, rule);
    this.batches = new Batches(settings.batchBytes(), meters);
    this.lost = new DamagedGroups(disk, recovered.damage());
    this.segments = new SegmentCleaner(disk, settings, rule, recovered, reader);
    this.room = new DiskSpaceMonitor(disk, settings.reserveBytes(), owners, context::getLog);
    if (lost.any()) meters.damaged();
    // A crash may have come before the removal of a segment.
    if (segments.mayGo()) tidyLater();
    lookLater();
  }

  static Behavior<Command> create(
      Disk disk, JournalSettings settings, JournalRule rule, Meters meters) {
    return Behaviors.setup(
        context -> recover(context, disk, settings, rule, new JournalMeters(meters)));
  }

  private static Behavior<Command> recover(
      ActorContext<Command> context,
      Disk disk,
      JournalSettings settings,
      JournalRule rule,
      JournalMeters meters) {
    context.setLoggerName(Journal.class);
    try {
      Recovery.Recovered recovered = Recovery.recover(disk, settings, rule);
      logLosses(context.getLog(), recovered);
      return new JournalBehavior(context, disk, settings, rule, recovered, meters).collecting;
    } catch (IOException failure) {
      throw new JournalFailedException(
          "the journal cannot be opened: " + failure.getMessage(), failure);
    }
  }

  private static void logLosses(Logger log, Recovery.Recovered recovered) {
    if (recovered.tornBytes() > 0) {
      log.warn("cut {} torn bytes off the end of {}", recovered.tornBytes(), recovered.tornFile());
    }
    recovered
        .damage()
        .ifPresent(lost ->
            log.warn(
                "the journal was damaged: {} have lost what came after batch {}; those without another copy stay unavailable, and moot backup --data-dir saves them",
                lost.groups().keySet(),
                lost.kept()));
  }

  // ---- phases

  /** Nothing is on its way to the disk. No {@link Sync} can arrive, since no batch is written. */
  private Behavior<Command> collecting() {
    return withCommonHandlers(
        Behaviors.receive(Command.class)
            .onMessage(Write.class, write -> orFail(() -> onWriteWhileCollecting(write)))
            .onMessage(Flush.class, flush -> orFail(this::onFlushWhileCollecting))
            .onMessage(DeleteGroups.class, delete -> orFail(() -> onDeleteWhileCollecting(delete)))
            .onMessage(LookForRoom.class, look -> orFail(this::onLookForRoom)));
  }

  /** One batch is written and not yet durable. */
  private Behavior<Command> syncing() {
    return withCommonHandlers(
        waitingForBatch()
            .onMessage(Sync.class, sync -> orFail(this::syncBatch))
            .onMessage(LookForRoom.class, look -> orFail(this::onLookForRoom)));
  }

  /**
   * One batch, or the mark of its votes, has found no room, and is tried again. No {@link Sync} can
   * arrive, since it is sent only on entering {@link #syncing()}, and ends that phase.
   */
  private Behavior<Command> stuck() {
    return withCommonHandlers(
        waitingForBatch().onMessage(LookForRoom.class, look -> orFail(this::onLookWhileStuck)));
  }

  /** While one batch is on its way to the disk, all further changes wait for the next one. */
  private BehaviorBuilder<Command> waitingForBatch() {
    return Behaviors.receive(Command.class)
        .onMessage(Write.class, write -> orFail(() -> onWriteBehindBatch(write)))
        .onMessage(Flush.class, flush -> onFlushBehindBatch())
        .onMessage(DeleteGroups.class, delete -> orFail(() -> onDelete(delete)));
  }

  /** Adds the handlers of all phases. They come last, since Pekko tries them in their order. */
  private Behavior<Command> withCommonHandlers(BehaviorBuilder<Command> phase) {
    return phase
        .onMessage(Read.class, read -> orFail(() -> onRead(read)))
        .onMessage(Open.class, this::onOpen)
        .onMessage(OpenAgain.class, this::onOpenAgain)
        .onMessage(ListComplete.class, this::onListComplete)
        .onMessage(ListLogs.class, this::onListLogs)
        .onMessage(Scrub.class, scrub -> orFail(() -> onScrub(scrub)))
        .onMessage(Tidy.class, tidy -> orFail(this::onTidy))
        .onMessage(Whole.class, this::onWhole)
        .onMessage(CatalogRecovered.class, this::onCatalogRecovered)
        .onSignal(PostStop.class, stopped -> onPostStop())
        .build();
  }

  // ---- writes

  private Behavior<Command> onWriteWhileCollecting(Write write) throws IOException {
    collect(write);
    return batches.isFull() ? beginBatch() : flushLater();
  }

  private Behavior<Command> onWriteBehindBatch(Write write) {
    collect(write);
    return Behaviors.same();
  }

  private void collect(Write write) {
    if (write.forgets()) logStarts.remove(write.group());
    else if (write.base().isPresent()) logStarts.replace(write.group(), write.base().get());
    log(write.group()).receive(write);
    batches.add(write);
  }

  private Behavior<Command> flushLater() {
    if (!flushIsSent) context.getSelf().tell(new Flush());
    flushIsSent = true;
    return collecting;
  }

  private Behavior<Command> onFlushWhileCollecting() throws IOException {
    flushIsSent = false;
    return batches.isEmpty() ? Behaviors.same() : beginBatch();
  }

  /** Its batch was full and has begun without it. The end of the sync looks after later writes. */
  private Behavior<Command> onFlushBehindBatch() {
    flushIsSent = false;
    return Behaviors.same();
  }

  private Behavior<Command> beginBatch() throws IOException {
    batches.begin();
    return writeBatch();
  }

  private Behavior<Command> writeBatch() throws IOException {
    long segment = writer.segmentNumber();
    try {
      writer.write(
          batches.batch(),
          batches.batchBytes(),
          (place, write, entry) -> log(write.group()).written(entry, place));
    } catch (DiskFullException failure) {
      return stuckAt(this::writeBatch);
    }
    if (writer.segmentNumber() > segment) tidyLater();
    context.getSelf().tell(new Sync());
    return syncing;
  }

  private Behavior<Command> syncBatch() throws IOException {
    try {
      writer.sync();
    } catch (DiskFullException failure) {
      return stuckAt(this::syncBatch);
    }
    for (Write write : batches.batch()) {
      log(write.group()).persisted(write);
      if (write.forgets()) groups.remove(write.group());
      if (write.base().isPresent() || write.forgets()) tidyLater();
      write.replyTo().tell(new Persisted(write.group(), write.sequence()));
    }
    batches.end();
    try {
      writer.prepareNext();
    } catch (DiskFullException failure) {
      room.foundNone();
    }
    if (batches.isEmpty()) return collecting;
    return batches.isFull() ? beginBatch() : flushLater();
  }

  // ---- opening, reading and deleting groups

  private Behavior<Command> onOpen(Open open) {
    return whenThereIsRoom(new OpenAgain(open.group()), () -> open(open));
  }

  private Behavior<Command> open(Open open) throws IOException {
    GroupLog log = log(open.group());
    waitingOpens.put(open.group(), open);
    Optional<Damage> damage = lost.of(open.group(), log.shape().equals(GroupLogMetadata.EMPTY));
    waitingOpens.remove(open.group());
    owners.put(open.group(), open.replyTo());
    if (damage.isEmpty()) logStarts.put(open.group(), log.log().base());
    open.replyTo()
        .tell(new Opened(open.group(), log.hardState(), log.log(), damage, log.configurations()));
    room.tell(open.replyTo());
    return Behaviors.same();
  }

  /** A later replica may have opened the group meanwhile, or it may be deleted. */
  private Behavior<Command> onOpenAgain(OpenAgain again) {
    Open open = waitingOpens.get(again.group());
    return open == null ? Behaviors.same() : onOpen(open);
  }

  private Behavior<Command> onRead(Read read) throws IOException {
    GroupLog log = log(read.group());
    Invariants.check(
        read.fromIndex() > log.log().base().index(), "%s reads of %s", read, log.log());
    List<LogEntry> entries = reader.read(log, read.fromIndex(), read.maxBytes());
    read.replyTo().tell(new Entries(read.group(), read.fromIndex(), entries, read.token()));
    return Behaviors.same();
  }

  private Behavior<Command> onScrub(Scrub scrub) throws IOException {
    scrub.replyTo().tell(segments.scrub(scrub.from()));
    return Behaviors.same();
  }

  private Behavior<Command> onListComplete(ListComplete list) {
    list.replyTo().accept(Collections.unmodifiableMap(logStarts));
    return Behaviors.same();
  }

  private Behavior<Command> onListLogs(ListLogs list) {
    SortedMap<String, Optional<LogTerms>> logs = new TreeMap<>();
    groups.forEach((group, log) -> logs.put(group, Optional.of(log.log())));
    lost.groups().forEach(group -> logs.put(group, Optional.empty()));
    logs.keySet().removeIf(list.among().negate());
    list.replyTo().accept(logs);
    return Behaviors.same();
  }

  private Behavior<Command> onDeleteWhileCollecting(DeleteGroups delete) throws IOException {
    onDelete(delete);
    return batches.isEmpty() ? Behaviors.same() : flushLater();
  }

  /** The deletions become durable with the next batch. */
  private Behavior<Command> onDelete(DeleteGroups delete) throws IOException {
    waitingOpens.keySet().removeIf(delete.dropped());
    for (String group : lost.groups()) {
      try {
        if (delete.dropped().test(group)) lost.madeGood(group);
      } catch (DiskFullException failure) {
        // The group stays listed as damaged, which is safe, until it is deleted again.
        room.foundNone();
      }
    }
    for (String group : List.copyOf(groups.keySet())) {
      if (!delete.dropped().test(group) || log(group).isForgotten()) continue;
      owners.remove(group);
      collect(Write.forgetting(group, context.getSystem().ignoreRef()));
    }
    return Behaviors.same();
  }

  private GroupLog log(String group) {
    return groups.computeIfAbsent(group, name -> new GroupLog());
  }

  // ---- damage

  /** The writes that have repaired a log must be durable before its damage is forgotten. */
  private Behavior<Command> onWhole(Whole whole) {
    batches.whenDurable(() -> whenThereIsRoom(whole, () -> forgetDamage(whole)));
    return Behaviors.same();
  }

  private Behavior<Command> forgetDamage(Whole whole) throws IOException {
    lost.madeGood(whole.group());
    whole.replyTo().tell(new MadeWhole(whole.group()));
    return Behaviors.same();
  }

  private Behavior<Command> onCatalogRecovered(CatalogRecovered catalog) {
    return whenThereIsRoom(catalog, () -> limitDamageTo(catalog.groups()));
  }

  private Behavior<Command> limitDamageTo(SortedSet<String> known) throws IOException {
    lost.settled(known, group -> log(group).shape().equals(GroupLogMetadata.EMPTY));
    return Behaviors.same();
  }

  // ---- free space

  private void lookLater() {
    context.scheduleOnce(ROOM_CHECK_INTERVAL, context.getSelf(), new LookForRoom());
  }

  private Behavior<Command> onLookForRoom() throws IOException {
    room.look();
    if (room.isShort()) segments.tellWhoTakesRoom(this::tellThatItPins);
    segments.tellWhoExceedsArchiveLimit(this::tellOfArchiveLimit);
    lookLater();
    return Behaviors.same();
  }

  private Behavior<Command> stuckAt(Step step) {
    room.foundNone();
    failedStep = step;
    return stuck;
  }

  private Behavior<Command> onLookWhileStuck() throws IOException {
    lookLater();
    return failedStep.run();
  }

  /** Runs a step that may write the list of damaged groups, and repeats it while that fails. */
  private Behavior<Command> whenThereIsRoom(Command command, Step step) {
    return orFail(() -> {
      try {
        return step.run();
      } catch (DiskFullException failure) {
        room.foundNone();
        context.scheduleOnce(ROOM_CHECK_INTERVAL, context.getSelf(), command);
        return Behaviors.same();
      }
    });
  }

  // ---- old segments

  private void tidyLater() {
    if (!tidyIsSent) context.getSelf().tell(new Tidy());
    tidyIsSent = true;
  }

  /**
   * Removes one segment for each message, so that a node that compacts much at once still writes.
   */
  private Behavior<Command> onTidy() throws IOException {
    tidyIsSent = false;
    if (segments.mayGo()) {
      segments.removeFirst();
      tidyLater();
    } else {
      segments.tellWhoPins(this::tellThatItPins);
      segments.tellWhoExceedsArchiveLimit(this::tellOfArchiveLimit);
    }
    return Behaviors.same();
  }

  private void tellThatItPins(String group, long throughIndex) {
    ActorRef<Event> owner = owners.get(group);
    if (owner != null) owner.tell(new Pins(group, throughIndex));
  }

  private void tellOfArchiveLimit(String group, long throughIndex) {
    ActorRef<Event> owner = owners.get(group);
    if (owner != null) owner.tell(new ArchiveLimitReached(group, throughIndex));
  }

  // ---- stopping

  /** Runs a step. If that fails, this closes the files and stops the journal. */
  private Behavior<Command> orFail(Step step) {
    try {
      return step.run();
    } catch (IOException failure) {
      throw closed(new JournalFailedException("the disk failed", failure));
    } catch (InvariantBroken broken) {
      throw closed(new JournalFailedException("the journal was asked for what cannot be", broken));
    } catch (JournalFailedException failed) {
      throw closed(failed);
    }
  }

  private JournalFailedException closed(JournalFailedException failed) {
    try {
      close();
    } catch (IOException failure) {
      failed.addSuppressed(failure);
    }
    return failed;
  }

  private Behavior<Command> onPostStop() {
    try {
      close();
    } catch (IOException failure) {
      context.getLog().warn("the journal's files did not close", failure);
    }
    return Behaviors.same();
  }

  private void close() throws IOException {
    try {
      writer.close();
    } finally {
      reader.close();
    }
  }
}
