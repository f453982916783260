package folkmoot.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Nodes in one actor system, joined by a transport that tells frames to whoever is there. */
class LinksTest {
  private static final ActorTestKit KIT = ActorTestKit.create();

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private final Map<String, ActorRef<Transport.Command>> network = new ConcurrentHashMap<>();
  private final TestProbe<Transport.ErrorCount> counts = KIT.createTestProbe();

  private ActorRef<Transport.Command> start(String name, int port, int peers) {
    String address = "127.0.0.1:" + port;
    TransportSettings settings =
        new TransportSettings(new Voter(name, "disk-" + name), address, 1, 1000, 100_000, peers);
    ActorRef<Transport.Command> transport =
        KIT.spawn(
            Transport.create(
                settings,
                this::carry,
                new WireCodec(),
                new PrometheusMeters(),
                new Transport.Resources(
                    new SendBudget(CountedHeap.smallest().account(Share.LINKS).limitTo(16 << 20)),
                    System::nanoTime,
                    Optional.empty())));
    network.put(address, transport);
    return transport;
  }

  private void carry(String toAddress, Frame frame) {
    ActorRef<Transport.Command> receiver = network.get(toAddress);
    if (receiver != null) receiver.tell(frame);
  }

  private TestProbe<Transport.Received> listen(
      ActorRef<Transport.Command> transport, String channel) {
    TestProbe<Transport.Received> probe = KIT.createTestProbe(Transport.Received.class);
    transport.tell(new Transport.Register(channel, probe.getRef()));
    return probe;
  }

  private long errors(ActorRef<Transport.Command> transport) {
    transport.tell(new Transport.CountErrors(counts.getRef()));
    return counts.receiveMessage().networkErrors();
  }

  @Test
  void aPeerThatSaidHelloIsBoundJoinedAndHeard() {
    ActorRef<Transport.Command> one = start("node-1", 1, 9);
    TestProbe<Transport.Received> hellos = listen(one, Hello.CHANNEL);
    one.tell(new Transport.SendTo("127.0.0.1:2", WireSamples.hello(false)));
    one.tell(new Transport.Send("node-2", WireSamples.timeoutNow(1)));
    assertThat(errors(one)).as("node-2 is not bound").isEqualTo(1);

    ActorRef<Transport.Command> two = start("node-2", 2, 9);
    TestProbe<Transport.Received> raft = listen(two, "raft/default");
    two.tell(new Transport.SendTo("127.0.0.1:1", WireSamples.hello(false)));
    Transport.Received hello = hellos.receiveMessage();
    assertThat(hello)
        .isEqualTo(new Transport.Received("node-2", "127.0.0.1:2", WireSamples.hello(false)));

    one.tell(new Transport.Bind(hello.fromNode(), hello.fromAddress()));
    one.tell(new Transport.Join("c0ffee"));
    two.tell(new Transport.Join("c0ffee"));
    one.tell(new Transport.Send("node-2", WireSamples.timeoutNow(7)));
    assertThat(raft.receiveMessage())
        .isEqualTo(new Transport.Received("node-1", "127.0.0.1:1", WireSamples.timeoutNow(7)));
  }

  @Test
  void theLastRegistrationCounts() {
    ActorRef<Transport.Command> one = start("node-1", 11, 9);
    TestProbe<Transport.Received> first = listen(one, Hello.CHANNEL);
    one.tell(new Transport.SendTo("127.0.0.1:11", WireSamples.hello(false)));
    first.receiveMessage();
    TestProbe<Transport.Received> second = listen(one, Hello.CHANNEL);
    one.tell(new Transport.SendTo("127.0.0.1:11", WireSamples.hello(true)));
    second.receiveMessage();
    first.expectNoMessage(Duration.ZERO);
  }

  @Test
  void whoIsRegisteredNoMoreIsToldNothing() {
    ActorRef<Transport.Command> one = start("node-1", 51, 9);
    one.tell(new Transport.Join("c0ffee"));
    TestProbe<Transport.Received> raft = listen(one, "raft/default");
    TestProbe<Transport.Received> hellos = listen(one, Hello.CHANNEL);
    one.tell(new Transport.SendTo("127.0.0.1:51", WireSamples.timeoutNow(1)));
    raft.receiveMessage();
    one.tell(new Transport.Unregister(new TreeSet<>(List.of("raft/default", "raft/other"))));
    one.tell(new Transport.SendTo("127.0.0.1:51", WireSamples.timeoutNow(2)));
    one.tell(new Transport.SendTo("127.0.0.1:51", WireSamples.hello(true)));
    hellos.receiveMessage();
    raft.expectNoMessage(Duration.ZERO);
  }

  @Test
  void aRemovedNodeAndANamesakeMayOnlyGreet() {
    for (Transport.Command refusal :
        List.of(
            new Transport.Admit(
                DiskAssignments.NONE.with(new Voter("node-1", DiskAssignments.REMOVED))),
            new Transport.Bind("node-1", "127.0.0.1:62"))) {
      ActorRef<Transport.Command> one = start("node-1", 61, 9);
      one.tell(new Transport.Join("c0ffee"));
      TestProbe<Transport.Received> raft = listen(one, "raft/default");
      TestProbe<Transport.Received> hellos = listen(one, Hello.CHANNEL);
      one.tell(refusal);
      one.tell(new Transport.SendTo("127.0.0.1:61", WireSamples.timeoutNow(1)));
      one.tell(new Transport.SendTo("127.0.0.1:61", WireSamples.hello(true)));
      hellos.receiveMessage();
      raft.expectNoMessage(Duration.ZERO);
    }
  }

  @Test
  void aClosedLinkMakesRoomAndCanBeOpenedAgainAtOnce() {
    ActorRef<Transport.Command> one = start("node-1", 71, 1);
    for (String address : List.of("127.0.0.1:72", "127.0.0.1:73", "127.0.0.1:73")) {
      one.tell(new Transport.SendTo(address, WireSamples.hello(true)));
      one.tell(new Transport.Close(address));
    }
    assertThat(errors(one)).isZero();
  }

  @Test
  void anAddressBelongsToOneNode() {
    ActorRef<Transport.Command> one = start("node-1", 81, 9);
    one.tell(new Transport.Bind("node-2", "127.0.0.1:82"));
    one.tell(new Transport.Bind("node-3", "127.0.0.1:82"));
    one.tell(new Transport.Send("node-2", WireSamples.timeoutNow(1)));
    assertThat(errors(one)).isEqualTo(1);
  }

  @Test
  void beyondTheMostPeersNobodyIsSpokenWith() {
    ActorRef<Transport.Command> one = start("node-1", 21, 1);
    TestProbe<Transport.Received> hellos = listen(one, Hello.CHANNEL);
    one.tell(new Transport.SendTo("127.0.0.1:21", WireSamples.hello(false)));
    hellos.receiveMessage();
    one.tell(new Transport.SendTo("127.0.0.1:22", WireSamples.hello(false)));
    one.tell(frameFrom("127.0.0.1:23"));
    assertThat(errors(one)).isEqualTo(2);
    one.tell(new Transport.SendTo("127.0.0.1:21", WireSamples.hello(true)));
    hellos.receiveMessage();
  }

  @Test
  void nonsenseFromOutsideIsCountedAndSurvived() {
    ActorRef<Transport.Command> one = start("node-1", 31, 9);
    TestProbe<Transport.Received> hellos = listen(one, Hello.CHANNEL);
    one.tell(new Transport.Unreadable("a frame of version 9"));
    one.tell(frameFrom("no address"));
    one.tell(frameFrom("127.0.0.1:32"));
    one.tell(new Transport.SendTo("", WireSamples.hello(false)));
    counts.awaitAssert(() -> assertThat(errors(one)).isEqualTo(4));
    one.tell(new Transport.SendTo("127.0.0.1:31", WireSamples.hello(true)));
    hellos.receiveMessage();
  }

  @Test
  void aNodeNeverChangesItsCluster() {
    ActorRef<Transport.Command> one = start("node-1", 41, 9);
    TestProbe<Object> watcher = KIT.createTestProbe();
    one.tell(new Transport.Join("c0ffee"));
    one.tell(new Transport.Join("c0ffee"));
    assertThat(errors(one)).isZero();
    one.tell(new Transport.Join("decaf"));
    watcher.expectTerminated(one);
  }

  private static Frame frameFrom(String address) {
    return new Frame(WireSamples.N2, address, 1, "", new byte[] {77});
  }
}
