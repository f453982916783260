package folkmoot.node.simulation;

import folkmoot.node.Engines;
import folkmoot.node.NodeRules;
import folkmoot.node.engine.Engine;
import folkmoot.node.quorum.PartitionContent;
import folkmoot.node.quorum.QuorumObserver;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.SeenWrites;
import folkmoot.protocol.raft.Voter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Nodes with one partition of a quorum keyspace. */
final class QuorumCluster extends KeyspaceCluster {
  private static final int COMMIT_MILLIS = 200;

  /**
   * @param clockMillis wall clocks advance in such steps, so that writes get equal times
   * @param partBytes the most that one message of a catch-up carries
   */
  record Parts(
      ConflictPolicy policy,
      QuorumRules rules,
      int clockMillis,
      int partBytes,
      QuorumObserver observer,
      boolean hasRealCatalog) {}

  private final Parts parts;

  QuorumCluster(Machines.World world, Machines.Settings settings, int copies, Parts parts) {
    super(world, settings, keyspace(copies, parts.policy()), parts.hasRealCatalog());
    this.parts = parts;
    Random random = world.lots().of("steps", 0);
    onStepDone(done -> world.after(random.nextInt(COMMIT_MILLIS), () -> commitStep(done)));
  }

  private static KeyspaceSettings keyspace(int copies, ConflictPolicy policy) {
    SortedMap<String, String> options = new TreeMap<>();
    options.put(QuorumStrategy.READ_LEVEL, "quorum");
    options.put(QuorumStrategy.POLICY, policy.name().toLowerCase(Locale.ROOT));
    return new KeyspaceSettings(
        "quorum", copies, 1, new TreeSet<>(), Optional.of("quorum"), options);
  }

  private void commitStep(Engine.StepDone done) {
    if (group().revision() != done.revision()) return;
    if (done.isLast()) machines().count("move_ended");
    revise(done.isLast() ? group().moved() : group().nextStep());
  }

  /** Begins a move to these nodes, or redirects the present one. */
  void moveTo(Collection<String> nodeIds) {
    Keyspace.Group group = group();
    SortedSet<Voter> wanted = new TreeSet<>(group.copies());
    for (SimulatedMachine machine : members())
      if (!group.isAt(machine.voter.nodeId()))
        wanted.add(machine.voter.since(group.revision() + 1));
    wanted.removeIf(copy -> !nodeIds.contains(copy.nodeId()));
    revise(group.movingTo(wanted));
  }

  void declareLost(Collection<String> nodeIds) {
    revise(group().withLost(new TreeSet<>(nodeIds)));
  }

  List<SimulatedMachine> keepers() {
    return machinesOf(group().copies());
  }

  List<SimulatedMachine> machinesOf(SortedSet<Voter> copies) {
    return copies.stream().map(this::member).distinct().toList();
  }

  SortedMap<String, KeyState> content(SimulatedMachine machine) {
    return PartitionContent.of(group().storageOn(machine.voter), machine.disk().rows());
  }

  SeenWrites seen(SimulatedMachine machine) {
    return PartitionContent.seen(group().storageOn(machine.voter), machine.disk().rows());
  }

  /** Tells whether all copies that count have the data, so that one more disk may be lost. */
  boolean isComplete() {
    SortedSet<Voter> needed = new TreeSet<>(group().settled());
    if (group().move().filter(move -> move.step() == 0).isEmpty()) needed.addAll(group().members());
    return machinesOf(needed).stream().allMatch(this::isComplete);
  }

  boolean isComplete(SimulatedMachine machine) {
    return PartitionContent.isComplete(group().storageOn(machine.voter), machine.disk().rows());
  }

  @Override
  SimulatedEnvironment environment(SimulatedMachine running) {
    // The copies must also bear wrong clocks by themselves.
    ClockRule clocks = parts.hasRealCatalog() ? ClockRule.STANDARD : WrongClocks.NOT_COMPARED;
    return new SimulatedEnvironment(
        running,
        world,
        NodeRules.STANDARD.with(parts.rules()).with(clocks),
        parts.hasRealCatalog()) {
      @Override
      List<Engine> engines(Engines factory) {
        return withCatalog(factory, factory.quorum());
      }

      // The time of the node moves in steps, so that writes get equal times.
      @Override
      public long skippedMillis() {
        return -(running.wallMillis() % parts.clockMillis());
      }

      @Override
      public QuorumObserver quorumObserver() {
        return parts.observer();
      }

      @Override
      public int quorumPartBytes() {
        return parts.partBytes();
      }
    };
  }
}
