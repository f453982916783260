package folkmoot.node.entity;

import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs the attempts at one activity, away from the threads of actors and handlers. */
public interface ActivityThreads {
  /** Begins an attempt at once. Its caller limits their number. */
  void run(CallRequest request, Supplier<CallResult> attempt, Consumer<CallResult> then);

  /** Interrupts the attempt at a request, if it runs. */
  default void interrupt(CallRequest request) {}

  /** Returns how many threads were interrupted long ago, and still run. */
  default int stuck() {
    return 0;
  }

  /** Interrupts all attempts, and begins no more. */
  default void close() {}
}
