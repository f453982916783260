package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitEntityStories.CLERK;
import static folkmoot.node.simulation.SplitEntityStories.SINK;
import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.NAME;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static folkmoot.node.simulation.SplitStoryCluster.keyIn;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.hold.Cut;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.archive.ArchivePoint;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.simulation.SplitEntityStories.Order;
import folkmoot.node.simulation.SplitEntityStories.Verb;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.saga.SagaStore;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.StreamRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets something with two halves happen between two reads of a round. */
final class ArchiveRoundStories {
  private static final String AT_HOME = keyIn(0, 2, "home-");
  private static final String AWAY = keyIn(1, 2, "away-");

  private ArchiveRoundStories() {}

  private static Transaction increments(String... keys) {
    return new Transaction(
        List.of(),
        Stream.of(keys).<Step>map(key -> new Step.Increment(key, 1)).toList(),
        List.of(),
        0);
  }

  private static void transfer(SplitStoryCluster cluster) {
    cluster.send(0, ServiceClient.write(increments(AT_HOME, AWAY)), OPTIONS, answer -> {});
    cluster.pass(200);
  }

  private static void requireWhole(ArchivedCluster archive, int late, Runnable action)
      throws IOException {
    archive.cluster.start(2);
    assertThat(archive.beforeReadOf(archive.cluster.group(late), action))
        .containsKeys(AT_HOME, AWAY);
  }

  static void transferBeforeReadOf(ArchivedCluster archive, int late) throws IOException {
    requireWhole(archive, late, () -> transfer(archive.cluster));
  }

  /** The cut of a backup ends the hold. */
  static void foreignCut(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    requireWhole(
        archive,
        1,
        () -> {
          archive.hold(submit ->
              submit.operation() instanceof Operation.Holding holding
                  && holding.command() instanceof HoldCommand.EndHold);
          transfer(cluster);
          Cut.Result cut =
              cluster.await(
                  then -> new Cut(cluster.client(0), cluster.keyspace(), TIMEOUT, then).start());
          assertThat(cut).isInstanceOf(Cut.Taken.class);
        });
  }

  /** All copies start again after the transfer. The node of the archiver has none. */
  static void restart(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    cluster.found();
    List<SimulatedMachine> others = new ArrayList<>(cluster.members());
    others.remove(cluster.catalogLeader());
    cluster.create(
        2,
        KeyspaceContent.KEYS,
        others.stream().map(SimulatedMachine::toString).collect(Collectors.toSet()));
    Runnable action =
        () -> {
          transfer(cluster);
          // The end of the hold is repeated until the decision is forgotten.
          cluster.until(
              "the decision is forgotten",
              () -> cluster.running(others.get(0)).store(cluster.group(0)).holds().isEmpty());
          for (SimulatedMachine machine : others) {
            cluster.machines().stop(machine);
            cluster.pass(3000);
          }
        };
    assertThat(archive.beforeReadOf(cluster.group(1), action)).containsKeys(AT_HOME, AWAY);
  }

  /** The message goes from partition 0 to partition 1. */
  static void messageBeforeReadOf(ArchivedCluster archive, int late) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    cluster.install(List.of(new EntityCode<>(CLERK), new EntityCode<>(SINK)));
    cluster.start(2, KeyspaceContent.ENTITIES);
    Map<String, String> point =
        archive.beforeReadOf(
            cluster.group(late),
            () -> {
              SplitEntityStories.ask(
                  cluster, CLERK, SplitEntityStories.idIn(0, CLERK, ""), new Order(Verb.SEND, 1));
              cluster.pass(2000);
            });
    assertThat(point.keySet())
        .as("the sender and the receiver")
        .anyMatch(key -> key.startsWith(EntityKeys.records(CLERK.name())))
        .anyMatch(key -> key.startsWith(EntityKeys.records(SINK.name())));
  }

  static void projection(ArchivedCluster archive) throws IOException {
    archive.cluster.start(1, KeyspaceContent.STREAMS);
    List<byte[]> event = List.of(StreamEvent.proposed("event", Counters.encode(1)));
    Map<String, String> point =
        archive.beforeReadOf(
            archive.groupOf(Keyspace.DEFAULT),
            () -> {
              archive.write(NAME, StreamRule.STANDARD.append("stream", Optional.empty(), event));
              archive.write(Keyspace.DEFAULT, increments("offset"));
            });
    assertThat(point.keySet()).contains("offset", StreamKeys.event("stream", 1));
  }

  /** A keyspace is created during a read. If the round began again, that could happen for ever. */
  static void newKeyspaceDuringARead(ArchivedCluster archive) throws IOException {
    archive.cluster.found();
    archive.restoreNext();
    String slow = archive.groupOf(Keyspace.DEFAULT);
    archive.interruptRead(
        slow,
        () -> {
          archive.cluster.create(1, KeyspaceContent.KEYS, Set.of());
          archive.put("new", "1");
        });
    AtomicInteger reads = new AtomicInteger();
    archive.hold(submit -> submit.group().equals(slow) && reads.incrementAndGet() > 1);
    assertThat(archive.replay(archive.awaitPoint())).containsEntry("new", "1");
  }

  /** A stream has been read when a new keyspace stores the offset of a later event. */
  static void projectionIntoANewKeyspace(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    cluster.start(1, KeyspaceContent.STREAMS);
    cluster.create("later", 1, KeyspaceContent.STREAMS, Set.of());
    List<byte[]> event = List.of(StreamEvent.proposed("event", Counters.encode(1)));
    Map<String, String> point =
        archive.beforeReadOf(
            archive.groupOf("later"),
            () -> {
              archive.write(NAME, StreamRule.STANDARD.append("stream", Optional.empty(), event));
              cluster.create("offsets", 1, KeyspaceContent.KEYS, Set.of());
              archive.write("offsets", increments("offset"));
            });
    assertThat(point.keySet()).contains("offset", StreamKeys.event("stream", 1));
  }

  /** The services have a base of versions, as after a restore. */
  static void sagaBeforeReadOf(ArchivedCluster archive, String late) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    cluster.start(1);
    cluster.ask(cluster.catalogLeader(), to -> new CatalogRequest.CreateServices(TIMEOUT, to));
    reply(
        cluster.submit(
            archive.groupOf(Keyspace.SERVICES), new Operation.Rebase(1L << 40, MAJORITY), OPTIONS),
        ClientReply.Written.class);
    Map<String, String> point =
        archive.beforeReadOf(
            archive.groupOf(late),
            () -> {
              SplitServiceStories.begin(cluster, "order", "order");
              cluster.until("the first step is done", () -> !cluster.openCalls.isEmpty());
            });
    assertThat(point.keySet())
        .contains(
            "order",
            SagaStore.SAGAS + "order",
            SagaStore.STEPS + "order",
            SagaStore.UNFINISHED + "order");
    assertThat(point.get(SagaStore.COUNT)).isEqualTo("1");
  }

  /** The disks hang in each cut, so that it pauses the writes for 450 ms. */
  static void slowCut(ArchivedCluster archive) throws IOException {
    archive.cluster.start(2);
    archive.restoreNext();
    Set<Long> cuts = new HashSet<>();
    archive.hold(submit -> {
      if (submit.operation() instanceof Operation.Holding holding
          && holding.command() instanceof HoldCommand.Freeze freeze
          && cuts.add(freeze.nonce()))
        archive
            .cluster
            .members()
            .forEach(machine -> archive.cluster.machines().hangDisk(machine, 450));
      return false;
    });
    for (int times = 0; times < 30; times++) transfer(archive.cluster);
    assertThat(cuts.size()).as("the cuts in six seconds").isEqualTo(2);
    archive.put("news", "1");
    archive.write(Keyspace.DEFAULT, increments("other"));
    archive.cluster.pass(1000);
    ArchivePoint last =
        archive
            .reader()
            .choose(Optional.empty(), List.of(Keyspace.DEFAULT), any -> {})
            .orElseThrow();
    assertThat(archive.replay(last.name())).as("a point during the rest").containsOnlyKeys("other");
    assertThat(archive.restoreNext()).containsKeys("news", "other");
  }

  /**
   * A round waits 10 s for a silent node. It does not wait again for each partition that the node
   * has led, or that is dropped meanwhile.
   */
  static void crashBeforeCopying(ArchivedCluster archive, boolean drops) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    cluster.found();
    List<SimulatedMachine> others = new ArrayList<>(cluster.members());
    others.remove(cluster.catalogLeader());
    cluster.create(
        12,
        KeyspaceContent.KEYS,
        others.stream().map(SimulatedMachine::toString).collect(Collectors.toSet()));
    archive.restoreNext();
    archive.target.health = SimulatedTarget.Health.HANGING;
    cluster.pass(1000);
    for (int partition = 0; partition < 12; partition++)
      archive.put(keyIn(partition, 12, "key-"), "1");
    SimulatedMachine leader =
        cluster.members().get(cluster.leaderOf(cluster.put(0, "key", "1", MAJORITY)));
    archive.target.health = SimulatedTarget.Health.SOUND;
    archive.interruptRead(
        archive.groupOf(Keyspace.DEFAULT), () -> cluster.machines().crash(leader));
    if (drops) {
      cluster.pass(2000);
      cluster.ask(cluster.catalogLeader(), to -> new CatalogRequest.Drop(NAME, TIMEOUT, to));
    }

    long began = cluster.millis();
    archive.awaitPoint();
    assertThat(cluster.millis() - began).isBetween(5000L, 12_000L);
  }
}
