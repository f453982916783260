package folkmoot.gateway;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Reads files again after each interval, and when {@link Now} is on the event stream. */
public final class FileReloader {
  /** The operator has asked for it. */
  public record Now() {}

  private static final AtomicInteger STARTED = new AtomicInteger();

  private FileReloader() {}

  /**
   * Runs {@code reload} at each interval, for as long as the system lives.
   *
   * @param reload may block; it may take a change only when it has seen it twice
   */
  public static void start(ActorSystem<?> system, Duration interval, Runnable reload) {
    DispatcherSelector blocking = DispatcherSelector.blocking();
    system
        .scheduler()
        .scheduleWithFixedDelay(interval, interval, reload, system.dispatchers().lookup(blocking));
    Behavior<Now> onRequest =
        Behaviors.receiveMessage(now -> {
          reload.run();
          reload.run();
          return Behaviors.same();
        });
    ActorRef<Now> actor =
        system.systemActorOf(onRequest, "reloader-" + STARTED.incrementAndGet(), blocking);
    system.eventStream().tell(new EventStream.Subscribe<>(Now.class, actor));
  }
}
