package folkmoot.node.logging;

import java.util.concurrent.TimeUnit;
import org.apache.pekko.event.Logging;
import org.apache.pekko.event.slf4j.Slf4jLogger;
import scala.PartialFunction;
import scala.concurrent.duration.FiniteDuration;
import scala.runtime.BoxedUnit;

/**
 * Passes Pekko's own lines to SLF4J, and sums up the warnings that come again. Pekko warns of each
 * stream to an unreachable peer several times a minute.
 */
public final class SummingLogger extends Slf4jLogger {
  private static final FiniteDuration PERIOD = FiniteDuration.apply(1, TimeUnit.MINUTES);

  private enum Tick {
    SUM_UP
  }

  private final RepeatedWarnings<Logging.Warning> repeats = new RepeatedWarnings<>();
  private boolean isTickDue;

  @Override
  public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    if (message == Tick.SUM_UP) {
      isTickDue = false;
      repeats
          .endPeriod()
          .map(SummingLogger::line)
          .ifPresent(sum -> super.aroundReceive(receive, sum));
    } else if (isWorthALine(message)) {
      super.aroundReceive(receive, message);
    }
    if (!isTickDue && !repeats.isEmpty()) tickLater();
  }

  private boolean isWorthALine(Object event) {
    // Pekko does not know that the actor Membership downs members.
    if (event instanceof Logging.Info info)
      return !String.valueOf(info.message()).contains("manual cluster downing required");
    // The warnings of the cluster tell of changes, so each of them counts.
    return !(event instanceof Logging.Warning warning)
        || warning.logClass().getName().startsWith("org.apache.pekko.cluster.")
        || repeats.isNew(String.valueOf(warning.message()), warning);
  }

  private void tickLater() {
    isTickDue = true;
    try {
      context()
          .system()
          .scheduler()
          .scheduleOnce(PERIOD, self(), Tick.SUM_UP, context().dispatcher(), self());
    } catch (IllegalStateException systemEnds) {
      // The last repetitions of a node that stops go untold.
    }
  }

  /** It goes to the logger of its example, so the levels that the user has set still hold. */
  private static Logging.Warning line(RepeatedWarnings.Sum<Logging.Warning> sum) {
    Logging.Warning last = sum.last();
    return new Logging.Warning(
        last.logSource(),
        last.logClass(),
        "Earlier warnings of Pekko have come "
            + sum.count()
            + " more times in the last minute. The last was: "
            + last.message());
  }
}
