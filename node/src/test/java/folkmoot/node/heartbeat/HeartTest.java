package folkmoot.node.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.health.NodeHealth;
import folkmoot.node.time.Clock;
import folkmoot.node.time.NodeClock;
import folkmoot.node.time.SettledTime;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.membership.NodeHeartbeat;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One message to each other node a beat, and what it says. */
class HeartTest {
  private static final Duration BEAT = Duration.ofMillis(50);
  private static final Voter B = new Voter("b", "disk-b");
  private static final Voter C = new Voter("c", "disk-c");

  private final ActorTestKit kit = ActorTestKit.create(SettledTime.config());
  private final ManualTime time = ManualTime.get(kit.system());
  private final TestProbe<Transport.Command> transport = kit.createTestProbe();
  private final HeartbeatTable heartbeatTable = new HeartbeatTable(Clock.system(), 3, () -> false);
  private final ActorRef<HeartbeatSender.Command> heartbeatSender =
      kit.spawn(
          HeartbeatSender.create(
              heartbeatTable,
              new HeartbeatTargets("a", group -> Optional.empty(), () -> false),
              new ClockComparison(
                  "a",
                  new NodeClock(Clock.system(), () -> 0, ClockRule.STANDARD, Meters.NONE),
                  ClockRule.STANDARD,
                  Set::of,
                  new NodeHealth()),
              BEAT,
              transport.ref()));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void it_says_to_each_what_it_has_heard_of_that_one() {
    Transport.Register ear = transport.expectMessageClass(Transport.Register.class);
    assertThat(ear.channel()).isEqualTo(NodeHeartbeat.CHANNEL);
    heartbeatSender.tell(new HeartbeatSender.Others(new TreeSet<>(List.of(B, C))));
    ear.recipient().tell(new Transport.Received("c", "c:7000", new NodeHeartbeat(88, 0)));
    time.timePasses(BEAT);
    long first = (3L << 32) + 1;
    transport.expectMessage(new Transport.Send("b", new NodeHeartbeat(first, 0)));
    transport.expectMessage(new Transport.Send("c", new NodeHeartbeat(first, 88)));

    ear.recipient().tell(new Transport.Received("b", "b:7000", new NodeHeartbeat(5, first)));
    time.timePasses(BEAT);
    transport.expectMessage(new Transport.Send("b", new NodeHeartbeat(first + 1, 5)));
    transport.expectMessage(new Transport.Send("c", new NodeHeartbeat(first + 1, 88)));
    assertThat(heartbeatTable.answeredNanos(B)).isPresent();
    assertThat(heartbeatTable.answeredNanos(C)).isEmpty();
    assertThat(heartbeatTable.heardNanos(C)).isPresent();
  }

  /** Its numbers are lower than those of the node that it was. */
  @Test
  void one_that_comes_back_on_another_disk_is_heard_anew() {
    Transport.Register ear = transport.expectMessageClass(Transport.Register.class);
    heartbeatSender.tell(new HeartbeatSender.Others(new TreeSet<>(List.of(B, C))));
    ear.recipient().tell(new Transport.Received("c", "c:7000", new NodeHeartbeat(9L << 32, 0)));
    heartbeatSender.tell(
        new HeartbeatSender.Others(new TreeSet<>(List.of(B, new Voter("c", "disk-d")))));
    ear.recipient()
        .tell(new Transport.Received("c", "c:7000", new NodeHeartbeat((1L << 32) + 5, 0)));
    time.timePasses(BEAT);
    long first = (3L << 32) + 1;
    transport.expectMessage(new Transport.Send("b", new NodeHeartbeat(first, 0)));
    transport.expectMessage(new Transport.Send("c", new NodeHeartbeat(first, (1L << 32) + 5)));
    assertThat(heartbeatTable.life(new Voter("c", "disk-d"))).isEqualTo(1);
  }

  /** A heartbeat does not name its disk, so it may be taken for one of the next disk. */
  @Test
  void aLateHeartbeatOfALostDiskDoesNotSilenceItsSuccessor() {
    Transport.Register ear = transport.expectMessageClass(Transport.Register.class);
    heartbeatSender.tell(new HeartbeatSender.Others(new TreeSet<>(List.of(C))));
    long first = (1L << 32) + 1;
    ear.recipient().tell(new Transport.Received("c", "c:7000", new NodeHeartbeat(first + 9999, 0)));
    for (long number = first; number <= first + 30; number++)
      ear.recipient().tell(new Transport.Received("c", "c:7000", new NodeHeartbeat(number, 0)));

    time.timePasses(BEAT);
    transport.expectMessage(new Transport.Send("c", new NodeHeartbeat((3L << 32) + 1, first + 30)));
  }

  @Test
  void while_there_is_nobody_it_says_nothing() {
    transport.expectMessageClass(Transport.Register.class);
    time.timePasses(BEAT.multipliedBy(3));
    transport.expectNoMessage();
  }
}
