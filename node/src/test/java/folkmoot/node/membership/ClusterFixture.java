package folkmoot.node.membership;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.node.FreePorts;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.membership.DowningRule;
import folkmoot.protocol.membership.FormationRule;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.Successions;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.StoreCommand.FormCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Actor systems with real remoting, each with a {@link Membership}; and, in one actor, what stands
 * for Raft and for Hello: a log of formations that is applied at whoever is not cut off, and what
 * nodes hear of each other.
 */
final class ClusterFixture {
  static final Duration PRESENCE_TIMEOUT = Duration.ofSeconds(2);
  private static final TreeSet<Voter> VOTERS =
      new TreeSet<>(List.of(voter("a"), voter("b"), voter("c")));

  private sealed interface Event {}

  private record Started(NodeFixture node) implements Event {}

  private record Stopped(NodeFixture node) implements Event {}

  private record CutOff(NodeFixture node, boolean cutOff) implements Event {}

  private record Leads(NodeFixture node) implements Event {}

  private record Asked(NodeFixture node, Membership.Request request) implements Event {}

  private record Entered(NodeFixture node, long epoch) implements Event {}

  private record Listens(NodeFixture node, ActorRef<Transport.Received> recipient)
      implements Event {}

  private record Sent(NodeFixture node, Transport.SendTo message) implements Event {}

  private record SayHello() implements Event {}

  private final ActorTestKit testKit;
  private final ActorRef<Event> registry;
  private final TreeMap<String, Integer> ports = new TreeMap<>();
  private final TreeMap<String, Long> incarnations = new TreeMap<>();
  private final CopyOnWriteArrayList<NodeFixture> running = new CopyOnWriteArrayList<>();

  /** Of nodes that start from now on. */
  Duration downAfter = Duration.ofMinutes(10);

  /** What was committed. */
  final CopyOnWriteArrayList<FormCluster> log = new CopyOnWriteArrayList<>();

  /** Who asked for a new actor system. */
  final TestProbe<String> restartsAskedFor;

  ClusterFixture(ActorTestKit testKit) {
    this.testKit = testKit;
    restartsAskedFor = testKit.createTestProbe();
    registry =
        testKit.spawn(
            Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new Registry(timers).behavior())));
  }

  /** Starts a node, at the port that it had before if there was one. */
  NodeFixture start(String name) {
    long incarnation = incarnations.merge(name, 1L, Long::sum);
    NodeFixture node =
        new NodeFixture(name, incarnation, ports.computeIfAbsent(name, first -> FreePorts.next()));

    running.add(node);
    registry.tell(new Started(node));
    return node;
  }

  /** Starts it at another port. */
  NodeFixture startElsewhere(String name) {
    ports.remove(name);
    return start(name);
  }

  void lead(NodeFixture node) {
    registry.tell(new Leads(node));
  }

  void cutOff(NodeFixture node) {
    registry.tell(new CutOff(node, true));
  }

  void heal(NodeFixture node) {
    registry.tell(new CutOff(node, false));
  }

  /** Every node is Up in the eyes of every node, and nobody else is a member. */
  void awaitOneCluster(NodeFixture... nodes) {
    TreeSet<String> all = new TreeSet<>();
    for (NodeFixture node : nodes) all.add(node.cluster().selfMember().uniqueAddress() + " Up");
    for (NodeFixture node : nodes) {
      restartsAskedFor.awaitAssert(() -> {
        TreeSet<String> seen = new TreeSet<>();
        for (Member member : node.cluster().state().getMembers()) {
          seen.add(member.uniqueAddress() + " " + member.status());
        }
        if (!seen.equals(all)) throw new AssertionError(node.name + " sees " + seen);
        return null;
      });
    }
  }

  void shutdown() {
    for (NodeFixture node : running) node.kill();
  }

  /** One actor system. */
  final class NodeFixture {
    final String name;
    final long incarnation;
    final ActorSystem<Membership.Command> system;

    NodeFixture(String name, long incarnation, int port) {
      this.name = name;
      this.incarnation = incarnation;
      MembershipSettings settings =
          new MembershipSettings(voter(name), incarnation, VOTERS, PRESENCE_TIMEOUT, downAfter);
      ActorRef<Bootstrap.Command> bootstrap = testKit.spawn(bootstrap(this));
      ActorRef<Transport.Command> transport = testKit.spawn(links(this));
      ActorRef<Membership.Request> parent =
          testKit.spawn(Behaviors.receiveMessage(request -> tellAsked(this, request)));
      system =
          ActorSystem.create(
              Behaviors.setup(context ->
                  Membership.create(
                      settings,
                      new Membership.Rules(FormationRule.STRICT, DowningRule.STRICT),
                      PekkoCluster.of(context.getSystem()),
                      bootstrap,
                      transport,
                      parent)),
              "folkmoot",
              config(port));
    }

    Cluster cluster() {
      return Cluster.get(system);
    }

    int port() {
      return cluster().selfMember().address().getPort().orElseThrow();
    }

    boolean isUp() {
      return cluster().selfMember().status().equals(MemberStatus.up());
    }

    /** As SIGKILL does: nobody is told. */
    void kill() {
      running.remove(this);
      registry.tell(new Stopped(this));
      system.terminate();
      ActorTestKit.shutdown(system);
    }

    private Hello hello(long epoch) {
      return new Hello(
          voter(name),
          incarnation,
          "127.0.0.1:" + port(),
          new TreeSet<>(),
          new TreeSet<>(),
          Optional.empty(),
          epoch,
          false,
          "",
          "",
          0,
          Successions.NONE);
    }
  }

  private Behavior<Bootstrap.Command> bootstrap(NodeFixture node) {
    return Behaviors.receive(Bootstrap.Command.class)
        .onMessage(
            Bootstrap.InFormation.class,
            formation -> {
              registry.tell(new Entered(node, formation.epoch()));
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<Transport.Command> links(NodeFixture node) {
    return Behaviors.receive(Transport.Command.class)
        .onMessage(
            Transport.Register.class,
            register -> {
              registry.tell(new Listens(node, register.recipient()));
              return Behaviors.same();
            })
        .onMessage(
            Transport.SendTo.class,
            message -> {
              registry.tell(new Sent(node, message));
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<Membership.Request> tellAsked(NodeFixture node, Membership.Request request) {
    registry.tell(new Asked(node, request));
    return Behaviors.same();
  }

  /** With coordinated shutdown, terminating would be leaving. */
  private static Config config(int port) {
    return ConfigFactory.parseString(
            """
            pekko.remote.artery { transport = tcp, canonical { hostname = "127.0.0.1", port = %d } }
            pekko.coordinated-shutdown.run-by-actor-system-terminate = off
            pekko.coordinated-shutdown.terminate-actor-system = off
            pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
            pekko.remote.artery.advanced.shutdown-flush-timeout = 1 ms
            pekko.cluster.failure-detector.acceptable-heartbeat-pause = 1500 ms
            pekko.cluster.failure-detector.heartbeat-interval = 200 ms
            pekko.cluster.failure-detector.expected-response-after = 200 ms
            pekko.cluster.retry-unsuccessful-join-after = 300 ms
            """
                .formatted(port))
        .withFallback(ConfigFactory.parseResources("folkmoot/node/cluster.conf"))
        .withFallback(ConfigFactory.load());
  }

  /** What stands for Raft and Hello. */
  private final class Registry {
    private final TreeMap<String, NodeFixture> nodes = new TreeMap<>();
    private final TreeMap<String, Long> epochs = new TreeMap<>();
    private final TreeSet<String> cutOff = new TreeSet<>();
    private final Map<NodeFixture, ActorRef<Transport.Received>> listening = new HashMap<>();

    Registry(TimerScheduler<Event> timers) {
      timers.startTimerWithFixedDelay(new SayHello(), Duration.ofMillis(200));
    }

    Behavior<Event> behavior() {
      return Behaviors.receiveMessage(event -> {
        take(event);
        return Behaviors.same();
      });
    }

    private void take(Event event) {
      if (event instanceof Started started) {
        nodes.put(started.node.name, started.node);
        epochs.put(started.node.name, 0L);
        replay(started.node);
      } else if (event instanceof Stopped stopped) {
        nodes.remove(stopped.node.name, stopped.node);
      } else if (event instanceof CutOff cut) {
        if (cut.cutOff) cutOff.add(cut.node.name);
        else if (cutOff.remove(cut.node.name)) replay(cut.node);
      } else if (event instanceof Leads leads) {
        nodes
            .values()
            .forEach(node -> node.system.tell(new Membership.LeaderIs(node == leads.node)));
      } else if (event instanceof Asked asked) {
        answer(asked);
      } else if (event instanceof Entered entered) {
        epochs.put(entered.node.name, entered.epoch);
        sayHello();
      } else if (event instanceof Listens listens) {
        listening.put(listens.node, listens.recipient);
      } else if (event instanceof Sent sent) {
        carry(sent);
      } else {
        sayHello();
      }
    }

    private void answer(Asked asked) {
      if (asked.request instanceof Membership.Propose propose) {
        FormCluster formation = (FormCluster) propose.command();
        log.add(formation);
        nodes.values().forEach(node -> apply(node, formation));
      } else if (asked.request instanceof Membership.RestartSystem restart) {
        restartsAskedFor.ref().tell(asked.node.name + ": " + restart.reason());
      }
    }

    private void carry(Sent sent) {
      String address = sent.message.toAddress();
      for (NodeFixture to : nodes.values()) {
        if (!address.equals("127.0.0.1:" + to.port())) continue;
        if (cutOff.contains(to.name) || cutOff.contains(sent.node.name)) continue;
        listening
            .get(to)
            .tell(new Transport.Received(sent.node.name, address, sent.message.message()));
      }
    }

    private void replay(NodeFixture node) {
      log.forEach(formation -> apply(node, formation));
    }

    private void apply(NodeFixture node, FormCluster formation) {
      if (!cutOff.contains(node.name)) node.system.tell(new Membership.Applied(formation));
    }

    private void sayHello() {
      for (NodeFixture from : nodes.values()) {
        for (NodeFixture to : nodes.values()) {
          if (from == to || cutOff.contains(from.name) || cutOff.contains(to.name)) continue;
          to.system.tell(new Membership.PeerSeen(from.hello(epochs.get(from.name))));
        }
      }
    }
  }

  private static Voter voter(String name) {
    return new Voter(name, "disk of " + name);
  }
}
