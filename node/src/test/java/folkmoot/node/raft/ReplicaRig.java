package folkmoot.node.raft;

import static folkmoot.node.Poll.PATIENCE;

import folkmoot.gateway.CountedHeap;
import folkmoot.node.health.NodeHealth;
import folkmoot.node.journal.Journal;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.CatchUpPlaces;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.time.Clock;
import folkmoot.node.time.SettledTime;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Mark;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.FailoverRule;
import folkmoot.protocol.raft.FitnessRules;
import folkmoot.protocol.raft.HardState;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.raft.SnapshotMessage;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.watch.HistoryBounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Runs one replica of three with a real state machine, in manual time. The test is its disk and its
 * peers, so every order of their answers can be tried.
 *
 * <p>Each input returns when all actors are idle. So neither the next input nor a step of the clock
 * can overtake what the replica still does.
 */
final class ReplicaRig implements AutoCloseable {
  static final Voter SELF = new Voter("node-1", "disk-1");
  static final Voter SECOND = new Voter("node-2", "disk-2");
  static final Voter THIRD = new Voter("node-3", "disk-3");
  private static final Duration TIME_LEFT = Duration.ofSeconds(10);
  static final String GROUP = "default";
  static final RaftSettings SETTINGS = settings(1024);

  final ActorTestKit kit = ActorTestKit.create(SettledTime.config());
  private final ManualTime time = ManualTime.get(kit.system());
  final TestProbe<Transport.Command> transport = kit.createTestProbe();
  final TestProbe<Journal.Command> journal = kit.createTestProbe();
  final TestProbe<RaftReplica.Notice> notices = kit.createTestProbe();
  final TestProbe<ClientReply> client = kit.createTestProbe();
  private final TestProbe<ClientReply> steps = kit.createTestProbe();
  final NodeFitness fitness = new NodeFitness(FitnessRules.STANDARD, new NodeHealth(), Meters.NONE);
  final Heap heap = CountedHeap.smallest();
  final ActorRef<RaftReplica.Command> replica;

  /** While this is set, the state machine ignores the entries that it gets. */
  volatile boolean stateMachineHangs;

  /** The replica's clock; its timers go by {@link #time}. {@link #pass} moves both. */
  private final AtomicLong nanos = new AtomicLong();

  private final SortedMapStateStore.Medium medium = new SortedMapStateStore.Medium();
  private final ActorRef<Journal.Event> disk;

  /** A replica that is reading its disk. */
  ReplicaRig() {
    this(SETTINGS, WriteLoad.standard());
  }

  ReplicaRig(RaftSettings settings, WriteLoad load) {
    this(settings, load, Standalone.START);
  }

  ReplicaRig(RaftSettings settings, WriteLoad load, StartSupport start) {
    this(settings, load, start, Optional.empty());
  }

  ReplicaRig(
      RaftSettings settings, WriteLoad load, StartSupport start, Optional<Timeouts> timeouts) {
    replica =
        kit.spawn(
            RaftReplica.create(
                settings,
                RaftRules.paper(),
                surroundings(load, start, timeouts, this::spawnStateMachine)));
    disk = journal.expectMessageClass(Journal.Open.class).replyTo();
  }

  static RaftSettings settings(int messageBytes) {
    return new RaftSettings(
        GROUP,
        SELF,
        1,
        Configuration.of(new TreeSet<>(List.of(SELF, SECOND, THIRD))),
        new RaftSettings.Timing(
            Duration.ofMillis(50),
            Duration.ofMillis(150),
            Duration.ofMillis(300),
            Duration.ofMillis(600),
            Duration.ofMillis(1200),
            Duration.ofMillis(2)),
        new RaftSettings.Limits(messageBytes, 4, 4096, 1 << 20, 100, 4096, 1 << 20, 1000),
        // With the bounds of a new state, a leader's first entry is its only one.
        RaftSettings.Memory.DEFAULT.with(HistoryBounds.DEFAULT),
        RaftSettings.Snapshots.DEFAULT);
  }

  /** Returns one more replica, which has another state machine. The test spawns it. */
  Behavior<RaftReplica.Command> replicaWith(RaftReplica.StateMachineFactory stateMachine) {
    return RaftReplica.create(
        SETTINGS,
        RaftRules.paper(),
        surroundings(WriteLoad.standard(), Standalone.START, Optional.empty(), stateMachine));
  }

  private ActorRef<StateMachine.Command> spawnStateMachine(
      ActorContext<RaftReplica.Command> parent, ActorRef<StateMachine.Event> reportTo) {
    return parent.spawn(
        Behaviors.intercept(
            Hanging::new,
            StateMachine.create(
                () -> SortedMapStateStore.open(medium), StateMachineSettings.DEFAULT, reportTo)),
        "state-machine");
  }

  private final class Hanging
      extends BehaviorInterceptor<StateMachine.Command, StateMachine.Command> {
    Hanging() {
      super(StateMachine.Command.class);
    }

    @Override
    public Behavior<StateMachine.Command> aroundReceive(
        TypedActorContext<StateMachine.Command> context,
        StateMachine.Command command,
        ReceiveTarget<StateMachine.Command> target) {
      return stateMachineHangs && command instanceof StateMachine.Apply
          ? Behaviors.same()
          : target.apply(context, command);
    }
  }

  private RaftReplica.Dependencies surroundings(
      WriteLoad load,
      StartSupport start,
      Optional<Timeouts> timeouts,
      RaftReplica.StateMachineFactory stateMachine) {
    return new RaftReplica.Dependencies(
        transport.ref(),
        journal.ref(),
        stateMachine,
        clock(),
        new Random(1),
        Standalone.FACTS,
        notices.ref(),
        Props.empty(),
        ReplicaObserver.NONE,
        Meters.NONE,
        Optional.empty(),
        FailoverRule.inTurn(),
        Standalone.membership(),
        load,
        timeouts,
        fitness,
        start,
        HoldRules.STANDARD,
        new CatchUpPlaces(heap),
        heap);
  }

  /** The disk is empty; the replica follows nobody. */
  ReplicaRig opened() {
    disk.tell(
        new Journal.Opened(GROUP, HardState.INITIAL, LogTerms.EMPTY, Optional.empty(), List.of()));
    settle();
    notices.expectMessageClass(RaftReplica.RoleChanged.class);
    return this;
  }

  /** Returns what a probe has got since it was last read. */
  <T> List<T> drain(TestProbe<T> probe, T marker) {
    settle();
    probe.ref().tell(marker);
    List<T> messages = new ArrayList<>();
    for (T next = probe.receiveMessage(); !marker.equals(next); next = probe.receiveMessage())
      messages.add(next);
    return messages;
  }

  /** Elected in term 1; its first entry is not on its disk yet. */
  ReplicaRig leading() {
    opened();
    standsForElection();
    hear(new RaftMessage.PreVoteReply(GROUP, 1, SECOND, true, Optional.empty()));
    persist(journal.expectMessageClass(Journal.Write.class));
    sent(RaftMessage.RequestVote.class);
    hear(new RaftMessage.VoteReply(GROUP, 1, SECOND, true));
    sent(RaftMessage.AppendEntries.class);
    return this;
  }

  /** Nobody is heard until it asks whether it would win. */
  void standsForElection() {
    pass(Duration.ofMillis(300));
    sent(RaftMessage.RequestPreVote.class);
  }

  /**
   * Time goes on for the replica's timers and for its clock, in small steps; each waits until the
   * replica has done what was due, so that it is never late.
   */
  void pass(Duration span) {
    Duration step = Duration.ofMillis(10);
    for (long left = span.toMillis(); left > 0; left -= step.toMillis()) {
      nanos.addAndGet(step.toNanos());
      time.timePasses(step);
      tell(
          new RaftReplica.Client(
              new ClientRequest(
                  "test", 0, "default", new Operation.Describe(0), TIME_LEFT, steps.ref())));
      steps.receiveMessage();
    }
  }

  /** Time goes on in one step, as if the process had not run. */
  void jump(Duration span) {
    nanos.addAndGet(span.toNanos());
    time.timePasses(span);
    settle();
  }

  void persist(Journal.Write write) {
    disk.tell(new Journal.Persisted(GROUP, write.sequence()));
    settle();
  }

  /** The journal asks for the log up to this index to be compacted. */
  void pin(long throughIndex) {
    disk.tell(new Journal.Pins(GROUP, throughIndex));
    settle();
  }

  void tell(RaftReplica.Command command) {
    replica.tell(command);
    settle();
  }

  /** {@link SettledTime} waits for all actors, also if no time passes. */
  private void settle() {
    time.timePasses(Duration.ZERO);
  }

  void hear(RaftMessage message) {
    tell(new RaftReplica.Incoming(message));
  }

  void hearLeader(Voter leader, long term, List<LogEntry> entries) {
    hear(new RaftMessage.AppendEntries(GROUP, term, leader, 0, 0, entries, 0, 1));
  }

  /** The peer has the log up to here on its disk, and answers the message of this round. */
  void acknowledge(Voter peer, long matchIndex, long round) {
    hear(new RaftMessage.AppendEntriesReply(GROUP, 1, peer, true, matchIndex, 0, 0, 0, round));
  }

  /** Waits until a round from this one on is sent. */
  long sentRound(long least) {
    long round;
    do round = sent(RaftMessage.AppendEntries.class).round();
    while (round < least);
    return round;
  }

  void ask(long requestId, Operation operation) {
    ask(requestId, Mark.NONE, operation);
  }

  void ask(long requestId, Mark mark, Operation operation) {
    tell(
        new RaftReplica.Client(
            new ClientRequest(
                "gateway", requestId, mark, "default", operation, TIME_LEFT, client.ref())));
  }

  /** The next message of this kind to any peer; those of other kinds are passed over. */
  <M extends RaftMessage> M sent(Class<M> kind) {
    return kind.cast(send(kind).message());
  }

  /** Who is registered for a channel next. */
  ActorRef<Transport.Received> registered(String channel) {
    List<Transport.Command> caught =
        transport.fishForMessage(
            PATIENCE,
            command ->
                command instanceof Transport.Register register && register.channel().equals(channel)
                    ? FishingOutcomes.complete()
                    : FishingOutcomes.continueAndIgnore());
    return ((Transport.Register) caught.get(0)).recipient();
  }

  /** The next request for chunks of a snapshot. */
  SnapshotMessage.FetchSnapshot fetched() {
    List<Transport.Command> caught =
        transport.fishForMessage(
            PATIENCE,
            command ->
                command instanceof Transport.Send send
                        && send.message() instanceof SnapshotMessage.FetchSnapshot
                    ? FishingOutcomes.complete()
                    : FishingOutcomes.continueAndIgnore());
    return (SnapshotMessage.FetchSnapshot) ((Transport.Send) caught.get(0)).message();
  }

  Transport.Send send(Class<? extends RaftMessage> kind) {
    List<Transport.Command> caught =
        transport.fishForMessage(
            PATIENCE,
            command ->
                command instanceof Transport.Send send && kind.isInstance(send.message())
                    ? FishingOutcomes.complete()
                    : FishingOutcomes.continueAndIgnore());
    return (Transport.Send) caught.get(0);
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }

  private Clock clock() {
    return new Clock() {
      @Override
      public long nanos() {
        return nanos.get();
      }

      @Override
      public long wallMillis() {
        return nanos.get() / 1_000_000;
      }
    };
  }
}
