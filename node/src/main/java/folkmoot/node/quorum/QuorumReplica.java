package folkmoot.node.quorum;

import folkmoot.node.engine.LostDataException;
import folkmoot.node.store.GroupAccount;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.quorum.Change;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.DurabilityRule.Revealed;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyStateCodec;
import folkmoot.protocol.quorum.QuorumMessage;
import folkmoot.protocol.quorum.QuorumMessage.Fetch;
import folkmoot.protocol.quorum.QuorumMessage.FetchKeys;
import folkmoot.protocol.quorum.QuorumMessage.FetchWrites;
import folkmoot.protocol.quorum.QuorumMessage.Fetched;
import folkmoot.protocol.quorum.QuorumMessage.Have;
import folkmoot.protocol.quorum.QuorumMessage.Keys;
import folkmoot.protocol.quorum.QuorumMessage.Store;
import folkmoot.protocol.quorum.QuorumMessage.Stored;
import folkmoot.protocol.quorum.QuorumMessage.Writes;
import folkmoot.protocol.quorum.QuorumMessageCodec;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.ReplicaMessage;
import folkmoot.protocol.quorum.Report;
import folkmoot.protocol.quorum.Reports;
import folkmoot.protocol.quorum.Roster;
import folkmoot.protocol.quorum.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Keeps a partition at this node, coordinates the requests of its clients, and tells the other
 * members what they lack. Nobody else changes the partition here.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>purpose</th></tr>
 * <tr><td>Execute</td><td>QuorumGroups</td><td>a client wants something</td></tr>
 * <tr><td>Received</td><td>Transport</td><td>another member says something</td></tr>
 * <tr><td>DiskSaid</td><td>QuorumDisk</td><td>a batch is durable, or was refused</td></tr>
 * <tr><td>Learn</td><td>QuorumGroups</td><td>the members and the default levels</td></tr>
 * <tr><td>PeerDown</td><td>QuorumGroups</td><td>the process of a node has ended</td></tr>
 * <tr><td>Describe</td><td>QuorumGroups</td><td>the monitor wants a report</td></tr>
 * <tr><td>Close</td><td>QuorumGroups</td><td>the partition was dropped or has left</td></tr>
 * <tr><td>ResumeScans</td><td>itself</td><td>other messages have had their turn</td></tr>
 * <tr><td>ResumeCatchUp</td><td>CatchUpPlaces</td><td>another transfer has ended</td></tr>
 * <tr><td>Tick, Look, Move</td><td>itself</td><td>time has passed</td></tr>
 * </table>
 */
final class QuorumReplica {
  /** How often late requests are looked for, while there are any. */
  private static final Duration TICK = Duration.ofMillis(20);

  /** How often members tell each other where they are, if anything has changed. */
  private static final Duration LOOK = Duration.ofSeconds(1);

  /** The same if nothing has changed, in looks. */
  private static final int QUIET_LOOKS = 10;

  /** How often members report and catch up while the partition moves. */
  private static final Duration MOVE = Duration.ofMillis(250);

  sealed interface Command {}

  record Execute(ClientRequest request) implements Command {}

  private record Received(ReplicaMessage message) implements Command {}

  private record DiskSaid(QuorumDisk.Event event) implements Command {}

  /** The monitor asks for the state of this replica. */
  record Describe(ActorRef<EngineReport> replyTo) implements Command {}

  record Learn(Roster roster, KeyRequest.Levels levels) implements Command {}

  record PeerDown(String nodeId) implements Command {}

  record Close() implements Command {}

  private record ResumeScans() implements Command {}

  private record ResumeCatchUp() implements Command {}

  private enum Timer implements Command {
    TICK,
    LOOK,
    MOVE
  }

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ReplicaDependencies dependencies;
  private final QuorumRules rules;
  private final Partition partition;
  private final Writer self;
  private final Peers peers;
  private final Members members;
  private final ClientCalls clients;
  private final MoveTracker moves;
  private final WriteCoordinator writes;
  private final ReadCoordinator reads;
  private final CatchUp catchUp;
  private final ActorRef<QuorumDisk.Event> diskEvents;

  private final Admission admission;
  private final ReplicaClock clock;
  private final ClockOffsets clocks = new ClockOffsets();

  /** The latest that each other member has reported of its clock. */
  private final SortedMap<String, Long> walls = new TreeMap<>();

  private Reports reports;
  private long numbers;
  private long batches;
  private boolean isWriting;
  private int looks;
  private Progress reported;

  /** The roster of the catalog. It is written again if the disk refuses it. */
  private Roster announced;

  /** What waits until the next batch is durable, and the one that is on its way. */
  private List<Runnable> next = new ArrayList<>();

  private List<Runnable> underWay = List.of();

  private QuorumReplica(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ReplicaDependencies dependencies) {
    this.context = context;
    context.setLoggerName(QuorumReplica.class);
    this.timers = timers;
    this.dependencies = dependencies;
    // An answer to an earlier start or an earlier store of this node is none to this one.
    this.numbers =
        (dependencies.begin().writer().life() >>> 2) + (dependencies.incarnation() << 32);
    this.announced = dependencies.begin().roster();
    this.rules = dependencies.rules();
    this.partition =
        new Partition(
            dependencies.storage(),
            dependencies.store(),
            dependencies.policy(),
            rules,
            dependencies.begin(),
            this::horizonMicros);
    this.self = partition.now().writer();
    Supplier<Roster> roster = () -> partition.durable().roster();
    this.peers =
        new Peers(
            dependencies.group(), self, roster, dependencies.transport(), dependencies.observer());
    this.members =
        new Members(self.nodeId(), roster, rules, dependencies.datacenters(), dependencies.heard());
    this.clock =
        new ReplicaClock(dependencies.clock(), rules, peers, members, () -> next.add(this::report));
    Answers answers = new Answers(self.nodeId(), dependencies.contexts(), clock);
    this.admission = new Admission(partition, members, answers, rules, clock);
    this.writes = new WriteCoordinator(peers, members, answers, () -> ++numbers);
    this.reads =
        new ReadCoordinator(
            self,
            partition,
            rules,
            peers,
            members,
            answers,
            dependencies.budget(),
            () -> ++numbers,
            (change, then) -> {
              partition.merge(change);
              next.add(then);
              flush();
            });
    ActorRef<Command> actor = context.getSelf();
    this.catchUp =
        new CatchUp(
            partition,
            rules,
            peers,
            members,
            () -> ++numbers,
            this::merge,
            then -> next.add(then),
            dependencies.clock()::nanos,
            dependencies
                .catchUps()
                .placeFor(dependencies.group(), () -> actor.tell(new ResumeCatchUp())),
            dependencies.room(),
            dependencies.partBytes());
    ScanQueue scans =
        new ScanQueue(
            dependencies,
            partition.reader(),
            answers,
            () -> context.getSelf().tell(new ResumeScans()));
    this.clients =
        new ClientCalls(
            dependencies, partition, members, answers, admission, writes, reads, catchUp, scans);
    this.moves = new MoveTracker(dependencies, partition);
    this.reports = Reports.of(roster.get());
    this.reported = partition.durable();
    this.diskEvents = context.messageAdapter(QuorumDisk.Event.class, DiskSaid::new);
  }

  static Behavior<Command> create(ReplicaDependencies dependencies) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> new QuorumReplica(context, timers, dependencies).serving()));
  }

  private Behavior<Command> serving() {
    dependencies
        .transport()
        .tell(
            new Transport.Register(
                ReplicaMessage.channelOf(dependencies.group()),
                context.messageAdapter(
                    Transport.Received.class,
                    received -> new Received((ReplicaMessage) received.message())),
                dependencies.inbox()::admits));
    timers.startTimerWithFixedDelay(Timer.LOOK, LOOK);
    tellIfFilled();
    onMove();
    flush();
    return Behaviors.receive(Command.class)
        .onAnyMessage(command ->
            switch (command) {
              case Execute execute -> onExecute(execute.request());
              case Received received -> onReceived(received.message());
              case DiskSaid said -> onDisk(said.event());
              case Learn learn -> onLearn(learn);
              case PeerDown down -> onPeerDown(down.nodeId());
              case Describe describe -> onDescribe(describe);
              case ResumeScans _ -> onResumeScans();
              case ResumeCatchUp _ -> onResumeCatchUp();
              case Close _ -> onClose();
              case Timer.MOVE -> onMove();
              case Timer.TICK -> onTick();
              case Timer.LOOK -> onLook();
            })
        .onSignal(PostStop.class, stopped -> onPostStop())
        .build();
  }

  // ---- clients

  private Behavior<Command> onExecute(ClientRequest request) {
    clients.execute(request);
    flush();
    wakeLater();
    return Behaviors.same();
  }

  private Behavior<Command> onResumeScans() {
    clients.resumeScans();
    return Behaviors.same();
  }

  private Behavior<Command> onClose() {
    clients.close();
    return Behaviors.stopped();
  }

  private Behavior<Command> onPostStop() {
    catchUp.forget();
    dependencies.inbox().close();
    dependencies.unsynced().set(0);
    return Behaviors.same();
  }

  // ---- the disk

  private void flush() {
    if (!isWriting) writeNext();
    dependencies.unsynced().set(partition.unsyncedBytes());
  }

  private void writeNext() {
    if (!partition.hasChanges()) {
      List<Runnable> done = next;
      next = new ArrayList<>();
      done.forEach(Runnable::run);
      return;
    }
    isWriting = true;
    Partition.Batch batch = partition.take();
    underWay = next;
    next = new ArrayList<>();
    writes.taken();
    if (rules.durability().waits(Revealed.WRITE)) {
      // First in the order of what waits: answers to others need not come before new writes.
      underWay.add(0, () -> writes.replicate(batch.own()));
    } else {
      writes.replicate(batch.own());
    }
    dependencies.disk().tell(new QuorumDisk.Write(++batches, batch.rows(), diskEvents));
  }

  private Behavior<Command> onDisk(QuorumDisk.Event event) {
    isWriting = false;
    if (event instanceof QuorumDisk.Refused refused) {
      admission.diskRefused(dependencies.clock().nanos());
      partition.refused();
      dependencies.unsynced().set(0);
      writes.refused("The disk of this node took no writes: " + refused.reason());
      underWay = List.of();
      next = new ArrayList<>();
      return Behaviors.same();
    }
    Roster before = partition.durable().roster();
    partition.synced();
    boolean isNewRoster = partition.durable().roster() != before;
    if (isNewRoster) onRosterDurable();
    List<Runnable> done = underWay;
    underWay = List.of();
    done.forEach(Runnable::run);
    writes.synced(self);
    if (isNewRoster) clients.restartReads();
    flush();
    return Behaviors.same();
  }

  // ---- other members

  private Behavior<Command> onReceived(ReplicaMessage wire) {
    dependencies.inbox().taken(wire);
    members.hear(wire.epoch());
    QuorumMessage message = QuorumMessageCodec.decode(wire.message());
    if (message instanceof Have have) partition.learn(have.roster());
    if (!rules.epoch().isHeard(wire.sender(), partition.now().roster())) return Behaviors.same();
    if (message instanceof Store && isForFormerStore(wire)) return Behaviors.same();
    // Catch-up fetches these writes later, as it does those of a lost message.
    if (message instanceof Store && !dependencies.unsynced().hasRoom(wire.message().length))
      return Behaviors.same();
    if ((message instanceof Writes || message instanceof Keys) && !hasRoomForPart(wire)) {
      catchUp.dropped();
      return Behaviors.same();
    }
    Writer sender = wire.sender();
    switch (message) {
      case Store store -> onStore(sender, store);
      case Stored stored -> onStored(sender, stored);
      case Fetch fetch -> onFetch(sender, fetch);
      case Fetched fetched -> reads.fetched(sender, fetched, dependencies.clock().nanos());
      case Have have -> onHave(sender, have, wire.leadMicros());
      case FetchWrites fetch -> catchUp.asked(sender, fetch);
      case FetchKeys fetch -> catchUp.asked(sender, fetch);
      case Writes told -> catchUp.told(sender, told);
      case Keys told -> catchUp.told(sender, told);
    }
    flush();
    return Behaviors.same();
  }

  /**
   * Such a message may bring a value whose deletion all others have forgotten. A store that is
   * being filled cannot tell.
   */
  private boolean isForFormerStore(ReplicaMessage wire) {
    return !partition.now().isComplete() && wire.epoch() < dependencies.begin().roster().epoch();
  }

  /** All partitions may have asked at once, and one large part for each would not fit. */
  private boolean hasRoomForPart(ReplicaMessage wire) {
    return wire.message().length < GroupAccount.SMALL_BYTES
        || dependencies.unsynced().nodeHasRoom();
  }

  private void catchUpIfThereIsRoom() {
    if (dependencies.unsynced().nodeHasRoom()) catchUp.look();
  }

  private Behavior<Command> onResumeCatchUp() {
    catchUp.resume();
    return Behaviors.same();
  }

  private void onStore(Writer sender, Store store) {
    merge(store.changes());
    Runnable answer =
        () -> peers.send(sender.nodeId(), new Stored(store.number(), partition.counts()));
    if (rules.durability().waits(Revealed.COPY)) next.add(answer);
    else answer.run();
  }

  private void merge(List<Change> changes) {
    partition.merge(changes, dependencies.conflicts()::merged);
  }

  private void onStored(Writer sender, Stored stored) {
    if (!members.counts(sender, stored.counts())) return;
    writes.stored(stored.number(), sender);
    reads.stored(stored.number(), sender);
  }

  private void onFetch(Writer sender, Fetch fetch) {
    KeyState state = partition.told(fetch.key());
    boolean isSame = Arrays.equals(KeyStateCodec.outline(state), fetch.outline());
    // The coordinator treats this as a lost message, and asks the other members.
    if (!isSame && !dependencies.budget().trySend(StateValues.bytes(state))) return;
    Fetched answer =
        new Fetched(
            fetch.number(),
            partition.counts(fetch.replies()),
            isSame ? Optional.empty() : Optional.of(state));
    if (isSame) peers.send(sender.nodeId(), answer);
    else peers.answerOnce(sender.nodeId(), fetch.number(), answer);
  }

  private void onHave(Writer sender, Have have, Optional<Long> leadMicros) {
    clock.heard(sender.nodeId(), have.wallMicros());
    if (!clock.isInDoubt()) compareClocks(sender, have, leadMicros);
    if (have.report().seen().minus(partition.now().seen()).writers().contains(self))
      throw new LostDataException(
          "others have writes of this disk that it does not know: it is an older copy");
    reports = reports.with(have.report());
    walls.put(sender.nodeId(), have.wallMicros());
    catchUp.heard(have);
    moves.heard(have);
    if (members.counts(sender, have.isComplete())) writes.reported(sender, have.report().seen());
  }

  private void compareClocks(Writer sender, Have have, Optional<Long> leadMicros) {
    String member = sender.nodeId();
    long ageMicros = clock.wallMicros() - have.wallMicros();
    boolean wasFarAhead = clocks.isFarAhead(member);
    admission.heard(sender, clocks.heard(member, ageMicros, leadMicros));
    if (wasFarAhead || !clocks.isFarAhead(member)) return;
    next.add(this::report);
    context
        .getLog()
        .warn(
            "{}: the clock of {} is {} s ahead of this node's clock",
            dependencies.group(),
            member,
            clocks.leadOf(member) / 1_000_000);
  }

  // ---- who is a member

  private Behavior<Command> onLearn(Learn learn) {
    clients.setLevels(learn.levels());
    announced = learn.roster();
    partition.learn(announced);
    flush();
    return Behaviors.same();
  }

  private void onRosterDurable() {
    members.hear(partition.durable().roster().epoch());
    members.locate();
    reports = Reports.of(partition.durable().roster());
    admission.forget();
    walls.clear();
    catchUp.forget();
    report();
    if (isMoving()) timers.startSingleTimer(Timer.MOVE, MOVE);
  }

  private boolean isMoving() {
    return partition.durable().roster().transition().isPresent();
  }

  private Behavior<Command> onMove() {
    if (!isMoving()) return Behaviors.same();
    timers.startSingleTimer(Timer.MOVE, MOVE);
    catchUpIfThereIsRoom();
    next.add(this::report);
    flush();
    return Behaviors.same();
  }

  private Behavior<Command> onPeerDown(String nodeId) {
    reads.peerDown(nodeId);
    return Behaviors.same();
  }

  // ---- time

  private void wakeLater() {
    boolean isIdle = writes.waiting() + reads.waiting() == 0;
    if (!isIdle && !timers.isTimerActive(Timer.TICK)) timers.startSingleTimer(Timer.TICK, TICK);
  }

  private Behavior<Command> onTick() {
    long now = dependencies.clock().nanos();
    writes.look(now);
    reads.look(now);
    flush();
    wakeLater();
    return Behaviors.same();
  }

  /** The catalog knows how far a newcomer is, since a move fills it. */
  private void tellIfFilled() {
    if (partition.counts() || partition.durable().isNewcomer()) dependencies.onFilled().run();
  }

  private Behavior<Command> onLook() {
    tellIfFilled();
    members.locate();
    catchUpIfThereIsRoom();
    partition.learn(announced);
    // A later roster may have a member that still needs a deletion.
    if (!members.areOutdated()) partition.forgetOld(reports);
    boolean isQuiet =
        !removeExpired()
            && reported == partition.durable()
            && partition.now().deleted() == 0
            && partition.now().isComplete()
            && reports.isComplete()
            && reports.areEqual();
    if (!isQuiet || ++looks % QUIET_LOOKS == 0) {
      // A deletion by time is forgotten once all members have passed that time.
      if (partition.now().deleted() > 0 && dependencies.policy() == ConflictPolicy.LWW) {
        long wallMicros = Math.min(clock.wallMicros(), horizonMicros());
        partition.pass(rules.time().next(wallMicros, partition.now().timeMicros(), 0));
      }
      next.add(this::report);
    }
    flush();
    return Behaviors.same();
  }

  /** Returns true while expired versions are left. */
  private boolean removeExpired() {
    walls.put(self.nodeId(), clock.wallMicros());
    Roster roster = partition.durable().roster();
    if (members.areOutdated() || !walls.keySet().containsAll(roster.members().keySet()))
      return false;
    long passed = rules.lifetime().passed(walls.values());
    if (partition.reader().expired(passed, 1).isEmpty()) return false;
    // A write from before the end may have renewed a key, so all such writes must be here.
    partition.pass(passed);
    boolean deletes =
        clients.coordinates() && self.nodeId().equals(Collections.min(roster.coordinators()));
    partition.removeExpired(
        Math.min(passed, reports.reachedByAll()),
        Optional.of(dependencies.observer()).filter(observer -> deletes));
    return true;
  }

  private long horizonMicros() {
    return clock.horizonMicros();
  }

  /** Tells the others where this member is. */
  private void report() {
    Progress durable = partition.durable();
    reported = durable;
    Report report =
        new Report(
            self, durable.count(), durable.timeMicros(), durable.seen(), durable.roster().epoch());
    reports = reports.with(report);
    Have have = new Have(report, durable.roster(), durable.isComplete(), clock.shownMicros());
    peers.report(have, clocks);
    moves.heard(have);
  }

  private Behavior<Command> onDescribe(Describe asked) {
    moves.describe().ifPresent(asked.replyTo()::tell);
    asked
        .replyTo()
        .tell(
            ReplicaReport.leaderless(
                    dependencies.group(), clients.coordinates(), catchUp.lags(LOOK.multipliedBy(2)))
                .refusingWrites(admission.refusesWrites(dependencies.clock().nanos())));
    return Behaviors.same();
  }
}
