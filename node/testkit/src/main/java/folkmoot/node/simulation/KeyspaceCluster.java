package folkmoot.node.simulation;

import folkmoot.node.Engines;
import folkmoot.node.catalog.CatalogCodec;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.engine.Engine;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.Release;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A cluster with one keyspace of one partition.
 *
 * <p>With the real catalog, the nodes run the Raft group {@code system}, and the keyspace is
 * created by a request. Otherwise a script writes the versions of the catalog. Each node learns
 * them late, and forgets in a crash those that it has not flushed. Only a script moves the copies.
 */
abstract class KeyspaceCluster extends SimulatedCluster {
  static final String KEYSPACE = "stock";

  /** The keyspace {@code default} has the number 1. */
  static final String GROUP = KEYSPACE + ".2.0";

  private static final int LATE_MILLIS = 4000;

  private final boolean hasRealCatalog;
  private final Random random;
  private final List<Catalog> versions = new ArrayList<>();
  private final SortedMap<Voter, Integer> known = new TreeMap<>();
  private final SortedMap<Voter, Integer> flushed = new TreeMap<>();
  private Consumer<Engine.StepDone> onStepDone = done -> {};
  private Consumer<Keyspace.Group> onRevision = group -> {};

  /** The first {@code keyspace.replicas()} machines keep the group. */
  KeyspaceCluster(
      Machines.World world,
      Machines.Settings settings,
      KeyspaceSettings keyspace,
      boolean hasRealCatalog) {
    super(world, settings);
    this.hasRealCatalog = hasRealCatalog;
    this.random = world.lots().of("catalog", 0);
    Catalog first =
        new Catalog(
                1,
                Optional.of("5ea1".repeat(16)),
                DiskAssignments.NONE,
                Release.LEVEL,
                new TreeMap<>(),
                new TreeMap<>())
            .with(KEYSPACE, keyspace, List.of(Machines.first(keyspace.replicas())));
    for (SimulatedMachine machine : members()) first = withKey(first, machine);
    versions.add(first);
  }

  private static Catalog withKey(Catalog catalog, SimulatedMachine machine) {
    return catalog.withKey(
        machine.voter, HexFormat.of().formatHex(machine.signatures().publicKey()));
  }

  /** Returns these engines, behind Raft if that keeps the catalog. */
  final List<Engine> withCatalog(Engines factory, Engine engine) {
    return hasRealCatalog ? List.of(factory.raft(), engine) : List.of(engine);
  }

  private Catalog latest() {
    return versions.getLast();
  }

  /** Returns the group as the latest version has it. */
  final Keyspace.Group group() {
    return latest().group(GROUP).orElseThrow();
  }

  /** A node has learned a version of the script. */
  void onLearned(SimulatedNode node, Keyspace.Group group) {}

  final void onStepDone(Consumer<Engine.StepDone> listener) {
    onStepDone = listener;
  }

  final void onRevision(Consumer<Keyspace.Group> listener) {
    onRevision = onRevision.andThen(listener);
  }

  /** Returns when all nodes know the keyspace. */
  @Override
  final void startAll() {
    super.startAll();
    if (!hasRealCatalog) return;
    KeyspaceSettings settings = latest().find(KEYSPACE).orElseThrow().settings();
    for (int second = 0; second < 30 && !isCreated() && world.findings().none(); second++) {
      node(0)
          .filter(node -> node.actors.keyspaces.find(Keyspace.DEFAULT).isPresent())
          .ifPresent(node ->
              node.actors.tellCatalog(
                  new Keyspaces.Asked(
                      new CatalogRequest.Create(
                          KEYSPACE, settings, Duration.ofSeconds(1), system().nobody()))));
      world.time().runUntil(world.time().nowNanos() + 1_000_000_000L, world.findings()::none);
    }
    if (world.findings().none())
      world.findings().check(isCreated(), "liveness: %s is not created", group());
  }

  private boolean isCreated() {
    return members().stream()
        .allMatch(machine ->
            node(machine)
                .flatMap(node -> node.actors.keyspaces.group(GROUP))
                .equals(Optional.of(group())));
  }

  @Override
  final void onStarted(SimulatedNode node) {
    node.startCatalog(machines().voters());
    if (hasRealCatalog) return;
    int durable = flushed.getOrDefault(node.machine.voter, 0);
    learn(node, durable + random.nextInt(known.getOrDefault(node.machine.voter, 0) - durable + 1));
    learnLater(node);
  }

  @Override
  final void onEngineNotice(SimulatedNode node, Engine.Notice notice) {
    if (notice instanceof Engine.StepDone done && !hasRealCatalog) onStepDone.accept(done);
    else super.onEngineNotice(node, notice);
  }

  /** Writes the next revision of the group. */
  final void revise(Keyspace.Group next) {
    world
        .findings()
        .note("catalog: revision %s wants %s, %s", next.revision(), next.members(), next.move());
    write(latest().with(next));
    onRevision.accept(next);
  }

  /** Crashes a machine, starts it later on an empty disk, and makes that disk the replacement. */
  final void replaceDisk(SimulatedMachine machine, int afterMillis) {
    machines().crash(machine);
    machine.wipe();
    write(withKey(latest().onDisk(machine.voter), machine));
    world.after(afterMillis, () -> machines().start(machine));
  }

  private void write(Catalog next) {
    versions.add(next);
    members().forEach(machine -> node(machine).ifPresent(this::learnLater));
  }

  private void learnLater(SimulatedNode node) {
    int version = versions.size() - 1;
    later(
        node,
        () -> {
          if (version > known.get(node.machine.voter)) learn(node, version);
          node.actors.tellCatalog(new Keyspaces.CaughtUp());
        });
  }

  private void learn(SimulatedNode node, int version) {
    world.findings().note("%s learns version %s of the catalog", node.machine, version);
    known.put(node.machine.voter, version);
    Catalog catalog = versions.get(version);
    onLearned(node, catalog.group(GROUP).orElseThrow());
    node.actors.tellCatalog(
        new Keyspaces.Announced(
            new StateStore.Versioned(CatalogCodec.encode(catalog), version + 1)));
    later(
        node,
        () -> {
          flushed.merge(node.machine.voter, version, Math::max);
          node.actors.tellCatalog(new Keyspaces.Flushed(version + 1));
        });
  }

  /** Acts soon, late or very late, unless the node has ended by then. */
  private void later(SimulatedNode node, Runnable action) {
    int lot = machines().isHealed() ? 5 : random.nextInt(6);
    world.after(
        1 + random.nextInt(lot == 0 ? LATE_MILLIS : lot < 3 ? 700 : 50),
        () -> {
          if (node(node.machine).equals(Optional.of(node))) action.run();
        });
  }
}
