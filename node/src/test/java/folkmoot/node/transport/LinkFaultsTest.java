package folkmoot.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.node.time.SettledTime;
import folkmoot.protocol.faults.Impairment;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a fault does to what goes to one peer and comes from it, on a clock that stands still. */
class LinkFaultsTest {
  private static final ActorTestKit KIT = ActorTestKit.create(SettledTime.config());
  private static final ManualTime TIME = ManualTime.get(KIT.system());
  private static final WireCodec CODEC = new WireCodec();
  private static final String PEER = "127.0.0.1:2";

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private final TestProbe<Frame> network = KIT.createTestProbe();
  private final TestProbe<Transport.Received> heard = KIT.createTestProbe();
  private final TestProbe<Transport.ErrorCount> counts = KIT.createTestProbe();
  private final PrometheusMeters meters = new PrometheusMeters();
  private final ActorRef<Transport.Command> transport =
      KIT.spawn(
          Transport.create(
              TransportSettings.of(WireSamples.N1, "127.0.0.1:1", 1),
              (to, frame) -> network.ref().tell(frame),
              CODEC,
              meters,
              new Transport.Resources(
                  new SendBudget(CountedHeap.smallest().account(Share.LINKS).limitTo(16 << 20)),
                  System::nanoTime,
                  Optional.empty())));

  private boolean deaf;

  @BeforeEach
  void listen() {
    transport.tell(new Transport.Register(Hello.CHANNEL, heard.getRef()));
  }

  private void impair(Impairment impairment) {
    SortedMap<String, Impairment> impaired = new TreeMap<>();
    impaired.put(PEER, impairment);
    transport.tell(new Transport.Impair(impaired, 42));
    deaf = impairment.cutIn();
    settle();
  }

  private void heal() {
    transport.tell(new Transport.Impair(new TreeMap<>(), 43));
    deaf = false;
    settle();
  }

  /**
   * The link has taken in all that was said before: it lets in what the peer says after that.
   * Twice, since it sends what it has packed by a message to itself.
   */
  private void settle() {
    for (int trip = 0; trip < 2 && !deaf; trip++) {
      transport.tell(hello(PEER));
      heard.receiveMessage();
    }
  }

  private void say(int... terms) {
    for (int term : terms) {
      transport.tell(new Transport.SendTo(PEER, WireSamples.timeoutNow(term)));
      // The next one is to leave in a frame of its own: a link that is not there has none to share.
      settle();
    }
  }

  /** Terms of all that has left so far. */
  private List<Long> left(int count) {
    List<Long> terms = new ArrayList<>();
    while (terms.size() < count) {
      Payload.read(network.receiveMessage().payload())
          .forEach(item -> {
            byte[] bytes = ((Payload.Whole) item).message();
            terms.add(((RaftMessage.TimeoutNow) CODEC.decode(bytes)).term());
          });
    }
    network.expectNoMessage(Duration.ZERO);
    return terms;
  }

  @Test
  void over_a_cut_nothing_leaves_and_nothing_counts_as_an_error() {
    say(1);
    assertThat(left(1)).containsExactly(1L);
    impair(new Impairment(true, false, 0, 0, 0, 0));
    say(2, 3);
    heal();
    say(4);
    assertThat(left(1)).containsExactly(4L);
    transport.tell(new Transport.CountErrors(counts.getRef()));
    assertThat(counts.receiveMessage().networkErrors()).isZero();
  }

  @Test
  void what_arrives_over_a_cut_is_not_looked_at() {
    impair(new Impairment(false, true, 0, 0, 0, 0));
    transport.tell(hello(PEER));
    transport.tell(hello("127.0.0.1:3"));
    assertThat(heard.receiveMessage().fromAddress()).isEqualTo("127.0.0.1:3");
    heal();
    transport.tell(hello(PEER));
    assertThat(heard.receiveMessage().fromAddress()).isEqualTo(PEER);
    heard.expectNoMessage(Duration.ZERO);
  }

  private static Frame hello(String from) {
    byte[] message = CODEC.encode(WireSamples.hello(false));
    return new Frame(new Voter("x", "y"), from, 1, "", Payloads.whole(message));
  }

  @Test
  void a_link_that_is_made_later_is_impaired_from_its_beginning() {
    impair(new Impairment(true, true, 0, 0, 0, 0));
    say(1);
    heal();
    say(2);
    assertThat(left(1)).containsExactly(2L);
  }

  @Test
  void a_delay_holds_each_for_its_time_and_jitter_lets_none_overtake() {
    impair(new Impairment(false, false, 0, 0, 100, 400));
    for (int term = 1; term <= 20; term++) say(term);
    network.expectNoMessage(Duration.ZERO);
    TIME.timePasses(Duration.ofMillis(90));
    network.expectNoMessage(Duration.ZERO);
    TIME.timePasses(Duration.ofMillis(500));
    List<Long> all = new ArrayList<>();
    for (long term = 1; term <= 20; term++) all.add(term);
    assertThat(left(20)).isEqualTo(all);
  }

  @Test
  void what_is_held_leaves_at_once_when_the_delay_ends() {
    impair(new Impairment(false, false, 0, 0, 5000, 0));
    say(1, 2);
    network.expectNoMessage(Duration.ZERO);
    heal();
    say(3);
    assertThat(left(3)).containsExactly(1L, 2L, 3L);
    TIME.timePasses(Duration.ofSeconds(6));
    network.expectNoMessage(Duration.ZERO);
  }

  @Test
  void what_is_held_when_a_cut_begins_does_not_leave() {
    impair(new Impairment(false, false, 0, 0, 1000, 0));
    say(1);
    impair(new Impairment(true, false, 0, 0, 1000, 0));
    TIME.timePasses(Duration.ofSeconds(2));
    heal();
    say(2);
    assertThat(left(1)).containsExactly(2L);
  }

  @Test
  void aThrottleSendsOneFrameAfterTheOtherAndAddsTheDelay() {
    List<Duration> waits = new ArrayList<>();
    ConnectionFaults faults =
        new ConnectionFaults(
            (due, wait) -> waits.add(wait),
            frame -> {},
            new TransportMeters(Meters.NONE, PEER),
            () -> 0);
    faults.become(new Impairment(false, false, 0, 0, 40, 0, 1_000_000), 1);
    for (int frame = 0; frame < 3; frame++)
      faults.send(new Frame(WireSamples.N1, PEER, 1, "", new byte[12_500]));
    assertThat(waits).extracting(Duration::toMillis).containsExactly(140L, 240L, 340L);
  }

  @Test
  void frames_are_lost_and_repeated_by_chance_and_by_one_seed_always_alike() {
    assertThat(chanceful()).isEqualTo(chanceful());
  }

  /** About three of ten are lost, about three of ten that leave do so twice; none overtakes. */
  private static List<Long> chanceful() {
    List<Long> numbers = new ArrayList<>();
    ConnectionFaults faults =
        new ConnectionFaults(
            null,
            frame -> numbers.add(frame.incarnation()),
            new TransportMeters(Meters.NONE, PEER),
            () -> 0);
    faults.become(new Impairment(false, false, 0.3, 0.3, 0, 0), 42);
    for (int number = 1; number <= 1000; number++) {
      faults.send(new Frame(WireSamples.N1, PEER, number, "", new byte[0]));
    }
    long distinct = numbers.stream().distinct().count();
    assertThat(1000 - distinct).isBetween(250L, 350L);
    assertThat(numbers.size() - distinct).isBetween(150L, 270L);
    assertThat(numbers).isSorted();
    return numbers;
  }
}
