package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeRules;
import folkmoot.node.catalog.CatalogCodec;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.store.DiskBudget;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Runs the real catalog and engines on disks whose free space a test sets. Nodes count from 1. */
final class DiskSpaceStories extends SimulatedCluster {
  /** The journals of the simulation keep so much free. */
  static final long RESERVE = 64 << 10;

  static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final long SPARE_AFTER_MILLIS = 4000;

  private final SortedSet<Voter> founders;
  private final HeapShares shares;
  private final int retainedEntries;
  private Catalog catalog = Catalog.EMPTY;
  private List<PlannedMove> pending = List.of();
  private long version;
  private long writes;
  private SimulatedMachine leader;

  DiskSpaceStories(int founders, int spares) {
    this(founders, spares, HeapShares.SMALLEST);
  }

  DiskSpaceStories(int founders, int spares, HeapShares shares) {
    this(founders, spares, shares, 2);
  }

  private DiskSpaceStories(int founders, int spares, HeapShares shares, int retainedEntries) {
    super(
        Machines.World.of(1, Optional.empty()),
        new Machines.Settings(founders + spares, 0, 0, SimulatedConnections.Kind.SILENT));
    this.founders = Machines.first(founders);
    this.shares = shares;
    this.retainedEntries = retainedEntries;
    startAll();
    until("it is founded", () -> catalog.find(Keyspace.DEFAULT).isPresent());
    pass(2000);
  }

  static DiskSpaceStories withCompleteLogs(int founders) {
    return new DiskSpaceStories(founders, 0, HeapShares.SMALLEST, 1000);
  }

  SimulatedMachine machine(int node) {
    return members().get(node - 1);
  }

  static SortedSet<String> ids(int... nodes) {
    return new TreeSet<>(Arrays.stream(nodes).mapToObj(node -> "node-" + node).toList());
  }

  /** Sets the free space of a disk, and waits until all nodes have heard of it. */
  void leave(int node, long freeBytes) {
    machine(node).disk().showAtMost(freeBytes);
    pass(2000);
  }

  DiskBudget disk(int node) {
    return running(machine(node)).actors.disk;
  }

  CatalogReply ask(Function<ActorRef<CatalogReply>, CatalogRequest> request) {
    List<Optional<CatalogReply>> replies = new ArrayList<>();
    askCatalog(leader, request, TIMEOUT.multipliedBy(2), replies::add);
    until("the catalog answers", () -> !replies.isEmpty());
    return replies.get(0).orElseThrow();
  }

  CatalogReply create(String name, String strategy, int... nodes) {
    KeyspaceSettings settings = new KeyspaceSettings(strategy, nodes.length, 1, ids(nodes));
    return ask(to -> new CatalogRequest.Create(name, settings, TIMEOUT, to));
  }

  CatalogReply move(String name, int... nodes) {
    return alter(name, Optional.empty(), ids(nodes));
  }

  CatalogReply alter(String name, Optional<Integer> replicas, SortedSet<String> members) {
    KeyspaceChange change =
        new KeyspaceChange(replicas, Optional.of(members), Optional.empty(), new TreeMap<>());
    return ask(to -> new CatalogRequest.Alter(name, change, TIMEOUT, to));
  }

  CatalogReply split(String name, int partitions) {
    return ask(to -> new CatalogRequest.Split(name, partitions, TIMEOUT, to));
  }

  /** Puts new keys through node 2, if there is one, by one. Those of Raft have idempotency keys. */
  void put(String name, int keys, int valueBytes) {
    byte[] value = ('"' + "x".repeat(valueBytes) + '"').getBytes(UTF_8);
    int node = Math.min(2, members().size());
    String strategy = keyspace(name).settings().strategy();
    for (int written = 0; written < keys; written++) {
      String key = "key-" + ++writes;
      Digest digest = new Digest(writes, writes);
      Operation put =
          strategy.equals("quorum")
              ? new Operation.EngineCall("put", key, new TreeMap<>(), value, true)
              : new Operation.Put(key, value, new WriteConcern.Majority());
      Optional<IdempotencyKey> once =
          Optional.of(new IdempotencyKey(digest, digest)).filter(any -> strategy.equals("raft"));
      assertThat(submit(node, name, put, RequestOptions.of(TIMEOUT).withKey(once)))
          .isInstanceOfAny(ClientReply.Written.class, ClientReply.EngineAnswer.class);
    }
  }

  long keys(int node, String name) {
    return running(machine(node)).store(group(name)).size();
  }

  NodeStatus status(int node) {
    return (NodeStatus)
        submit(node, Keyspace.DEFAULT, new Operation.Describe(0), RequestOptions.of(TIMEOUT));
  }

  private ClientReply submit(int node, String name, Operation operation, RequestOptions options) {
    List<Answer> answers = new ArrayList<>();
    running(machine(node)).actors.client.submit(group(name), operation, options, answers::add);
    until("the request is answered", () -> !answers.isEmpty());
    return answers.get(0).clientReply().orElseThrow(() -> new AssertionError(answers));
  }

  Keyspace keyspace(String name) {
    return catalog.find(name).orElseThrow();
  }

  String group(String name) {
    return keyspace(name).groups().get(0).id();
  }

  List<PlannedMove> moves() {
    return pending;
  }

  /** Crashes a founder that does not lead the catalog. */
  void crashFollower() {
    machines().crash(machine(machine(2) == leader ? 3 : 2));
  }

  String repairs() {
    return running(leader).actors.repair.reports().toString();
  }

  boolean isMember(int node) {
    return catalog
        .topology()
        .map(nodes -> nodes.disksIn(NodeEntry.State.MEMBER))
        .orElse(founders)
        .contains(machine(node).voter);
  }

  void until(String what, BooleanSupplier holds) {
    run(20_000, holds);
    assertThat(holds.getAsBoolean()).as(what).isTrue();
  }

  void pass(int millis) {
    run(millis, () -> false);
  }

  private void run(int millis, BooleanSupplier isDone) {
    long end = world.time().nowNanos() + millis * 1_000_000L;
    world.time().runUntil(end, () -> world.findings().none() && !isDone.getAsBoolean());
    assertThat(world.findings().violations()).isEmpty();
  }

  @Override
  SimulatedEnvironment environment(SimulatedMachine machine) {
    Heap counted = new CountedHeap(shares);
    return new SimulatedEnvironment(machine, world, NodeRules.STANDARD, false) {
      @Override
      public RepairOffer repairOffer() {
        return new RepairOffer(Optional.empty(), Optional.of(SPARE_AFTER_MILLIS));
      }

      @Override
      public Heap heap() {
        return counted;
      }

      /** If the logs are short, a new copy needs a snapshot. */
      @Override
      public Settings settings() {
        Settings usual = super.settings();
        RaftEngine.Settings raft = usual.raft();
        return settings(
            new RaftEngine.Settings(
                raft.timing(),
                raft.limits(),
                raft.memory(),
                new RaftSettings.Snapshots(retainedEntries, 1 << 20, 1 << 20, 4096, 8, 2, TIMEOUT)),
            usual.journal(),
            usual.placement());
      }

      @Override
      public long pbftKeptBytes() {
        return 0;
      }
    };
  }

  @Override
  void onStarted(SimulatedNode node) {
    node.startCatalog(founders);
  }

  @Override
  void onRaftNotice(SimulatedNode node, RaftReplica.Notice notice) {
    if (notice instanceof RaftReplica.Leads leads && leads.group().equals(Keyspace.SYSTEM))
      leader = node.machine;
    if (notice instanceof RaftReplica.Announced told && told.value().version() > version) {
      version = told.value().version();
      catalog = CatalogCodec.decode(told.value().value());
      pending = PlacementRule.pending(catalog, node.actors.keyspaces.types());
    }
    super.onRaftNotice(node, notice);
  }
}
