package folkmoot.node.statemachine;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * When what a state machine applied is made durable. Until then a restart applies it again from the
 * log, and the log keeps it.
 *
 * @param flushBytes bytes of entries applied after which a flush is started at once
 * @param flushInterval how long after the first entry that is not flushed a flush is started, and
 *     how often it is looked whether one is done
 * @param announced a key whose every new value the node is told
 */
public record StateMachineSettings(
    long flushBytes, Duration flushInterval, Optional<String> announced, long versionBase) {
  /** At most 8 MiB or half a minute to apply again, and 32 MiB in a busy group. */
  public static final StateMachineSettings DEFAULT =
      new StateMachineSettings(8L << 20, Duration.ofSeconds(30));

  /** With no key that is told of. */
  public StateMachineSettings(long flushBytes, Duration flushInterval) {
    this(flushBytes, flushInterval, Optional.empty(), 0);
  }

  /** The same, with a key that is told of. */
  public StateMachineSettings announcing(String key) {
    return new StateMachineSettings(flushBytes, flushInterval, Optional.of(key), versionBase);
  }

  /** Returns these settings for a group that was created with this base of versions. */
  public StateMachineSettings startingAt(long base) {
    return new StateMachineSettings(flushBytes, flushInterval, announced, base);
  }

  public StateMachineSettings {
    if (flushBytes < 1) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "flushBytes is %d, must be positive", flushBytes));
    }
    if (flushInterval.compareTo(Duration.ZERO) <= 0) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "flushInterval is %s, must be positive", flushInterval));
    }
  }
}
