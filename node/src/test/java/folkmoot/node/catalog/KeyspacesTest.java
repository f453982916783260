package folkmoot.node.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.RoundTrips;
import folkmoot.gateway.client.FanOutBudget;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.hold.Coordinator;
import folkmoot.node.engine.EngineRouter;
import folkmoot.node.engine.GroupStorage;
import folkmoot.node.memory.MemoryEngine;
import folkmoot.node.store.StateStore.Versioned;
import folkmoot.node.time.Clock;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.DiskUse;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.CatalogWriteRule;
import folkmoot.protocol.catalog.CopyLimit;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeKey;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.placement.DiskRepairRule;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.SplitRules;
import folkmoot.protocol.split.Splits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the node that leads the group {@code system} changes in the catalog. */
class KeyspacesTest {
  private static final Voter SELF = new Voter("node-1", "disk-1");
  private static final SortedSet<Voter> ALONE = new TreeSet<>(List.of(SELF));
  private static final ClientReply.Served SERVED =
      new ClientReply.Served("node-1", Role.LEADER, Optional.of("node-1"));
  private static final Splits.Running SWITCHING = new Splits.Running(2, 3, true);

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<Gateway.Command> gateway = kit.createTestProbe();

  @AfterEach
  void tearDown() {
    kit.shutdownTestKit();
  }

  private ActorRef<Keyspaces.Command> start() {
    return start(kit, gateway.getRef(), ALONE, Clock.system());
  }

  static ActorRef<Keyspaces.Command> start(
      ActorTestKit kit, ActorRef<Gateway.Command> gateway, SortedSet<Voter> founders, Clock clock) {
    List<EngineType> types = new ArrayList<>(new MemoryEngine().types());
    types.add(RaftStrategy.RAFT);
    KeyspaceCache cache = new KeyspaceCache(new EngineTypes(types));
    return kit.spawn(
        Keyspaces.create(
            new Keyspaces.Dependencies(
                SELF,
                founders,
                new StoreClient(
                    SELF.nodeId(),
                    gateway,
                    cache,
                    new FanOutBudget(1, CountedHeap.smallest()),
                    new Coordinator(
                        HoldRules.STANDARD,
                        SplitRules.STANDARD,
                        System::nanoTime,
                        RoundTrips.NONE,
                        1)),
                new EngineRouter(cache, List.of()),
                kit.<GroupStorage.Command>createTestProbe().getRef(),
                hasEnded -> {},
                kit.<Watches.Command>createTestProbe().getRef(),
                cache,
                nodeId -> Format.OLDEST.level(),
                CatalogRule.strict(),
                CatalogWriteRule.STANDARD,
                RemovalRule.STRICT,
                new RepairStatus(DiskRepairRule.STRICT, SELF, RepairOffer.NONE, true),
                PlacementSettings.DEFAULT,
                new CopyLimit(HeapShares.SMALLEST.heapBytes(), 0),
                Duration.ofMinutes(1),
                new Random(1),
                clock,
                catalog -> {})));
  }

  private static Catalog with(Catalog catalog, String name, String strategy) {
    return catalog.with(
        name, new KeyspaceSettings(strategy, 1, 1, new TreeSet<>()), List.of(ALONE));
  }

  @Test
  void theLeaderRecordsTheKeyOfANodeThatComesLater() {
    Catalog catalog = with(with(Catalog.EMPTY, "default", "raft"), "stock", "memory");
    byte[] value = CatalogCodec.encode(catalog.withKey(SELF, "aa"));
    ActorRef<Keyspaces.Command> keyspaces = start();
    keyspaces.tell(new Keyspaces.Announced(new Versioned(value, 7)));
    Voter later = new Voter("node-2", "disk-2");
    keyspaces.tell(
        new Keyspaces.Heard(
            later,
            false,
            Optional.of("bb"),
            List.of(),
            RepairOffer.NONE,
            DiskUse.UNKNOWN,
            DiskAssignments.NONE));
    keyspaces.tell(new Keyspaces.LeaderIs(true));

    answerRead(value);
    assertThat(written().keys())
        .containsEntry("node-1", new NodeKey("disk-1", "aa"))
        .containsEntry("node-2", new NodeKey("disk-2", "bb"));
  }

  @Test
  void theLeaderCreatesTheDefaultKeyspaceAlsoIfAnotherOneCameFirst() {
    byte[] value = CatalogCodec.encode(with(Catalog.EMPTY, "stock", "raft"));
    ActorRef<Keyspaces.Command> keyspaces = start();
    keyspaces.tell(new Keyspaces.Announced(new Versioned(value, 7)));
    keyspaces.tell(new Keyspaces.LeaderIs(true));

    answerRead(value);
    assertThat(written().keyspaces()).containsOnlyKeys("default", "stock");
  }

  /** Right after the start, this node has not heard all others. */
  @Test
  void aRequestAwaitsTheKeysThatItNeeds() {
    ActorRef<Keyspaces.Command> keyspaces = start();
    TestProbe<CatalogReply> client = kit.createTestProbe();
    KeyspaceSettings settings = new KeyspaceSettings("memory", 1, 1, new TreeSet<>());
    keyspaces.tell(
        new Keyspaces.Asked(
            new CatalogRequest.Create("stock", settings, Duration.ofMinutes(1), client.getRef())));
    answerRead(CatalogCodec.encode(with(Catalog.EMPTY, "default", "raft")));
    keyspaces.tell(
        new Keyspaces.Heard(
            SELF,
            false,
            Optional.of("aa"),
            List.of(),
            RepairOffer.NONE,
            DiskUse.UNKNOWN,
            DiskAssignments.NONE));
    assertThat(written().keys()).containsEntry("node-1", new NodeKey("disk-1", "aa"));
  }

  /** A restore records the former splits of a keyspace through any node. */
  @Test
  void aFollowerForwardsTheStepOfASplit() {
    askToSwitch(start());

    answerRead(catalogWithSplit());
    assertThat(written().find("stock").orElseThrow().splits().running()).contains(SWITCHING);
  }

  private static byte[] catalogWithSplit() {
    Catalog catalog = with(Catalog.EMPTY, "stock", "raft");
    Keyspace stock = catalog.find("stock").orElseThrow();
    Splits.Running filling = new Splits.Running(2, 3, false);
    return CatalogCodec.encode(catalog.with(stock.with(stock.splits().with(filling))));
  }

  private void askToSwitch(ActorRef<Keyspaces.Command> keyspaces) {
    TestProbe<CatalogReply> asker = kit.createTestProbe();
    keyspaces.tell(
        new Keyspaces.Asked(
            new CatalogRequest.AdvanceSplit(
                "stock",
                now -> now.with(now.splits().with(SWITCHING)),
                Duration.ofMinutes(1),
                asker.getRef())));
  }

  /** Passes over the timers of reads, so that no other voter is asked. */
  private Gateway.Submit nextSubmit() {
    Gateway.Command next = gateway.receiveMessage();
    return next instanceof Gateway.RunLater ? nextSubmit() : (Gateway.Submit) next;
  }

  private static Answer found(byte[] value) {
    return new Answer.Replied(new ClientReply.Found(1, value, 7, ReadLevel.STRONG, SERVED));
  }

  private void answerRead(byte[] value) {
    nextSubmit().answer().accept(found(value));
  }

  private Catalog written() {
    return catalogOf(nextSubmit().operation());
  }

  private static Catalog catalogOf(Operation write) {
    Operation.Conditional change = (Operation.Conditional) write;
    assertThat(change.condition()).isEqualTo(Precondition.at(7));
    return CatalogCodec.decode(((Operation.Put) change.write()).value());
  }
}
