package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.node.membership.Bootstrap;
import folkmoot.node.membership.BootstrapSettings;
import folkmoot.node.membership.Identity;
import folkmoot.node.membership.NoHeartbeats;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SimulatedDisk;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SimulatedNetwork;
import folkmoot.node.simulation.machine.SimulatedSystem;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.simulation.machine.VirtualTime;
import folkmoot.node.transport.Frame;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.Transport;
import folkmoot.node.transport.TransportSettings;
import folkmoot.node.transport.WireCodec;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.membership.BootstrapRule;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.KnownPeers;
import folkmoot.protocol.membership.LocalNode;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A founder that has added two nodes starts on an empty disk with its old settings. The real
 * bootstrap and transport of all three run on a lossy network, on virtual time.
 */
class FounderSimulationTest {
  private static final Duration ALLOWED = Duration.ofSeconds(20);
  private static final String FOUNDER = "node-1";
  private static final WireCodec CODEC = new WireCodec();

  public record Plan(BootstrapRule rule) {}

  private static final Plan STRICT = new Plan(BootstrapRule.STRICT);

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        new MutationTarget<>(STRICT, FounderSimulationTest::run)
            .hunt("bootstrap: a wiped founder keeps its own cluster", new NeverYields()));
  }

  private static final class NeverYields implements BootstrapRule {
    @Override
    public Decision decide(LocalNode node, KnownPeers knownPeers) {
      return BootstrapRule.STRICT.decide(node, knownPeers);
    }

    @Override
    public boolean yields(LocalNode node, NodeRoster roster, Hello hello) {
      return false;
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }

  @Test
  void allEndInTheFirstCluster() {
    for (long seed = 1; seed <= 20; seed++)
      assertThat(run(seed, STRICT)).as("seed %d", seed).isEmpty();
  }

  private static List<String> run(long seed, Plan plan) {
    SeededRandom seeded = new SeededRandom(seed);
    VirtualTime time = new VirtualTime(seeded);
    try (SimulatedSystem system = SimulatedSystem.start(time)) {
      return new World(time, new SimulatedNetwork(time, seeded), system, plan, new Random(seed))
          .run();
    }
  }

  private static final class World {
    private final VirtualTime time;
    private final SimulatedNetwork network;
    private final SimulatedSystem system;
    private final Plan plan;
    private final Random random;
    private final ViolationLog log;
    private final SortedMap<String, Life> lives = new TreeMap<>();
    private final SortedMap<String, String> clusters = new TreeMap<>();
    private int starts;

    private record Life(String name, Voter disk, ActorRef<Bootstrap.Command> bootstrap) {}

    World(
        VirtualTime time,
        SimulatedNetwork network,
        SimulatedSystem system,
        Plan plan,
        Random random) {
      this.time = time;
      this.network = network;
      this.system = system;
      this.plan = plan;
      this.random = random;
      this.log = new ViolationLog(time::nowNanos);
    }

    List<String> run() {
      startEmpty(FOUNDER, Set.of());
      startEmpty("node-2", Set.of(address(FOUNDER)));
      startEmpty("node-3", Set.of(address(FOUNDER)));
      pass(Duration.ofSeconds(3));
      SortedMap<Voter, String> members = new TreeMap<>();
      lives.forEach((id, life) -> members.put(life.disk(), address(id)));
      lives
          .values()
          .forEach(
              life -> life.bootstrap().tell(new Bootstrap.Members(new NodeRoster(1, members))));
      pass(Duration.ofMillis(1 + random.nextInt(5000)));
      SortedMap<String, String> before = new TreeMap<>(clusters);

      network.weather(new SimulatedNetwork.Weather(random.nextDouble(0.15), 0.1, 0.1, 50));
      startEmpty(FOUNDER, Set.of());
      pass(ALLOWED);

      log.check(
          before.size() == 3 && clusters.equals(before),
          "one cluster: the nodes were in %s, and are in %s",
          before,
          clusters);
      return log.violations();
    }

    private void pass(Duration span) {
      time.runUntil(time.nowNanos() + span.toNanos(), log::none);
    }

    private static String address(String id) {
      return SimulatedMachine.addressOf(id);
    }

    private void startEmpty(String id, Set<String> join) {
      if (lives.containsKey(id)) time.lifeOf(lives.get(id).name()).end();
      clusters.remove(id);
      Identity identity = emptyDisk(id);
      SortedSet<String> configured = new TreeSet<>(join);
      configured.add(address(id));
      BootstrapSettings settings =
          new BootstrapSettings(
              address(id),
              configured,
              new TreeMap<>(),
              Duration.ofMillis(500),
              Duration.ofSeconds(2),
              "",
              "",
              0,
              DiskAssignments.NONE,
              Optional.empty(),
              Optional.empty(),
              !join.isEmpty(),
              List.of(),
              TreeMap::new,
              TreeMap::new,
              speaks -> speaks,
              RepairOffer.NONE);
      String name = id + "-" + ++starts;
      system.spawn(
          Behaviors.<Bootstrap.Outcome>setup(context -> node(context, name, settings, identity)),
          name);
    }

    private Identity emptyDisk(String id) {
      try {
        return Identity.open(new SimulatedDisk(), id, random);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }

    private Behavior<Bootstrap.Outcome> node(
        ActorContext<Bootstrap.Outcome> context,
        String name,
        BootstrapSettings settings,
        Identity identity) {
      String id = identity.voter().nodeId();
      ActorRef<Transport.Command> transport =
          context.spawnAnonymous(
              Transport.create(
                  TransportSettings.of(identity.voter(), address(id), 1),
                  (to, frame) -> network.send(address(id), to, frame),
                  CODEC,
                  Meters.NONE,
                  new Transport.Resources(
                      new SendBudget(CountedHeap.smallest().account(Share.LINKS).limitTo(16 << 20)),
                      time::nowNanos,
                      Optional.empty())));
      network.listen(address(id), frame -> transport.tell((Frame) frame));
      lives.put(
          id,
          new Life(
              name,
              identity.voter(),
              context.spawnAnonymous(
                  Bootstrap.create(
                      settings,
                      identity,
                      transport,
                      plan.rule(),
                      NoHeartbeats.turns(),
                      Runnable::run,
                      context.getSelf()))));
      return Behaviors.receiveMessage(outcome -> {
        told(id, outcome);
        return Behaviors.same();
      });
    }

    private void told(String id, Bootstrap.Outcome outcome) {
      if (outcome instanceof Bootstrap.Founded founded)
        clusters.put(id, founded.founding().clusterId());
      if (outcome instanceof Bootstrap.Joined joined)
        clusters.put(id, joined.founding().clusterId());
      if (outcome instanceof Bootstrap.BelongsElsewhere other) {
        log.check(id.equals(FOUNDER), "one cluster: %s gives up its data", id);
        time.laterForNobody(0, () -> startEmpty(id, other.addresses()));
      }
    }
  }
}
