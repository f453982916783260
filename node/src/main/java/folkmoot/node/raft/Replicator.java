package folkmoot.node.raft;

import folkmoot.node.store.GroupAccount;
import folkmoot.node.transport.Delivery;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.Progress;
import folkmoot.protocol.raft.ProgressRule;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Sends the log of the leader to one follower, in messages of limited size. Several messages may be
 * under way at a time, up to a limit (Raft §5.3, thesis §10.2.2).
 *
 * <p>It only decides what to send. The {@link Leader} evaluates the answers: what is committed,
 * which reads are confirmed, and whether it still leads.
 *
 * <p>While it is unknown whether the follower accepts entries, it gets one message with entries per
 * heartbeat.
 */
final class Replicator {
  sealed interface Command {}

  /** The leader's log has grown by these entries, its last ones. */
  record Appended(LogTerms log, List<LogEntry> entries, long commitIndex) implements Command {}

  /**
   * Speak now, bearing this round.
   *
   * @param isHeartbeat false if it comes early, because reads wait for the round
   * @param rests whether the next heartbeat comes late, because there is nothing to do
   */
  record Beat(long round, LogTerms log, long commitIndex, boolean isHeartbeat, boolean rests)
      implements Command {}

  /**
   * The same, unless entries were sent since the last beat. The next message then bears the round.
   */
  record OptionalBeat(Beat beat) implements Command {}

  /** The leader's commit index has moved. */
  record Committed(long commitIndex) implements Command {}

  /** The follower has answered. */
  record Replied(RaftMessage.AppendEntriesReply reply, LogTerms log) implements Command {}

  /** The follower's log ends here: what it acknowledged after that is lost. */
  record Forgotten(long lastIndex, LogTerms log) implements Command {}

  /** What was wanted: consecutive entries; none if the log does not have them. */
  record Found(List<LogEntry> entries, LogTerms log) implements Command {}

  /** The link has not sent the message whose entries began at this index. */
  private record Refused(long firstIndex, Delivery.Refusal refusal) implements Command {}

  /** The pause after a refusal doubles up to so many heartbeats. */
  private static final int LONGEST_PAUSE_BEATS = 32;

  /** A probe that seems to be on its way may be lost, and a majority may need this follower. */
  private static final int LONGEST_PAUSE_OF_A_PROBE = 8;

  /** A single entry may be as large, and so is a usual batch of the journal. */
  private static final int MOST_READ_BYTES = 1 << 20;

  private final ActorContext<Command> context;
  private final RaftSettings settings;
  private final ProgressRule rule;
  private final Voter peer;
  private final long term;
  private final ActorRef<Transport.Command> transport;
  private final ActorRef<RaftReplica.Command> replica;

  /** The follower gets no entries before this index is committed. */
  private final long leastCommitIndex;

  private Progress progress;
  private LogTerms log;
  private long round;
  private long commitIndex;
  private long commitSent;
  private boolean waitsForEntries;
  private boolean rests;
  private boolean hasSentEntries;

  /** No entries are read for a full link until the follower gets on, or these beats have passed. */
  private int beatsToWait;

  private int nextPauseBeats = 1;
  private int readBytes;
  private long lastIndexBeforeRead;

  private Replicator(
      ActorContext<Command> context,
      RaftSettings settings,
      ProgressRule rule,
      Voter peer,
      long term,
      LogTerms log,
      long leastCommitIndex,
      ActorRef<Transport.Command> transport,
      ActorRef<RaftReplica.Command> replica) {
    this.context = context;
    this.settings = settings;
    this.readBytes = settings.limits().messageBytes();
    this.rule = rule;
    this.peer = peer;
    this.term = term;
    this.leastCommitIndex = leastCommitIndex;
    this.log = log;
    this.transport = transport;
    this.replica = replica;
    this.progress = Progress.probing(log.lastIndex() + 1);
  }

  static Behavior<Command> create(
      RaftSettings settings,
      ProgressRule rule,
      Voter peer,
      long term,
      LogTerms log,
      long leastCommitIndex,
      ActorRef<Transport.Command> transport,
      ActorRef<RaftReplica.Command> replica) {
    return Behaviors.setup(context ->
        new Replicator(
                context, settings, rule, peer, term, log, leastCommitIndex, transport, replica)
            .replicating());
  }

  private Behavior<Command> replicating() {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Appended appended -> onAppended(appended);
          case Beat beat -> onBeat(beat, false);
          case OptionalBeat optional -> onBeat(optional.beat(), hasSentEntries);
          case Committed committed -> onCommitted(committed);
          case Replied replied -> onReplied(replied);
          case Found found -> onFound(found);
          case Forgotten forgotten -> onForgotten(forgotten);
          case Refused refused -> onRefused(refused);
        });
  }

  private Behavior<Command> onAppended(Appended appended) {
    log = appended.log();
    commitIndex = Math.max(commitIndex, appended.commitIndex());
    send(appended.entries());
    want();
    return Behaviors.same();
  }

  private Behavior<Command> onFound(Found found) {
    waitsForEntries = false;
    log = found.log();
    send(found.entries());
    if (!found.entries().isEmpty()) {
      adaptReadSize(found.entries());
      want();
    }
    return Behaviors.same();
  }

  /**
   * A read waits for a sync of the journal. If the log grows by more than a message meanwhile, the
   * follower catches up only with larger reads. They shrink if the window is full.
   */
  private void adaptReadSize(List<LogEntry> read) {
    int bytes = read.stream().mapToInt(LogEntry::encodedBytes).sum();
    if (progress.next() <= read.getLast().index())
      readBytes = Math.max(readBytes / 2, settings.limits().messageBytes());
    else if (log.lastIndex() - lastIndexBeforeRead >= read.size())
      readBytes = Math.max(readBytes, Math.min(2 * bytes, MOST_READ_BYTES));
  }

  private Behavior<Command> onBeat(Beat beat, boolean isSilent) {
    round = beat.round();
    log = beat.log();
    commitIndex = Math.max(commitIndex, beat.commitIndex());
    rests = beat.rests();
    if (beat.isHeartbeat()) {
      progress = progress.heartbeat();
      if (beatsToWait > 0) beatsToWait--;
    }
    if (!isSilent) speak(List.of());
    hasSentEntries = false;
    if (isTooFarBehind()) replica.tell(new RaftReplica.Lags(term, peer));
    want();
    return Behaviors.same();
  }

  /** The log does not have the entry before the next one any more: it takes a snapshot. */
  private boolean isTooFarBehind() {
    return progress.next() <= log.base().index();
  }

  /** Tells an idle follower at once; a busy one learns it with the next entries. */
  private Behavior<Command> onCommitted(Committed committed) {
    commitIndex = Math.max(commitIndex, committed.commitIndex());
    tellCommitIfIdle();
    return Behaviors.same();
  }

  private Behavior<Command> onReplied(Replied replied) {
    log = replied.log();
    Progress before = progress;
    progress = rule.replied(progress, replied.reply(), log);
    if (progress.match() > before.match() || progress.next() < before.next()) {
      beatsToWait = 0;
      nextPauseBeats = 1;
    } else if (progress.mode() == Progress.Mode.PROBE
        && progress.inFlightBytes() >= GroupAccount.SMALL_BYTES) {
      // The follower answers without having stored the probe, so its disk may be slow or full.
      pause(LONGEST_PAUSE_OF_A_PROBE);
    }
    want();
    tellCommitIfIdle();
    return Behaviors.same();
  }

  private Behavior<Command> onForgotten(Forgotten forgotten) {
    log = forgotten.log();
    progress = progress.forgotten(forgotten.lastIndex(), log);
    want();
    return Behaviors.same();
  }

  private Behavior<Command> onRefused(Refused refused) {
    progress = progress.unsent(refused.firstIndex());
    readBytes = settings.limits().messageBytes();
    boolean isFull = refused.refusal() == Delivery.Refusal.NO_ROOM;
    pause(isFull ? LONGEST_PAUSE_BEATS : LONGEST_PAUSE_OF_A_PROBE);
    return Behaviors.same();
  }

  private void pause(int mostBeats) {
    if (beatsToWait > 0) return;
    beatsToWait = Math.min(nextPauseBeats, mostBeats);
    nextPauseBeats = Math.min(2 * nextPauseBeats, LONGEST_PAUSE_BEATS);
  }

  private void tellCommitIfIdle() {
    if (commitSent < commitIndex && progress.inFlight().isEmpty() && !waitsForEntries) {
      speak(List.of());
    }
  }

  /** Asks for the next entries, if there are any and the window has room. */
  private void want() {
    if (waitsForEntries || progress.next() > log.lastIndex() || !windowHasRoom()) return;
    if (isTooFarBehind()) return;
    waitsForEntries = true;
    lastIndexBeforeRead = log.lastIndex();
    replica.tell(
        new RaftReplica.EntriesWanted(term, peer, progress.next(), readBytes, context.getSelf()));
  }

  private boolean windowHasRoom() {
    return beatsToWait == 0
        && commitIndex >= leastCommitIndex
        && progress.maySend(
            settings.limits().inFlightMessages(), settings.limits().inFlightBytes());
  }

  /** Sends those of the entries that continue what was sent, cut by bytes, while there is room. */
  private void send(List<LogEntry> entries) {
    if (isTooFarBehind()) return;
    int from = 0;
    while (from < entries.size()
        && entries.get(from).index() == progress.next()
        && windowHasRoom()) {
      int to = from;
      int bytes = 0;
      while (to < entries.size()) {
        int more = entries.get(to).encodedBytes();
        if (to > from && bytes + more > settings.limits().messageBytes()) break;
        bytes += more;
        to++;
      }
      List<LogEntry> cut = entries.subList(from, to);
      speak(cut);
      hasSentEntries = true;
      progress = progress.sent(cut.getLast().index(), bytes);
      from = to;
    }
  }

  /** Without entries, who is too far behind is asked whether its log has where this one begins. */
  private void speak(List<LogEntry> entries) {
    long previous = Math.max(progress.next() - 1, log.base().index());
    commitSent = commitIndex;
    transport.tell(
        new Transport.Send(
            peer.nodeId(),
            new RaftMessage.AppendEntries(
                settings.group(),
                term,
                settings.self(),
                previous,
                log.termAt(previous),
                entries,
                commitIndex,
                round,
                rests),
            entries.isEmpty() ? Delivery.PLAIN : deliveryAfter(previous)));
  }

  /** A probe is repeated with each heartbeat, although it may only be late. */
  private Delivery deliveryAfter(long previous) {
    ActorRef<Command> self = context.getSelf();
    Delivery delivery =
        progress.mode() == Progress.Mode.PROBE
            ? Delivery.once(List.of(term, previous))
            : Delivery.PLAIN;
    return delivery.whenRefused(refusal -> self.tell(new Refused(previous + 1, refusal)));
  }
}
