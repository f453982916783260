package folkmoot.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.time.Clock;
import folkmoot.node.time.SettledTime;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.FaultReply;
import folkmoot.protocol.client.FaultRequest;
import folkmoot.protocol.faults.ByzantineMode;
import folkmoot.protocol.faults.Fault;
import folkmoot.protocol.faults.FaultKind;
import folkmoot.protocol.faults.FaultMessage;
import folkmoot.protocol.faults.FaultOrder;
import folkmoot.protocol.faults.Impairment;
import folkmoot.protocol.metrics.Meters;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Labs of three nodes whose links obey them, on a clock that stands still. */
class FaultLabTest {
  private static final SortedSet<String> ALL = new TreeSet<>(List.of("node-1", "node-2", "node-3"));

  private final ActorTestKit kit = ActorTestKit.create(SettledTime.config());
  private final ManualTime time = ManualTime.get(kit.system());
  private final TestProbe<FaultReply> client = kit.createTestProbe();
  private final TreeMap<String, Place> places = new TreeMap<>();

  /** Nobody is there: neither hears nor answers. */
  private final java.util.Set<String> away = ConcurrentHashMap.newKeySet();

  private final Clock clock =
      new Clock() {
        @Override
        public long nanos() {
          return passed.toNanos();
        }

        @Override
        public long wallMillis() {
          return nanos() / 1_000_000;
        }
      };

  private volatile Duration passed = Duration.ZERO;
  private volatile Duration thirdIsSlowUntil = Duration.ZERO;
  private volatile boolean losesFirstStage;

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  /** A node's links, as far as a lab sees them. */
  private final class Place {
    final String nodeId;
    final String address;
    final ActorRef<FaultInjector.Command> faults;
    volatile SortedMap<String, Impairment> impaired = new TreeMap<>();
    volatile SortedSet<String> deafTo = new TreeSet<>();
    volatile SortedSet<ByzantineMode> byzantine = new TreeSet<>();
    volatile ActorRef<Transport.Received> recipient;
    volatile int told;

    Place(int number) {
      nodeId = "node-" + number;
      address = "h:" + number;
      TreeMap<String, String> peers = new TreeMap<>();
      for (int other = 1; other <= 3; other++) {
        if (other != number) peers.put("h:" + other, "node-" + other);
      }
      ActorRef<Transport.Command> transport =
          kit.spawn(
              Behaviors.receiveMessage(command -> {
                take(command);
                return Behaviors.same();
              }));
      faults =
          kit.spawn(
              FaultInjector.create(
                  new FaultInjectorSettings(nodeId, peers),
                  new FaultInjector.Dependencies(
                      transport,
                      cut -> deafTo = cut,
                      modes -> byzantine = modes,
                      clock,
                      new SplittableRandom(number),
                      Meters.NONE)));
    }

    private void take(Transport.Command command) {
      if (command instanceof Transport.Register register) recipient = register.recipient();
      if (command instanceof Transport.Impair impair) impaired = impair.impaired();
      if (!(command instanceof Transport.SendTo send)) return;
      Place to = places.get(send.toAddress());
      boolean cut =
          impaired.getOrDefault(to.address, Impairment.NONE).cutOut()
              || to.impaired.getOrDefault(address, Impairment.NONE).cutIn();
      if (cut || away.contains(nodeId) || away.contains(to.nodeId)) return;
      if (send.message() instanceof FaultMessage.Apply
          && to.nodeId.equals("node-3")
          && passed.compareTo(thirdIsSlowUntil) < 0) return;
      if (send.message() instanceof FaultMessage.Stage && losesFirstStage && passed.isZero())
        return;
      to.told++;
      to.recipient.tell(new Transport.Received(nodeId, address, send.message()));
    }

    SortedMap<String, Impairment> impaired() {
      return impaired;
    }
  }

  private Place place(int number) {
    return places.get("h:" + number);
  }

  private void start() {
    for (int number = 1; number <= 3; number++) places.put("h:" + number, new Place(number));
    client.awaitAssert(() -> {
      places.values().forEach(place -> assertThat(place.recipient).isNotNull());
      return null;
    });
  }

  private static FaultOrder partition(boolean oneWay, String... groups) {
    return new FaultOrder(
        FaultKind.PARTITION,
        java.util.Arrays.stream(groups).map(group -> List.of(group.split(","))).toList(),
        oneWay,
        OptionalLong.of(5000),
        OptionalDouble.empty(),
        OptionalLong.empty(),
        OptionalLong.empty(),
        Optional.empty(),
        OptionalLong.empty());
  }

  private void ask(int number, FaultOrder order) {
    place(number)
        .faults
        .tell(new FaultInjector.Execute(new FaultRequest.Inject(order, client.getRef())));
  }

  private FaultReply heal(int number, Optional<String> id) {
    place(number)
        .faults
        .tell(new FaultInjector.Execute(new FaultRequest.Heal(id, client.getRef())));
    return answer();
  }

  /** Lets time pass in small steps until somebody answers. */
  private FaultReply answer() {
    for (int step = 0; step < 80; step++) {
      settle();
      if (hasAnswer()) return answered;
      pass(Duration.ofMillis(50));
    }
    throw new AssertionError("no answer");
  }

  private FaultReply answered;

  private boolean hasAnswer() {
    try {
      answered = client.receiveMessage(Duration.ofMillis(1));
      return true;
    } catch (AssertionError none) {
      return false;
    }
  }

  private void pass(Duration step) {
    passed = passed.plus(step);
    time.timePasses(step);
  }

  /** Every lab has worked off what was said to it so far, and what it said is delivered. */
  private void settle() {
    TestProbe<FaultReply> shown = kit.createTestProbe();
    for (int again = 0; again < 2; again++) {
      for (Place place : places.values()) {
        place.faults.tell(
            new FaultInjector.Execute(new FaultRequest.Show(Optional.empty(), shown.getRef())));
        shown.receiveMessage();
      }
    }
  }

  private List<FaultReply.Active> active(int number) {
    TestProbe<FaultReply> shown = kit.createTestProbe();
    place(number)
        .faults
        .tell(new FaultInjector.Execute(new FaultRequest.Show(Optional.empty(), shown.getRef())));
    return ((FaultReply.Shown) shown.receiveMessage()).faults();
  }

  private FaultReply.Injected injected() {
    return (FaultReply.Injected) answer();
  }

  private void nothingIsWrong() {
    client.awaitAssert(() -> {
      for (Place place : places.values()) {
        assertThat(place.impaired()).as(place.nodeId).isEmpty();
        assertThat(place.deafTo).as(place.nodeId).isEmpty();
      }
      return null;
    });
  }

  @Test
  void everyNodeIsToldBeforeAnyIsCut() {
    start();
    ask(1, partition(false, "n1,n2", "n3"));
    settle();
    nothingIsWrong();
    FaultReply.Injected injected = injected();
    assertThat(injected.appliedOn()).isEqualTo(ALL);
    assertThat(injected.missing()).isEmpty();
    assertThat(place(1).impaired().keySet()).containsExactly("h:3");
    assertThat(place(2).impaired().keySet()).containsExactly("h:3");
    assertThat(place(3).impaired().keySet()).containsExactly("h:1", "h:2");
    assertThat(place(3).deafTo).containsExactly("h:1", "h:2");
    assertThat(active(2).get(0).fault()).isEqualTo(injected.fault());
  }

  @Test
  void aNodeThatConfirmsTheBeginningLateIsNotMissing() {
    start();
    thirdIsSlowUntil = Duration.ofMillis(800);

    ask(1, partition(false, "node-1", "node-2,node-3"));

    assertThat(injected().missing()).isEmpty();
    assertThat(active(3)).hasSize(1);
  }

  @Test
  void aNodeThatIsAwayIsMissingAndCutOffByTheOthers() {
    start();
    away.add("node-3");
    ask(1, partition(false, "n1,n2", "n3"));
    FaultReply.Injected injected = injected();
    assertThat(injected.appliedOn()).containsExactly("node-1", "node-2");
    assertThat(injected.missing()).containsExactly("node-3");
    assertThat(place(2).impaired().get("h:3").cutOut()).isTrue();
    assertThat(place(2).impaired().get("h:3").cutIn()).isTrue();
    assertThat(place(3).impaired()).isEmpty();
  }

  @Test
  void everyNodeEndsItByItsOwnTimerWhileNobodyReachesAnybody() {
    start();
    ask(1, partition(false, "n1", "n2", "n3"));
    injected();
    int told = places.values().stream().mapToInt(place -> place.told).sum();
    pass(Duration.ofMillis(4000));
    settle();
    assertThat(active(3)).hasSize(1);
    assertThat(active(3).get(0).remainingMillis()).isBetween(1L, 1000L);
    pass(Duration.ofMillis(1000));
    settle();
    nothingIsWrong();
    assertThat(active(1)).isEmpty();
    assertThat(places.values().stream().mapToInt(place -> place.told).sum()).isEqualTo(told);
  }

  @Test
  void healingReachesOnesOwnSideOnly() {
    start();
    ask(1, partition(false, "n1,n2", "n3"));
    String id = injected().fault().id();
    FaultReply.Healed healed = (FaultReply.Healed) heal(2, Optional.of(id));
    assertThat(healed.ids()).containsExactly(id);
    assertThat(healed.healedOn()).containsExactly("node-1", "node-2");
    assertThat(healed.missing()).containsExactly("node-3");
    assertThat(place(1).impaired()).isEmpty();
    assertThat(place(3).impaired()).isNotEmpty();
    assertThat(((FaultReply.Healed) heal(3, Optional.empty())).healedOn()).isEqualTo(ALL);
    nothingIsWrong();
  }

  @Test
  void oneWayOnlyWhoMustNotHearIsDeaf() {
    start();
    ask(2, partition(true, "n1", "n2,n3"));
    injected();
    assertThat(place(1).impaired().get("h:2")).isEqualTo(new Impairment(true, false, 0, 0, 0, 0));
    assertThat(place(2).impaired().get("h:1")).isEqualTo(new Impairment(false, true, 0, 0, 0, 0));
    assertThat(place(1).deafTo).isEmpty();
    assertThat(place(2).deafTo).containsExactly("h:1");
  }

  @Test
  void onlyANodeThatIsNamedIsByzantineUntilItsTimeIsOver() {
    start();
    Fault fault =
        new Fault(
            "f",
            FaultKind.BYZANTINE,
            List.of(new TreeSet<>(List.of("node-2"))),
            false,
            5000,
            0,
            0,
            0,
            Optional.of("lie"),
            Optional.empty());
    for (Place place : places.values()) {
      place.recipient.tell(
          new Transport.Received("node-1", "h:1", new FaultMessage.Stage(1, fault)));
      place.recipient.tell(new Transport.Received("node-1", "h:1", new FaultMessage.Apply(2, "f")));
    }
    settle();
    pass(FaultInjector.LEAD);
    settle();
    assertThat(place(2).byzantine).containsExactly(ByzantineMode.LIE);
    assertThat(place(1).byzantine).isEmpty();
    nothingIsWrong();
    assertThat(active(1).get(0).fault()).isEqualTo(fault);
    pass(Duration.ofMillis(5000));
    settle();
    assertThat(place(2).byzantine).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFaultThatIsHealedBeforeItBeginsNeverDoes(boolean healingComesFirst) {
    losesFirstStage = healingComesFirst;
    start();
    ask(1, partition(false, "n1", "n2"));
    settle();
    TestProbe<FaultReply> other = kit.createTestProbe();
    place(1)
        .faults
        .tell(new FaultInjector.Execute(new FaultRequest.Heal(Optional.empty(), other.getRef())));
    other.receiveMessage();
    answer();
    assertThat(active(2)).isEmpty();
    nothingIsWrong();
    pass(Duration.ofSeconds(11));
    settle();
    nothingIsWrong();
    assertThat(active(2)).isEmpty();
  }

  @Test
  void whatIsNotKnownIsNamed() {
    start();
    ask(1, partition(false, "n1", "n9"));
    assertThat(((FaultReply.Refused) answer()).field()).isEqualTo("groups");
    assertThat(heal(1, Optional.of("nothing"))).isEqualTo(new FaultReply.NoFault("nothing"));
    place(1)
        .faults
        .tell(new FaultInjector.Execute(new FaultRequest.Show(Optional.of("no"), client.getRef())));
    assertThat(answer()).isEqualTo(new FaultReply.NoFault("no"));
  }

  @Test
  void beyondTheMostFaultsNoneIsTaken() {
    start();
    FaultOrder loss =
        new FaultOrder(
            FaultKind.LOSS,
            List.of(),
            false,
            OptionalLong.of(600_000),
            OptionalDouble.of(0.01),
            OptionalLong.empty(),
            OptionalLong.empty(),
            Optional.empty(),
            OptionalLong.empty());
    for (int i = 0; i < FaultInjector.MOST_FAULTS; i++) {
      ask(1, loss);
      assertThat(injected().missing()).isEmpty();
    }
    ask(1, loss);
    assertThat(answer()).isEqualTo(new FaultReply.TooMany(FaultInjector.MOST_FAULTS));
    assertThat(((FaultReply.Healed) heal(1, Optional.empty())).ids())
        .hasSize(FaultInjector.MOST_FAULTS);
    nothingIsWrong();
  }

  @Test
  void whatIsSaidTwiceIsDoneOnceAndAnsweredTwice() {
    start();
    ask(1, partition(false, "n1,n2", "n3"));
    String id = injected().fault().id();
    int told = place(1).told;
    for (int again = 0; again < 2; again++) {
      place(2)
          .recipient
          .tell(new Transport.Received("node-1", "h:1", new FaultMessage.Apply(77, id)));
      place(2)
          .recipient
          .tell(new Transport.Received("node-1", "h:1", new FaultMessage.Apply(78, "unknown")));
    }
    client.awaitAssert(() -> {
      assertThat(place(1).told).isEqualTo(told + 2);
      return null;
    });
    assertThat(active(2)).hasSize(1);
  }

  @Test
  void aPeerThatSaysWhoItIsIsCutFromThenOn() {
    TreeMap<String, String> unnamed = new TreeMap<>();
    unnamed.put("h:2", "");
    TestProbe<Transport.Command> transport = kit.createTestProbe();
    ActorRef<FaultInjector.Command> faults =
        kit.spawn(
            FaultInjector.create(
                new FaultInjectorSettings("node-1", unnamed),
                new FaultInjector.Dependencies(
                    transport.getRef(),
                    cut -> {},
                    modes -> {},
                    clock,
                    new SplittableRandom(1),
                    Meters.NONE)));
    ActorRef<Transport.Received> wire =
        transport.expectMessageClass(Transport.Register.class).recipient();
    var fault =
        new Fault(
            "f",
            FaultKind.PARTITION,
            List.of(new TreeSet<>(List.of("node-1")), new TreeSet<>(List.of("node-2"))),
            false,
            5000,
            0,
            0,
            0,
            Optional.empty(),
            Optional.empty());
    wire.tell(new Transport.Received("node-3", "h:3", new FaultMessage.Stage(1, fault)));
    wire.tell(new Transport.Received("node-3", "h:3", new FaultMessage.Apply(2, "f")));
    transport.expectMessageClass(Transport.SendTo.class);
    transport.expectMessageClass(Transport.SendTo.class);
    time.timePasses(FaultInjector.LEAD);
    assertThat(transport.expectMessageClass(Transport.Impair.class).impaired()).isEmpty();
    unnamed.put("h:2", "node-2");
    faults.tell(new FaultInjector.Peers(unnamed));
    assertThat(transport.expectMessageClass(Transport.Impair.class).impaired().keySet())
        .containsExactly("h:2");
  }
}
