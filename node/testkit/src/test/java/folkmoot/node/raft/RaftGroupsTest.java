package folkmoot.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.journal.Journal;
import folkmoot.node.simulation.machine.SimulatedSignatures;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.SnapshotMessage;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which replicas there are, and what becomes of those that are not. */
class RaftGroupsTest {
  private static final Voter SELF = new Voter("node-1", "disk-1");

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<String> replicas = kit.createTestProbe();
  private final TestProbe<Transport.Command> transport = kit.createTestProbe();
  private final TestProbe<Journal.Command> journal = kit.createTestProbe();
  private final TestProbe<ClientRequest> elsewhere = kit.createTestProbe();
  private final TestProbe<String> lost = kit.createTestProbe();
  private final TestProbe<Engine.Notice> closed = kit.createTestProbe();
  private final ActorRef<Engine.Command> groups =
      kit.spawn(RaftGroups.create(context(), dependencies()));

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  private EngineContext context() {
    return new EngineContext(
        SELF,
        1,
        new KeyspaceCache(new EngineTypes(List.of(RaftStrategy.values()))),
        transport.getRef(),
        journal.getRef(),
        kit.<Watches.Command>createTestProbe().getRef(),
        closed.getRef(),
        Clock.system(),
        new Random(1),
        new SimulatedSignatures("node-1"),
        Meters.NONE);
  }

  private RaftGroups.Dependencies dependencies() {
    return new RaftGroups.Dependencies(
        (group, notices) -> replica(group.id()),
        new RaftGroups.Absent() {
          @Override
          public void elsewhere(ClientRequest request) {
            elsewhere.getRef().tell(request);
          }

          @Override
          public void lost(ClientRequest request, String reason) {
            lost.getRef().tell(request.group() + ": " + reason);
          }
        },
        kit.<RaftReplica.Notice>createTestProbe().getRef(),
        Optional.empty(),
        () -> Duration.ofSeconds(1),
        new TreeSet<>());
  }

  /** Tells what it is told; ends when it is told to sweep once more, or dies of its readings. */
  private Behavior<RaftReplica.Command> replica(String group) {
    return Behaviors.receiveMessage(command -> {
      replicas.getRef().tell(group + " " + command.getClass().getSimpleName());
      if (command instanceof RaftReplica.HeartbeatTick) throw new StateLostException(7);
      if (command instanceof RaftReplica.RetryReads) throw new IllegalStateException("broken");
      return command instanceof RaftReplica.Sweep ? Behaviors.stopped() : Behaviors.same();
    });
  }

  private static Engine.SetGroups keep(String... names) {
    SortedMap<String, Keyspace.Group> all = new TreeMap<>();
    for (String name : names) all.put(name, new Keyspace.Group(name, new TreeSet<>(List.of(SELF))));
    return new Engine.SetGroups(all, new TreeMap<>(), DiskAssignments.NONE);
  }

  private void ask(String group) {
    groups.tell(
        new Engine.Execute(
            new ClientRequest(
                "test",
                1,
                group,
                new Operation.Describe(0),
                Duration.ofSeconds(1),
                kit.<ClientReply>createTestProbe().getRef())));
  }

  private void tell(String group, RaftReplica.Command command) {
    String path = groups.path().child("raft-" + group).toStringWithoutAddress();
    kit.system().classicSystem().actorSelection(path).tell(command, null);
  }

  private void started(String... names) {
    groups.tell(keep(names));
    List<String> told = replicas.receiveSeveralMessages(names.length);
    assertThat(told)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(names).map(name -> name + " SetLearners").toList());
  }

  @Test
  void aGroupThatIsKeptIsAskedHereAndAnyOtherIsNot() {
    started("a", "b");
    ask("b");
    replicas.expectMessage("b Client");
    ask("z");
    assertThat(elsewhere.receiveMessage().group()).isEqualTo("z");
    groups.tell(keep("a", "b"));
    ask("a");
    replicas.expectMessage("a Client");
  }

  @Test
  void aGroupThatWaitsForItsTurnSaysSoAndCanBeDropped() {
    String[] first =
        IntStream.range(0, StartQueue.AT_A_TIME).mapToObj(n -> "a" + n).toArray(String[]::new);
    groups.tell(keep(Stream.concat(Stream.of(first), Stream.of("z")).toArray(String[]::new)));
    assertThat(replicas.receiveSeveralMessages(first.length))
        .allMatch(told -> told.startsWith("a"));
    ask("z");
    lost.expectMessage("z: This copy waits for its turn to start");
    groups.tell(keep(first));
    closed.expectMessage(new Engine.GroupClosed("z"));
  }

  /** Until then it may write to its log. */
  @Test
  void aGroupThatIsDroppedIsReportedOnceItIsClosed() {
    started("a", "b");
    groups.tell(keep("a"));
    replicas.expectMessage("b Close");
    closed.expectNoMessage(Duration.ofMillis(50));
    tell("b", new RaftReplica.Sweep());
    closed.expectMessage(new Engine.GroupClosed("b"));
  }

  /** Else a node that makes and drops groups for ever would never be done telling its links. */
  @Test
  void aGroupThatIsDroppedIsSpokenToNoMoreOnceItIsClosed() {
    started("a", "b");
    groups.tell(keep("a"));
    replicas.expectMessage("b Close");
    transport.expectNoMessage(Duration.ofMillis(50));
    tell("b", new RaftReplica.Sweep());
    assertThat(transport.expectMessageClass(Transport.Unregister.class).channels())
        .containsExactly(
            RaftMessage.channelOf("b"),
            SnapshotMessage.channelOfReceiver("b"),
            SnapshotMessage.channelOfSource("b"));
  }

  @Test
  void aStateThatNobodyHasIsDoneWithoutAndAnyOtherFailureIsTheEnd() {
    started("a", "b");
    tell("a", new RaftReplica.HeartbeatTick());
    replicas.expectMessage("a HeartbeatTick");
    String refused =
        lost.awaitAssert(() -> {
          ask("a");
          return lost.expectMessageClass(String.class, Duration.ofMillis(300));
        });
    assertThat(refused)
        .startsWith(
            "a: The copy on this disk is damaged: the state is lost, the log begins after entry 7");
    ask("b");
    replicas.expectMessage("b Client");
    groups.tell(keep("a", "b"));
    ask("a");
    assertThat(lost.receiveMessage()).isEqualTo(refused);
    groups.tell(keep("b"));
    ask("a");
    assertThat(elsewhere.receiveMessage().group()).as("once dropped").isEqualTo("a");
    closed.expectMessage(new Engine.GroupClosed("a"));
    tell("b", new RaftReplica.RetryReads());
    kit.<Object>createTestProbe().expectTerminated(groups);
  }

  @Test
  void withoutItsCatalogANodeDoesNotGoOn() {
    started(Keyspace.SYSTEM);
    tell(Keyspace.SYSTEM, new RaftReplica.HeartbeatTick());
    kit.<Object>createTestProbe().expectTerminated(groups);
  }
}
