package folkmoot.node.membership;

import static folkmoot.node.Poll.PATIENCE;

import folkmoot.node.simulation.machine.SimulatedDisk;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.membership.BootstrapRule;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Several nodes that bootstrap, each with a disk, on a network that may be cut. */
final class BootstrapFixture {

  private final ActorTestKit testKit;
  private final Random random = new Random(7);
  private final Map<String, ActorRef<Transport.Received>> listening = new ConcurrentHashMap<>();
  private final Set<String> cutOff = ConcurrentHashMap.newKeySet();
  private final TreeMap<String, House> houses = new TreeMap<>();

  BootstrapFixture(ActorTestKit testKit) {
    this.testKit = testKit;
  }

  /** A node of this village, at {@code name:1}; its peers are those of the village if not said. */
  House house(String name, String... peers) {
    House house = new House(name, List.of(peers));
    houses.put(name, house);
    return house;
  }

  /** One node: its disk outlives its starts. */
  final class House {
    final String name;
    final List<String> peers;
    final List<Transport.Bind> bound = new CopyOnWriteArrayList<>();
    final List<String> closed = new CopyOnWriteArrayList<>();
    final List<String> joined = new CopyOnWriteArrayList<>();
    SortedMap<String, String> expectedIds = Collections.emptySortedMap();
    SimulatedDisk disk = new SimulatedDisk();
    DiskAssignments disks = DiskAssignments.NONE;
    boolean joins;
    volatile boolean speaks = true;
    UnaryOperator<Speaks> hold = said -> said;
    Executor rosterWrites = Runnable::run;
    String host;
    Voter voter;
    TestProbe<Bootstrap.Outcome> outcomes;
    ActorRef<Bootstrap.Command> bootstrap;

    House(String name, List<String> peers) {
      this.name = name;
      this.host = name;
      this.peers = peers;
    }

    String address() {
      return host + ":1";
    }

    House start() {
      TreeSet<String> configured = new TreeSet<>();
      configured.add(address());
      for (String peer : peers) configured.add(peer + ":1");
      outcomes = testKit.createTestProbe();
      BootstrapSettings settings =
          new BootstrapSettings(
              address(),
              configured,
              expectedIds,
              Duration.ofMillis(500),
              Duration.ofSeconds(2),
              "",
              "",
              0,
              disks,
              Optional.empty(),
              Optional.empty(),
              joins,
              List.of(),
              TreeMap::new,
              TreeMap::new,
              hold,
              RepairOffer.NONE);
      bootstrap =
          testKit.spawn(
              Bootstrap.create(
                  settings,
                  identity(),
                  testKit.spawn(links(this)),
                  BootstrapRule.STRICT,
                  NoHeartbeats.turns(),
                  rosterWrites,
                  outcomes.ref()));
      return this;
    }

    private Identity identity() {
      try {
        Identity identity = Identity.open(disk, name, random);
        voter = identity.voter();
        return identity;
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }

    /** Off the network and stopped, in this order: nothing is said in the last moment. */
    void crash() {
      listening.remove(address());
      testKit.stop(bootstrap);
      disk = disk.crash(random);
    }

    void cutOff() {
      cutOff.add(address());
    }

    void heal() {
      cutOff.remove(address());
    }

    void wipe() {
      disk = new SimulatedDisk();
    }

    <T extends Bootstrap.Outcome> T await(Class<T> kind) {
      return await(kind, any -> true);
    }

    <T extends Bootstrap.Outcome> T await(Class<T> kind, Predicate<T> condition) {
      List<Bootstrap.Outcome> fished =
          outcomes.fishForMessage(
              PATIENCE,
              "a " + kind.getSimpleName() + " at " + name,
              outcome ->
                  kind.isInstance(outcome) && condition.test(kind.cast(outcome))
                      ? FishingOutcomes.complete()
                      : FishingOutcomes.continueAndIgnore());
      return kind.cast(fished.get(fished.size() - 1));
    }

    void awaitReason(String reason) {
      await(Bootstrap.Waiting.class, waiting -> waiting.reason().equals(reason));
    }
  }

  private Behavior<Transport.Command> links(House house) {
    return Behaviors.receive(Transport.Command.class)
        .onMessage(
            Transport.Register.class,
            register -> {
              listening.put(house.address(), register.recipient());
              return Behaviors.same();
            })
        .onMessage(
            Transport.SendTo.class,
            send -> {
              ActorRef<Transport.Received> to = listening.get(send.toAddress());
              boolean up =
                  listening.containsKey(house.address())
                      && !cutOff.contains(house.address())
                      && !cutOff.contains(send.toAddress());
              if (to != null && up && (house.speaks || send.message() instanceof Hello))
                to.tell(new Transport.Received(house.name, house.address(), send.message()));
              return Behaviors.same();
            })
        .onMessage(
            Transport.Bind.class,
            bind -> {
              house.bound.add(bind);
              return Behaviors.same();
            })
        .onMessage(
            Transport.Close.class,
            close -> {
              house.closed.add(close.address());
              return Behaviors.same();
            })
        .onMessage(
            Transport.Join.class,
            join -> {
              house.joined.add(join.clusterId());
              return Behaviors.same();
            })
        .build();
  }
}
