package folkmoot.protocol.call;

import java.util.function.Consumer;

/** Calls the participants of sagas. Safe for use by many threads. */
@FunctionalInterface
public interface Participants {
  /** Tells the result exactly once, on any thread, soon after the timeout at the latest. */
  void call(CallRequest request, Consumer<CallResult> result);
}
