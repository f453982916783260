package folkmoot.node.entity;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.tracing.Tracing;
import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.outgoing.ParticipantClient;
import folkmoot.node.health.Incidents;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.wire.EngineMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.junit.jupiter.api.Test;

/**
 * Pins the bytes by which nodes wake each other's schedulers. Nodes of 1.0.0 send and read exactly
 * these. No other test would notice a change, since a poll finds the work of a lost wake-up.
 */
class ReleasedWakeUpsTest {
  private static final String TYPE = "job";

  /** These are the fields of the messages. A text begins with its length. */
  private static final String JOB = "036a6f62";

  private static final String INBOX = "06696e2f6a6f62";
  private static final String TIMERS = "06742f6a6f622f";
  private static final String FREED_CALLS = "0e66726565642f63616c6c2f6a6f62";
  private static final String NO_QUEUE = "00";
  private static final String AT_ONCE = "00";
  private static final String NUMBER_300 = "ac02";
  private static final String TO_THE_HOST = "00";
  private static final String TO_ANY_MEMBER = "01";

  private final TestInbox<Transport.Command> transport = TestInbox.create();
  private final KeyspaceCache keyspaces =
      new KeyspaceCache(new EngineTypes(List.of(RaftStrategy.values())));
  private final Map<DueQueue, ActorRef<?>> schedulers = new TreeMap<>();
  private BehaviorTestKit<EntityPartitions.Command> partitions;
  private ActorRef<Transport.Received> inbox;
  private String group;

  @Test
  void aMemberWakesTheHost() {
    start("b", "a", "b", "c");

    causeWakeUps();

    assertThat(sent())
        .containsExactly(
            "b " + INBOX + AT_ONCE + JOB + TO_THE_HOST,
            "b " + TIMERS + NUMBER_300 + JOB + TO_THE_HOST,
            "b " + FREED_CALLS + NUMBER_300 + JOB + TO_THE_HOST);
  }

  @Test
  void aNodeWithoutAReplicaAsksAMemberToPassTheWakeUpOn() {
    start("b", "b", "c");

    causeWakeUps();

    assertThat(sent())
        .containsExactly(
            "b " + INBOX + AT_ONCE + JOB + TO_ANY_MEMBER,
            "b " + TIMERS + NUMBER_300 + JOB + TO_ANY_MEMBER,
            "b " + FREED_CALLS + NUMBER_300 + JOB + TO_ANY_MEMBER);
  }

  @Test
  void aHostWakesItsOwnSchedulersWithoutTheNetwork() {
    start("a", "a", "b", "c");

    causeWakeUps();

    assertThat(sent()).isEmpty();
    assertSchedulersAreWoken();
  }

  @Test
  void aHostTellsAllOtherNodesWithTheTypeThatItIsAtWork() {
    start("a", "a", "b");

    partitions.run(new EntityPartitions.AtWork(group, TYPE));

    assertThat(sent()).containsExactly("b " + NO_QUEUE + JOB, "c " + NO_QUEUE + JOB);
  }

  @Test
  void aNodeThatIsTakenForTheHostWakesItsSchedulers() {
    start("b", "a", "b", "c");

    receiveWakeUps(TO_THE_HOST);

    assertThat(sent()).isEmpty();
    assertSchedulersAreWoken();
  }

  @Test
  void aMemberPassesAWakeUpOnOnlyOnce() {
    start("b", "a", "b", "c");

    receiveWakeUps(TO_ANY_MEMBER);

    assertThat(sent())
        .containsExactly(
            "b " + INBOX + AT_ONCE + JOB + TO_THE_HOST,
            "b " + TIMERS + NUMBER_300 + JOB + TO_THE_HOST,
            "b " + FREED_CALLS + NUMBER_300 + JOB + TO_THE_HOST);
    assertNoSchedulerIsWoken();
  }

  @Test
  void theSchedulerOfCallsHearsThatTheHostIsAtWork() {
    start("b", "a", "b", "c");

    receive(NO_QUEUE + JOB);

    assertThat(sent()).isEmpty();
    assertThat(receivedBy(DueQueue.CALLS)).containsExactly(EntityScheduler.Signal.HOST_AT_WORK);
    assertNoSchedulerIsWoken();
  }

  @Test
  void unreadableMessagesAndUnknownQueuesAreIgnored() {
    start("b", "a", "b", "c");

    receive("");
    receive(NO_QUEUE);
    receive(NO_QUEUE + JOB + TO_THE_HOST);
    receive(INBOX + AT_ONCE + JOB);
    receive(INBOX + AT_ONCE + JOB + "02");
    receive(JOB + AT_ONCE + JOB + TO_THE_HOST);

    assertThat(sent()).isEmpty();
    assertNoSchedulerIsWoken();
  }

  /** Under a pin, the host depends on the number of the partition, which this group lacks. */
  @Test
  void aWakeUpForAMalformedGroupIsIgnored() {
    start("b", "a", "b", "c");
    var pins = new TreeMap<>(Map.of(TYPE, new VersionPin(1, new TreeSet<>(), 1)));
    Catalog catalog = keyspaces.catalog().orElseThrow();
    keyspaces.become(catalog.with(catalog.find("jobs").orElseThrow().withPins(pins)));
    group = "jobs.1.x";

    receiveWakeUps(TO_ANY_MEMBER);

    assertThat(partitions.isAlive()).isTrue();
    assertThat(sent()).isEmpty();
    assertNoSchedulerIsWoken();
  }

  private void causeWakeUps() {
    Transaction.Step append = new Transaction.Step.Append("in/job", List.of(new byte[1]));
    Transaction transaction = new Transaction(List.of(), List.of(append), List.of(), 0);
    partitions.run(new EntityPartitions.Appended(group, transaction, List.of()));
    partitions.run(new EntityPartitions.Scheduled(group, TYPE, 300));
    partitions.run(new EntityPartitions.NameFreed(group, TYPE, 300));
  }

  private void receiveWakeUps(String receiver) {
    receive(INBOX + AT_ONCE + JOB + receiver);
    receive(TIMERS + NUMBER_300 + JOB + receiver);
    receive(FREED_CALLS + NUMBER_300 + JOB + receiver);
  }

  private void assertSchedulersAreWoken() {
    assertThat(receivedBy(DueQueue.INBOX)).containsExactly(new EntityScheduler.Wake(0));
    assertThat(receivedBy(DueQueue.TIMERS)).containsExactly(new EntityScheduler.Wake(300));
    assertThat(receivedBy(DueQueue.CALLS)).containsExactly(new EntityScheduler.NameFreed(300));
  }

  private void assertNoSchedulerIsWoken() {
    for (DueQueue queue : DueQueue.values()) assertThat(receivedBy(queue)).isEmpty();
  }

  /** Starts node a with one partition. The nodes a, b and c have the code of the type. */
  private void start(String leader, String... members) {
    SortedSet<Voter> voters = new TreeSet<>();
    for (String member : members) voters.add(new Voter(member, "disk"));
    var options = new TreeMap<>(Map.of(KeyspaceContent.OPTION, KeyspaceContent.ENTITIES.label()));
    var settings =
        new KeyspaceSettings("raft", members.length, 1, new TreeSet<>(), Optional.empty(), options);
    keyspaces.become(Catalog.EMPTY.with("jobs", settings, List.of(voters)));
    group = keyspaces.find("jobs").orElseThrow().groups().get(0).id();

    HostTable hosts = newEntities().table();
    hosts.offer(TYPE, 1);
    for (String other : List.of("b", "c"))
      hosts.heard(other, new TreeMap<>(Map.of(TYPE, 1)), new TreeMap<>());
    hosts.leaderIs(group, Optional.of(leader));

    ActorRef<EntityHost.Command> host = TestInbox.<EntityHost.Command>create().getRef();
    partitions.run(new EntityPartitions.Start(new TreeMap<>(Map.of(TYPE, host))));
    Transport.Register register = (Transport.Register) transport.receiveMessage();
    assertThat(register.channel()).isEqualTo("engine/_entities");
    inbox = register.recipient();
    openPartition();
  }

  /** The schedulers are the first children of a partition, in the order of their queues. */
  private void openPartition() {
    partitions.getAllEffects();
    partitions.run(new EntityPartitions.CatalogChanged());
    List<ActorRef<?>> children = new ArrayList<>();
    for (Effect effect : partitions.getAllEffects())
      if (effect instanceof Effect.SpawnedAnonymous<?> spawned) children.add(spawned.ref());
    for (DueQueue queue : DueQueue.values()) schedulers.put(queue, children.remove(0));
    for (DueQueue queue : DueQueue.values())
      assertThat(receivedBy(queue)).containsExactly(EntityScheduler.Signal.HOST_CHANGED);
  }

  private Entities newEntities() {
    return new Entities(
        new Entities.Setup(
            List.of(),
            code -> Workers.INLINE,
            List.of(),
            worker -> null,
            Set.of(),
            1000,
            EntityRules.STANDARD,
            EntityObserver.NONE,
            Tracing.NONE),
        new Entities.Dependencies(
            new StoreClient("a", null, keyspaces, null, null),
            transport.getRef(),
            (request, result) -> {},
            new OnlyPartitions(),
            node -> false,
            1000,
            Duration.ofDays(1),
            Clock.system(),
            new Random(1),
            CountedHeap.smallest(),
            new Incidents(Clock.system()),
            Meters.NONE));
  }

  /** Runs the actor under test on the thread of the test, and no other actor at all. */
  private final class OnlyPartitions implements ParticipantClient.Spawner {
    @Override
    @SuppressWarnings("unchecked") // The name tells the type.
    public <T> ActorRef<T> spawn(Behavior<T> behavior, String name, Props props) {
      if (name.equals("entity-partitions"))
        partitions = BehaviorTestKit.create((Behavior<EntityPartitions.Command>) behavior);
      return TestInbox.<T>create().getRef();
    }
  }

  private void receive(String hex) {
    EngineMessage message = new EngineMessage("_entities", group, HexFormat.of().parseHex(hex));
    inbox.tell(new Transport.Received("c", "address-of-c", message));
    while (partitions.selfInbox().hasMessages()) partitions.runOne();
  }

  /** Returns the receiver and the body of each message that was sent since the last call. */
  private List<String> sent() {
    List<String> sent = new ArrayList<>();
    for (Transport.Command command : transport.getAllReceived()) {
      Transport.Send send = (Transport.Send) command;
      EngineMessage message = (EngineMessage) send.message();
      assertThat(message.engine()).isEqualTo("_entities");
      assertThat(message.group()).isEqualTo(group);
      sent.add(send.toNode() + " " + HexFormat.of().formatHex(message.body()));
    }
    return sent;
  }

  private List<Object> receivedBy(DueQueue queue) {
    return List.copyOf(partitions.childInbox(schedulers.get(queue)).getAllReceived());
  }
}
