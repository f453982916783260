package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static folkmoot.node.simulation.SplitStoryCluster.keyIn;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.node.simulation.machine.MachineDisk;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.split.SplitStage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Plays what becomes of the keys and the copies of a split keyspace, also after a lost majority.
 */
final class SplitKeyspaceStories {
  private SplitKeyspaceStories() {}

  static void lifetimesAndVersions(SplitStoryCluster cluster) {
    cluster.start(1);
    long outdated = cluster.put(0, "key", "1", MAJORITY).reply().writtenAt();
    long present = cluster.put(0, "key", "2", MAJORITY).reply().writtenAt();
    long end = cluster.millis() + 4000;
    for (int child = 0; child < 4; child++)
      reply(
          cluster.execute(
              0,
              new Operation.PutFor(keyIn(child, 4, "brief-"), new byte[] {'1'}, 4000, MAJORITY),
              OPTIONS),
          ClientReply.Written.class);
    cluster.split(2);
    cluster.split(4);
    reply(putIf(cluster, outdated), ClientReply.Undone.class);
    assertThat(reply(putIf(cluster, present), ClientReply.Written.class).version())
        .isGreaterThan(present);
    cluster.pass(Math.toIntExact(end - 100 - cluster.millis()));
    assertThat(cluster.content()).hasSize(5);
    cluster.pass(1200);
    assertThat(cluster.content()).containsOnlyKeys("key");
  }

  private static Answer putIf(SplitStoryCluster cluster, long version) {
    return cluster.execute(
        0,
        new Operation.Conditional(
            Precondition.at(version), new Operation.Put("key", new byte[] {'3'}, MAJORITY)),
        OPTIONS);
  }

  /** The children begin on three of five nodes. They can be split again when they have moved. */
  static void spreadingChildren(SplitStoryCluster cluster) {
    Map<String, String> content = startWithKeys(cluster);
    for (int partitions : List.of(5, 10)) {
      cluster.split(partitions);
      cluster.poll(
          "the moves end",
          () ->
              PlacementRule.pending(cluster.catalog(), cluster.client(0).keyspaces().types())
                  .isEmpty());
      for (SimulatedMachine machine : cluster.members())
        assertThat(
                cluster.keyspace().groups().stream()
                    .filter(group -> group.isAt(machine.voter.nodeId()))
                    .map(Keyspace.Group::id))
            .as("the copies at %s", machine)
            .isNotEmpty();
      assertThat(cluster.content()).isEqualTo(content);
    }
  }

  /** The fourth disk has a child, as if a removed copy of the parent had crashed in its fill. */
  static void childOfAFormerCopy(SplitStoryCluster cluster) {
    cluster.found();
    cluster.create(1, KeyspaceContent.KEYS, Set.of("node-1", "node-2", "node-3"));
    cluster.beginSplit(2);
    cluster.awaitStage(0, SplitStage.FILLING);
    String child = cluster.state(0, cluster.group(0)).split().command().childGroups().get(0);
    MachineDisk disk = cluster.members().get(3).disk();
    disk.medium(child);
    cluster.awaitSwap();
    cluster.until("the stray child is deleted", () -> !disk.states().contains(child));
    cluster.awaitAllCopies();
  }

  static void recoveryAt(SplitStoryCluster cluster, SplitStage stage) {
    recoverAfter(cluster, survivor -> cluster.awaitStage(survivor, stage));
  }

  /** The survivor has the swap in its log, and does not know that it is committed. */
  static void recoveryInTheSwap(SplitStoryCluster cluster) {
    recoverAfter(
        cluster,
        survivor -> {
          cluster.deafen(cluster.followerBeside(survivor), Keyspace.SYSTEM);
          cluster.awaitSwap();
          cluster.world.network().cutOff(cluster.members().get(cluster.catalogLeader()).address());
        });
  }

  /** The children have had no leader yet. */
  static void recoveryAfterTheSwap(SplitStoryCluster cluster) {
    recoverAfter(
        cluster,
        survivor -> {
          cluster.awaitSwap();
          cluster.awaitCatalogAt(survivor);
        });
  }

  /** The children have taken a write, while the survivor knows only its sealed parent. */
  static void recoveryWithoutTheChildren(SplitStoryCluster cluster) {
    List<Answer.Replied> lost = new ArrayList<>();
    recoverAfter(
        cluster,
        survivor -> {
          cluster.deafen(survivor, Keyspace.SYSTEM);
          cluster.awaitSwap();
          cluster.awaitCatalogAt(cluster.catalogLeader());
          for (int write = 0; write < 20; write++)
            lost.add(cluster.put(cluster.catalogLeader(), "key", "1", MAJORITY));
        });
    Answer.Replied last = lost.get(lost.size() - 1);
    int survivor = cluster.catalogLeader();
    assertThat(cluster.put(survivor, "key", "2", MAJORITY).reply().writtenAt())
        .as("a version after the recovery")
        .isGreaterThan(last.reply().writtenAt());
    SplitTokenStories.requireLoss(cluster, survivor, last.seen());
  }

  private static void recoverAfter(SplitStoryCluster cluster, IntConsumer beforeTheLoss) {
    Map<String, String> content = startWithKeys(cluster);
    splitAndRecover(cluster, beforeTheLoss);
    assertThat(cluster.content()).isEqualTo(content);
    content.keySet().forEach(key -> cluster.put(cluster.catalogLeader(), key, "2", MAJORITY));
  }

  /** A closed partition of entities refuses most writes, but not the new base of versions. */
  static void recoveryOfEntities(SplitStoryCluster cluster) {
    cluster.start(1, KeyspaceContent.ENTITIES);
    splitAndRecover(cluster, survivor -> cluster.awaitStage(survivor, SplitStage.CLOSED));
    cluster.awaitStage(cluster.catalogLeader(), SplitStage.REOPENED);
    assertThat(cluster.state(cluster.catalogLeader(), cluster.group(0)).versionBase()).isPositive();
  }

  private static void splitAndRecover(SplitStoryCluster cluster, IntConsumer beforeTheLoss) {
    int survivor = cluster.followerBeside(cluster.catalogLeader());
    cluster.beginSplit(2);
    beforeTheLoss.accept(survivor);
    recover(cluster, survivor);
    assertThat(cluster.keyspace().splits().running()).isEmpty();
  }

  /** Loses all other nodes, and requires that each group goes on. */
  static void recover(SplitStoryCluster cluster, int survivor) {
    assertThat(survivorsOfRecovery(cluster, survivor)).allMatch(each -> each.replica().isPresent());
  }

  /** Loses all other nodes, and returns what the recovery says of each group. */
  static List<CatalogReply.Survivor> survivorsOfRecovery(SplitStoryCluster cluster, int survivor) {
    SortedSet<String> lost = new TreeSet<>();
    cluster
        .nodes()
        .filter(node -> node != survivor)
        .mapToObj(cluster.members()::get)
        .forEach(machine -> {
          cluster.machines().crash(machine);
          lost.add(machine.voter.nodeId());
        });
    cluster.pass(3000);
    cluster.heal();
    Supplier<CatalogReply> recover =
        () -> cluster.ask(survivor, to -> new CatalogRequest.Recover(lost, false, TIMEOUT, to));
    CatalogReply reply = recover.get();
    if (reply instanceof CatalogReply.Unknown unknown
        && unknown.reason().endsWith("repeat the request")) reply = recover.get();
    assertThat(reply).isInstanceOf(CatalogReply.Recovered.class);
    return ((CatalogReply.Recovered) reply).groups();
  }

  static Map<String, String> startWithKeys(SplitStoryCluster cluster) {
    cluster.start(1);
    for (int child = 0; child < 10; child++)
      cluster.put(0, keyIn(child, 10, "key-"), "1", MAJORITY);
    return cluster.content();
  }
}
