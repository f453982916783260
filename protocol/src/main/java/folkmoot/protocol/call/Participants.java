package folkmoot.protocol.call;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Calls the participants of sagas. Safe for use by many threads. */
@FunctionalInterface
public interface Participants {
  /** Tells the result exactly once, on any thread, soon after the timeout at the latest. */
  void call(CallRequest request, Consumer<CallResult> result);

  /**
   * Holds the configured limits of one participant.
   *
   * @param timeout of one attempt
   */
  record Limits(int maxInFlight, Optional<Duration> timeout) {}

  /** Returns nothing for a participant that is not known. */
  default Optional<Limits> limits(String participant) {
    return Optional.empty();
  }
}
