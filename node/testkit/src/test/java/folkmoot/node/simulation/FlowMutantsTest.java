package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.quorum.QuorumObserver;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.NarrowLink;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SmallLinks;
import folkmoot.node.transport.FlowRule;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.PatienceRule;
import folkmoot.protocol.quorum.QuorumRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each trap of flow control has a scenario that ends well, and does not with a broken rule. */
@Tag("slow")
class FlowMutantsTest {
  private static final long MEGABIT = 1_000_000;

  /** So many messages fill a window many times. */
  private static final int MANY = 50;

  static Stream<Arguments> traps() {
    return Stream.of(
        trap(
            "a position is sent only once",
            FlowMutantsTest::opensAfterALoss,
            new SmallLinks() {
              @Override
              public boolean repeatsPosition() {
                return false;
              }
            }),
        trap(
            "confirmations wait behind data",
            FlowMutantsTest::fillsBothDirections,
            new SmallLinks() {
              @Override
              public boolean confirmsAtOnce() {
                return false;
              }
            }),
        trap(
            "the window does not grow",
            FlowMutantsTest::usesHalfOfALongLink,
            new SmallLinks() {
              @Override
              public long windowBytes(double bytesPerNano, long idleRoundTripNanos) {
                return 0;
              }
            }),
        trap(
            "channels take no turns",
            FlowMutantsTest::letsTheCatalogPass,
            new SmallLinks() {
              @Override
              public long turn(long turnBefore, int bytes) {
                return 0;
              }
            }));
  }

  private static Arguments trap(String name, Predicate<TwoTransports> scenario, FlowRule mutant) {
    return Arguments.of(named(name, mutant), scenario);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("traps")
  void aScenarioFindsIt(FlowRule mutant, Predicate<TwoTransports> scenario) {
    try (TwoTransports sound = new TwoTransports(new SmallLinks());
        TwoTransports broken = new TwoTransports(mutant)) {
      assertThat(scenario.test(sound)).as("by the sound rule").isTrue();
      assertThat(scenario.test(broken)).as("with the mutant").isFalse();
    }
  }

  private static boolean opensAfterALoss(TwoTransports link) {
    link.connect(MEGABIT);
    link.network().cut(link.near.address(), link.far.address());
    link.near.send(TwoTransports.BULK, MANY);
    link.run(Duration.ofMillis(100));
    link.network().healAll();
    link.near.send(TwoTransports.CATALOG, 1);
    link.run(Duration.ofSeconds(2));
    return link.far.received().contains(TwoTransports.CATALOG);
  }

  private static boolean fillsBothDirections(TwoTransports link) {
    link.connect(MEGABIT);
    link.near.send(TwoTransports.BULK, MANY);
    link.far.send(TwoTransports.BULK, MANY);
    link.run(Duration.ofSeconds(2));
    return link.near.received().size() == MANY && link.far.received().size() == MANY;
  }

  private static boolean usesHalfOfALongLink(TwoTransports link) {
    int inTwoSeconds = (int) (2 * 10 * MEGABIT / Byte.SIZE / TwoTransports.MESSAGE_BYTES);
    link.connect(10 * MEGABIT);
    link.near.send(TwoTransports.BULK, inTwoSeconds);
    link.run(Duration.ofSeconds(4));
    return link.far.received().size() == inTwoSeconds;
  }

  private static boolean letsTheCatalogPass(TwoTransports link) {
    link.connect(MEGABIT);
    link.near.send(TwoTransports.BULK, MANY);
    link.near.send(TwoTransports.CATALOG, 1);
    link.run(Duration.ofSeconds(2));
    return link.far.received().stream().limit(5).anyMatch(TwoTransports.CATALOG::equals);
  }

  @Test
  void aScenarioFindsACatchUpThatThrowsALateAnswerAway() {
    PatienceRule impatient = (repeats, hasReported) -> false;

    assertThat(catchesUpByALateAnswer(QuorumRules.standard())).isTrue();
    assertThat(catchesUpByALateAnswer(QuorumRules.standard().with(impatient))).isFalse();
  }

  /** All that is sent to the lagging member takes longer than it waits before it asks again. */
  private static boolean catchesUpByALateAnswer(QuorumRules rules) {
    Machines.World world = Machines.World.of(1, Optional.empty());
    world.network().smallLinks(Optional.of(new SmallLinks()));
    QuorumCluster.Parts parts =
        new QuorumCluster.Parts(
            ConflictPolicy.LWW,
            rules,
            1,
            1 << 20,
            new QuorumJudge(world.findings(), QuorumObserver.NONE),
            false);
    Machines.Settings machines = new Machines.Settings(3, 0, 0, SimulatedConnections.Kind.PROMPT);
    try (QuorumCluster cluster = new QuorumCluster(world, machines, 3, parts)) {
      cluster.startAll();
      run(world, 5);
      List<SimulatedMachine> members = cluster.members();
      SimulatedMachine lagging = members.get(2);
      world.network().cutOff(lagging.address());
      put(cluster.running(members.get(0)));
      run(world, 5);
      for (SimulatedMachine other : members.subList(0, 2))
        world
            .network()
            .narrow(
                other.address(), lagging.address(), new NarrowLink(MEGABIT, Duration.ofSeconds(8)));
      world.network().healAll();
      run(world, 60);
      assertThat(cluster.content(members.get(0))).containsKey("key");
      return cluster.content(lagging).containsKey("key");
    }
  }

  private static void put(SimulatedNode node) {
    Operation put =
        new Operation.EngineCall(
            "put", "key", new TreeMap<>(Map.of("w", "quorum")), "1".getBytes(UTF_8), true);
    node.actors.client.submit(
        QuorumCluster.GROUP, put, RequestOptions.of(Duration.ofSeconds(1)), answer -> {});
  }

  private static void run(Machines.World world, int seconds) {
    long end = world.time().nowNanos() + Duration.ofSeconds(seconds).toNanos();
    world.time().runUntil(end, world.findings()::none);
    assertThat(world.findings().violations()).isEmpty();
  }
}
