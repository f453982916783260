package folkmoot.node.simulation;

import folkmoot.node.engine.Engine;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Plays the catalog for one quorum keyspace. Nodes learn its versions late and skip some. A node
 * that starts again knows only the version that it had flushed.
 */
final class QuorumCatalog {
  private static final String KEYSPACE = "stock";
  private static final int NEWS_MILLIS = 700;
  private static final int LATE_NEWS_MILLIS = 6000;
  private static final int FLUSH_MILLIS = 3000;
  private static final int COMMIT_MILLIS = 200;

  /** Passes the catalog on to the process of a machine. */
  interface Listener {
    void learned(SimulatedMachine machine);

    void flushed(SimulatedMachine machine, Keyspace.Group group);
  }

  private final VirtualTime time;
  private final ViolationLog log;
  private final Machines machines;
  private final Listener listener;
  private final Random chance;
  private final List<Catalog> versions = new ArrayList<>();
  private final SortedMap<Voter, Integer> known = new TreeMap<>();
  private final SortedMap<Voter, Integer> flushed = new TreeMap<>();
  private Consumer<Keyspace.Group> onRevision = group -> {};

  /** Creates the keyspace on the first machines. */
  QuorumCatalog(
      Machines.World world,
      Machines machines,
      int copies,
      ConflictPolicy policy,
      Listener listener) {
    this.time = world.time();
    this.log = world.findings();
    this.machines = machines;
    this.listener = listener;
    this.chance = world.lots().of("news of disks", 0);
    SortedMap<String, String> options = new TreeMap<>();
    options.put(QuorumStrategy.READ_LEVEL, "quorum");
    options.put(QuorumStrategy.POLICY, policy.name().toLowerCase(Locale.ROOT));
    KeyspaceSettings settings =
        new KeyspaceSettings("quorum", copies, 1, new TreeSet<>(), Optional.of("quorum"), options);
    SortedSet<Voter> founders = new TreeSet<>(machines.voters().stream().limit(copies).toList());
    versions.add(
        Catalog.EMPTY.with(KEYSPACE, settings, List.of(founders)).sealed("5ea1".repeat(16)));
  }

  static Keyspace keyspaceIn(Catalog catalog) {
    return catalog.find(KEYSPACE).orElseThrow();
  }

  private Catalog latest() {
    return versions.get(versions.size() - 1);
  }

  /** Returns the latest revision of the group. */
  Keyspace.Group group() {
    return keyspaceIn(latest()).groups().get(0);
  }

  /** Returns the disk on which a machine is now. */
  Voter diskOf(SimulatedMachine machine) {
    String nodeId = machine.voter.nodeId();
    return new Voter(nodeId, latest().disks().of(nodeId).orElse(machine.voter.diskId()));
  }

  Catalog knownAt(SimulatedMachine machine) {
    return versions.get(known.getOrDefault(machine.voter, 0));
  }

  void onRevision(Consumer<Keyspace.Group> action) {
    onRevision = onRevision.andThen(action);
  }

  /** Decides that a machine is on an empty disk. */
  void replaceDisk(SimulatedMachine machine) {
    commit(latest().onDisk(new Voter(machine.voter.nodeId(), diskOf(machine).diskId() + "'")));
    known.put(machine.voter, versions.size() - 1);
  }

  /** Moves the group to these nodes. A node that still has a copy keeps it. */
  void moveTo(Collection<String> nodeIds) {
    Keyspace.Group group = group();
    SortedSet<Voter> wanted = new TreeSet<>(group.copies());
    for (SimulatedMachine machine : machines.members())
      if (!group.isAt(machine.voter.nodeId()))
        wanted.add(diskOf(machine).since(group.revision() + 1));
    wanted.removeIf(copy -> !nodeIds.contains(copy.nodeId()));
    revise(group.movingTo(wanted));
  }

  void declareLost(Collection<String> nodeIds) {
    revise(group().withLost(new TreeSet<>(nodeIds)));
  }

  /** Writes the next revision a little later, unless another one comes first. */
  void stepDone(Engine.StepDone done) {
    later(
        COMMIT_MILLIS,
        () -> {
          if (group().revision() != done.revision()) return;
          if (done.isLast()) machines.count("move_ended");
          revise(done.isLast() ? group().moved() : group().nextStep());
        });
  }

  private void revise(Keyspace.Group next) {
    log.note("catalog: revision %s wants %s, %s", next.revision(), next.members(), next.move());
    commit(latest().with(next));
    onRevision.accept(next);
  }

  private void commit(Catalog next) {
    versions.add(next);
    machines.members().forEach(this::learnLater);
  }

  /** The process of a machine has ended, and forgets what it had not flushed. */
  void ended(SimulatedMachine machine) {
    if (!hasMoved()) return;
    known.put(machine.voter, flushed.getOrDefault(machine.voter, 0));
    learnLater(machine);
  }

  private boolean hasMoved() {
    return group().revision() > 0;
  }

  private void learnLater(SimulatedMachine machine) {
    later(
        hasMoved() && chance.nextInt(4) == 0 ? LATE_NEWS_MILLIS : NEWS_MILLIS,
        () -> {
          known.put(machine.voter, versions.size() - 1);
          listener.learned(machine);
          if (hasMoved()) later(FLUSH_MILLIS, () -> flush(machine));
        });
  }

  private void flush(SimulatedMachine machine) {
    flushed.put(machine.voter, known.get(machine.voter));
    listener.flushed(machine, keyspaceIn(knownAt(machine)).groups().get(0));
  }

  private void later(int mostMillis, Runnable action) {
    time.laterForNobody(Duration.ofMillis(chance.nextInt(mostMillis)).toNanos(), action);
  }
}
