package folkmoot.node.faults;

import folkmoot.node.transport.Transport;
import folkmoot.protocol.faults.FaultMessage;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Tells peers one thing, again to those who have not answered, and reports who has: when all have,
 * or at the deadline. Then it stops.
 */
final class AckCollector {
  private static final Duration AGAIN = Duration.ofMillis(50);

  sealed interface Command {}

  /** A peer has answered. */
  record Answered(String address) implements Command {}

  private enum Timer implements Command {
    AGAIN,
    DEADLINE
  }

  /**
   * How it went.
   *
   * @param answered addresses of those who have answered
   */
  record Ended(long round, SortedSet<String> answered) {}

  record Task(FaultMessage message, SortedSet<String> peers, Duration deadline) {}

  private final Task task;
  private final ActorRef<Transport.Command> transport;
  private final ActorRef<Ended> reportTo;
  private final TreeSet<String> silent;

  private AckCollector(Task task, ActorRef<Transport.Command> transport, ActorRef<Ended> reportTo) {
    this.task = task;
    this.transport = transport;
    this.reportTo = reportTo;
    silent = new TreeSet<>(task.peers());
  }

  static Behavior<Command> create(
      Task task, ActorRef<Transport.Command> transport, ActorRef<Ended> reportTo) {
    return Behaviors.withTimers(
        timers -> new AckCollector(task, transport, reportTo).begin(timers));
  }

  private Behavior<Command> begin(TimerScheduler<Command> timers) {
    timers.startTimerWithFixedDelay(Timer.AGAIN, AGAIN);
    timers.startSingleTimer(Timer.DEADLINE, task.deadline());
    tell();
    return next();
  }

  private Behavior<Command> open() {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Answered answered -> {
            silent.remove(answered.address());
            yield next();
          }
          case Timer.AGAIN -> {
            tell();
            yield Behaviors.same();
          }
          case Timer.DEADLINE -> end();
        });
  }

  private Behavior<Command> next() {
    return silent.isEmpty() ? end() : open();
  }

  private void tell() {
    silent.forEach(peer -> transport.tell(new Transport.SendTo(peer, task.message())));
  }

  private Behavior<Command> end() {
    TreeSet<String> answered = new TreeSet<>(task.peers());
    answered.removeAll(silent);
    reportTo.tell(new Ended(task.message().round(), answered));
    return Behaviors.stopped();
  }
}
