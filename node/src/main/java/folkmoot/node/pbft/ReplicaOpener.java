package folkmoot.node.pbft;

import folkmoot.node.journal.Journal;
import folkmoot.node.pbft.PbftReplica.Command;
import folkmoot.node.pbft.PbftReplica.JournalSaid;
import folkmoot.node.pbft.PbftReplica.StateSaid;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.LogRecordCodec;
import folkmoot.protocol.raft.LogEntry;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Reads the log and opens the state of a replica. What comes meanwhile waits. */
final class ReplicaOpener {
  /** More than members and clients send while a log is read. */
  private static final int STASH = 100_000;

  private static final int READ_BYTES = 4 << 20;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final StashBuffer<Command> stash;
  private final PbftReplica.Dependencies dependencies;
  private final ActorRef<Journal.Event> journalReplies;
  private final ActorRef<StateMachine.Event> stateReplies;
  private final Promises promises;
  private Journal.Opened log;
  private StateMachine.Opened state;
  private ActorRef<StateMachine.Command> stateMachine;
  private long readThrough;
  private long bytes;

  private ReplicaOpener(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      StashBuffer<Command> stash,
      PbftReplica.Dependencies dependencies) {
    this.context = context;
    context.setLoggerName(PbftReplica.class);
    this.timers = timers;
    this.stash = stash;
    this.dependencies = dependencies;
    this.journalReplies = context.messageAdapter(Journal.Event.class, JournalSaid::new);
    this.stateReplies = context.messageAdapter(StateMachine.Event.class, StateSaid::new);
    this.promises = new Promises(dependencies.rules().certificate());
  }

  static Behavior<Command> create(PbftReplica.Dependencies dependencies) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            Behaviors.withStash(
                STASH, stash -> new ReplicaOpener(context, timers, stash, dependencies).open())));
  }

  private Behavior<Command> open() {
    // The first signature of a process takes up to a second: no request should wait for that.
    dependencies.signatures().sign(new byte[0]);
    dependencies.journal().tell(new Journal.Open(dependencies.storage(), journalReplies));
    stateMachine = dependencies.stateMachine().start(context, stateReplies);
    return Behaviors.receive(Command.class)
        .onMessage(JournalSaid.class, said -> onJournal(said.event()))
        .onMessage(StateSaid.class, said -> onState(said.event()))
        .onMessage(PbftReplica.Close.class, close -> Behaviors.stopped())
        .onAnyMessage(this::onEarly)
        .build();
  }

  /**
   * A log may stay closed for as long as its disk is full, so requests get only a part of the room.
   */
  private Behavior<Command> onEarly(Command early) {
    if (early instanceof PbftReplica.Execute execute && stash.size() >= STASH / 100)
      return refuse(execute.request(), "This node has not opened its copy of the group yet");
    if (!stash.isFull()) stash.stash(early);
    return Behaviors.same();
  }

  private Behavior<Command> onJournal(Journal.Event event) {
    return switch (event) {
      case Journal.Opened opened -> {
        log = opened;
        readThrough = opened.log().base().index();
        yield readOn();
      }
      case Journal.Entries entries -> {
        for (LogEntry entry : entries.entries()) {
          promises.apply(LogRecordCodec.decode(entry.command()));
          bytes += entry.command().length;
          readThrough = entry.index();
        }
        yield readOn();
      }
      case Journal.MadeWhole _,
          Journal.Persisted _,
          Journal.Pins _,
          Journal.ArchiveLimitReached _,
          Journal.RoomLeft _ ->
          Behaviors.same();
    };
  }

  private Behavior<Command> readOn() {
    if (readThrough >= log.log().lastIndex()) return startIfReady();
    dependencies
        .journal()
        .tell(
            new Journal.Read(
                dependencies.storage(), readThrough + 1, READ_BYTES, readThrough, journalReplies));
    return Behaviors.same();
  }

  private Behavior<Command> onState(StateMachine.Event event) {
    if (event instanceof StateMachine.Opened opened) state = opened;
    return startIfReady();
  }

  private Behavior<Command> startIfReady() {
    boolean isReady = log != null && state != null && readThrough >= log.log().lastIndex();
    if (!isReady) return Behaviors.same();
    long epoch = dependencies.epoch().number();
    if (!dependencies.rules().exchange().mayRun(epoch, promises.epoch()))
      return stash.unstashAll(awaitingCatalog());
    promises.apply(new LogRecord.EpochEntered(epoch));
    ActiveReplica.Opened opened =
        new ActiveReplica.Opened(promises, log, bytes, state, stateMachine);
    ActiveReplica replica =
        new ActiveReplica(context, timers, dependencies, opened, journalReplies, stateReplies);
    return stash.unstashAll(replica.start());
  }

  /** The log is of a later epoch. The replica is opened again when the catalog has caught up. */
  private Behavior<Command> awaitingCatalog() {
    context
        .getLog()
        .info(
            "{}: waits for the catalog of epoch {}",
            dependencies.epoch().group(),
            promises.epoch());
    return Behaviors.receive(Command.class)
        .onMessage(
            PbftReplica.Execute.class,
            execute ->
                refuse(
                    execute.request(),
                    "This node does not know the present members of the group yet"))
        .onMessage(PbftReplica.Close.class, close -> Behaviors.stopped())
        .onAnyMessage(other -> Behaviors.same())
        .build();
  }

  private Behavior<Command> refuse(ClientRequest request, String reason) {
    ClientReply.Served served =
        new ClientReply.Served(dependencies.self(), Role.RECOVERING, Optional.empty());
    request.replyTo().tell(new ClientReply.Unavailable(request.requestId(), reason, served));
    return Behaviors.same();
  }
}
