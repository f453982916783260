package folkmoot.node.heartbeat;

import folkmoot.node.transport.Transport;
import folkmoot.protocol.membership.NodeHeartbeat;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Sends one heartbeat to other nodes, for all idle Raft groups together, and records the heartbeats
 * of the others in {@link HeartbeatTable}.
 */
public final class HeartbeatSender {
  /** What it is told. */
  public sealed interface Command {}

  /** Those who are to hear it, by node and disk. */
  public record Others(SortedSet<Voter> others) implements Command {
    public Others {
      others = Collections.unmodifiableSortedSet(new TreeSet<>(others));
    }
  }

  /** Pekko rounds each delay up to its tick. On a starved node a timer is later still. */
  private static final Duration SCHEDULER_TICK = Duration.ofMillis(10);

  private static final int BEATS_OF_A_SILENCE = 4;

  private record Beat() implements Command {}

  private record Heard(Transport.Received received) implements Command {}

  private final HeartbeatTable heartbeatTable;
  private final HeartbeatTargets targets;
  private final ClockComparison clocks;
  private final Duration interval;
  private final ActorRef<Transport.Command> transport;
  private SortedSet<Voter> others = new TreeSet<>();

  private HeartbeatSender(
      HeartbeatTable heartbeatTable,
      HeartbeatTargets targets,
      ClockComparison clocks,
      Duration interval,
      ActorRef<Transport.Command> transport) {
    this.targets = targets;
    this.clocks = clocks;
    this.interval = interval;
    this.heartbeatTable = heartbeatTable;
    this.transport = transport;
  }

  /**
   * @param pulses where it writes what it hears; by nobody else
   * @param interval between two beats
   */
  public static Behavior<Command> create(
      HeartbeatTable heartbeatTable,
      HeartbeatTargets targets,
      ClockComparison clocks,
      Duration interval,
      ActorRef<Transport.Command> transport) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            new HeartbeatSender(heartbeatTable, targets, clocks, interval, transport)
                .beating(context, timers)));
  }

  private Behavior<Command> beating(ActorContext<Command> context, TimerScheduler<Command> timers) {
    ActorRef<Transport.Received> ear = context.messageAdapter(Transport.Received.class, Heard::new);
    transport.tell(new Transport.Register(NodeHeartbeat.CHANNEL, ear));
    heartbeatTable.setUsualGap(interval.multipliedBy(BEATS_OF_A_SILENCE));
    timers.startTimerWithFixedDelay(new Beat(), interval);
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Others others -> onOthers(others);
          case Beat _ -> onBeat();
          case Heard heard -> onHeard(heard.received());
        });
  }

  private Behavior<Command> onOthers(Others next) {
    for (Voter before : others) if (!next.others().contains(before)) heartbeatTable.forget(before);
    others = next.others();
    clocks.onOthers(others.stream().map(Voter::nodeId).toList());
    // A heartbeat waits for its turn, and so does its echo.
    int waits = Math.max(0, HeartbeatTargets.beatsPerRound(others.size()) - 1);
    heartbeatTable.setLag(interval.plus(SCHEDULER_TICK).multipliedBy(2L * waits));
    heartbeatTable
        .roundTrips()
        .setEchoDelay(interval.plus(SCHEDULER_TICK).multipliedBy(1L + waits));
    return Behaviors.same();
  }

  private Behavior<Command> onBeat() {
    heartbeatTable.beat();
    clocks.compare();
    for (Voter other : targets.next(others))
      transport.tell(
          new Transport.Send(
              other.nodeId(),
              clocks.withTimeIfDue(
                  heartbeatTable.heartbeatFor(other), other.nodeId(), heartbeatTable.life(other))));
    return Behaviors.same();
  }

  private Behavior<Command> onHeard(Transport.Received received) {
    NodeHeartbeat heartbeat = (NodeHeartbeat) received.message();
    for (Voter other : others.tailSet(new Voter(received.fromNode(), ""))) {
      if (!other.nodeId().equals(received.fromNode())) break;
      heartbeatTable.heard(other, heartbeat);
      // One that was overtaken is older than the latest answer.
      if (heartbeat.wallMillis().isPresent()
          && heartbeatTable.numberOf(other) == heartbeat.number())
        heartbeatTable
            .answeredNanos(other)
            .ifPresent(sent -> clocks.onTime(other.nodeId(), heartbeat, sent));
    }
    return Behaviors.same();
  }
}
