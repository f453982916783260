package folkmoot.node.simulation;

import folkmoot.node.engine.Engine;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.engine.pbft.PbftStrategy;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.Exchange;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Exchanges members of a simulated PBFT group, as operators and the scheduler do. It also redirects
 * and undoes exchanges, and lets nodes sleep, die or lose their disks meanwhile.
 */
final class PbftOperator {
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final PbftCluster cluster;
  private final PbftFaults faults;
  private final PbftEpochs epochs;
  private final Machines.World world;
  private final List<String> nodeIds;
  private final Random losses;
  private final SortedSet<String> dead = new TreeSet<>();

  /** Whether the group can bear one more faulty member. */
  private boolean mayLose;

  /**
   * @param nodeIds all nodes that can have a copy
   */
  PbftOperator(
      Machines.World world,
      PbftCluster cluster,
      PbftFaults faults,
      PbftEpochs epochs,
      List<String> nodeIds) {
    this.world = world;
    this.cluster = cluster;
    this.faults = faults;
    this.epochs = epochs;
    this.nodeIds = nodeIds;
    this.losses = world.lots().of("lost notices", 0);
  }

  /**
   * Acts now and then, until all is healed.
   *
   * @param allAreCorrect true if no member lies or has a damaged log
   */
  void begin(boolean allAreCorrect) {
    mayLose = allAreCorrect;
    cluster.onStepDone(this::onStepDone);
    actLater(1);
  }

  private void actLater(int number) {
    Random chance = world.lots().of("operator", number);
    faults.later(
        chance.nextInt(chance.nextBoolean() ? 200 : 2000),
        () -> {
          if (faults.isToHappen("m" + number)) act("m" + number, chance);
          actLater(number + 1);
        });
  }

  private void act(String id, Random chance) {
    Keyspace.Group group = cluster.group();
    int lot = chance.nextInt(24);
    if (lot < 2 && mayLose) loseDisk(id, any(group.nodes(), chance), chance);
    else if (lot < 4 && mayLose) kill(id, any(group.nodes(), chance), chance);
    else if (lot < 6 && mayLose && joining().isPresent()) kill(id, joining().get(), chance);
    else if (lot == 6) sleep(id, any(group.nodes(), chance), chance);
    else if (group.move().isEmpty()) exchange(id, chance);
    else if (lot >= 21) redirect(id, chance);
  }

  /** Exchanges one more member, when no user asks any more. */
  void exchangeWhileIdle() {
    if (cluster.group().move().isEmpty() && faults.isToHappen("m0"))
      exchange("m0", world.lots().of("operator", 0));
  }

  private Optional<String> joining() {
    return Exchange.of(cluster.group()).flatMap(Exchange::joining);
  }

  private static String any(Collection<String> nodes, Random chance) {
    return List.copyOf(nodes).get(chance.nextInt(nodes.size()));
  }

  private void exchange(String id, Random chance) {
    Keyspace.Group group = cluster.group();
    List<String> free =
        nodeIds.stream().filter(node -> !group.isAt(node) && !dead.contains(node)).toList();
    if (free.isEmpty()) return;
    List<String> members = Epoch.of(group).members().nodeIds();
    String leaving =
        members.stream().filter(dead::contains).findFirst().orElse(any(members, chance));
    String joining = any(free, chance);
    faults.tell(
        id,
        group.move().isEmpty() ? "exchange_begun" : "exchange_redirected",
        joining + " is to replace " + leaving);
    SortedSet<Voter> wanted = new TreeSet<>(group.settled());
    wanted.removeIf(copy -> copy.nodeId().equals(leaving));
    wanted.add(cluster.machine(joining).voter.since(group.revision() + 1));
    write(group.movingTo(wanted));
    if (epochs.lies(joining))
      world.time().laterForNobody(PATIENCE.toNanos(), () -> giveUp(joining, group.revision() + 1));
  }

  /** A faulty node may never say that it has caught up. The exchange then goes on without it. */
  private void giveUp(String joining, long revision) {
    if (cluster.group().revision() == revision)
      write(cluster.group().withLost(new TreeSet<>(List.of(joining))));
  }

  private void redirect(String id, Random chance) {
    Keyspace.Group group = cluster.group();
    if (joining().isEmpty() || !PbftStrategy.PBFT.canRedirect(group)) return;
    if (chance.nextBoolean()) {
      exchange(id, chance);
      return;
    }
    faults.tell(id, "exchange_undone", "the exchange is taken back");
    write(group.movingTo(group.settled()));
  }

  private void sleep(String id, String node, Random chance) {
    int millis = 4000 + chance.nextInt(6000);
    faults.tell(id, "long_sleep", node + " is down for " + millis + " ms");
    cluster.machines().crash(cluster.machine(node), millis);
  }

  private void kill(String id, String node, Random chance) {
    mayLose = false;
    boolean isJoining = joining().equals(Optional.of(node));
    faults.tell(id, isJoining ? "joining_node_dies" : "member_dies", node + " dies and is removed");
    dead.add(node);
    cluster.machines().crash(cluster.machine(node));
    cluster.machine(node).staysDown();
    if (isJoining && chance.nextBoolean()) redirect(id, chance);
    if (cluster.group().move().isPresent()) write(cluster.group().withLost(dead));
  }

  private void loseDisk(String id, String node, Random chance) {
    if (!cluster.machine(node).isAlive()) return;
    mayLose = false;
    faults.tell(id, "lost_disk", node + " gets an empty disk and another key");
    epochs.lostDisk(node);
    cluster.replaceDisk(cluster.machine(node), 20 + chance.nextInt(2000));
  }

  private void onStepDone(Engine.StepDone done) {
    Keyspace.Group group = cluster.group();
    if (done.revision() != group.revision() || !faults.isOver() && losses.nextInt(3) == 0) return;
    if (!done.isLast()) {
      epochs.decided(Epoch.of(group), Exchange.of(group).orElseThrow());
    } else if (joining().isPresent()) {
      epochs.ended(Epoch.of(group), Epoch.of(group.moved()));
      faults.count("exchange_done");
    }
    write(done.isLast() ? group.moved() : group.nextStep());
    faults.onStep(group.revision());
  }

  private void write(Keyspace.Group next) {
    epochs.of(Epoch.of(next));
    cluster.revise(next);
  }
}
