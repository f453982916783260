package folkmoot.node.forwarding;

import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.hold.HoldCommand;
import java.util.Map;
import java.util.stream.Stream;

/** Estimates the heap that an operation takes until it is answered. */
final class RequestSize {
  private static final int SMALL_BYTES = 4 << 10;
  private static final int BYTES_PER_KEY = 100;

  /** It is also in an entry of the log, and in a message or a write to the disk. */
  private static final int COPIES = 3;

  private RequestSize() {}

  /** Returns 0 for a small one, since their number is limited. */
  static long heapBytes(Operation operation) {
    long bytes = bytes(operation);
    return bytes > SMALL_BYTES ? COPIES * bytes : 0;
  }

  private static long bytes(Operation operation) {
    if (operation instanceof Operation.Put put) return put.value().length;
    if (operation instanceof Operation.PutFor put) return put.value().length;
    if (operation instanceof Operation.Conditional when) return bytes(when.write());
    if (operation instanceof Operation.PutAll all) return bytes(all.updates());
    if (operation instanceof Operation.Load load) return bytes(load.updates());
    if (operation instanceof Operation.Transact transact) return bytes(transact.transaction());
    if (operation instanceof Operation.EngineCall call) return call.body().length;
    if (operation instanceof Operation.Ask ask) return ask.body().length;
    if (operation instanceof Operation.Bundle bundle)
      return bundle.writes().stream().mapToLong(write -> BYTES_PER_KEY + bytes(write)).sum();
    // What ends a hold is never refused.
    return operation instanceof Operation.Holding holding
            && holding.command() instanceof HoldCommand.Hold hold
        ? bytes(hold.share())
        : 0;
  }

  private static long bytes(Map<String, byte[]> updates) {
    return updates.values().stream().mapToLong(value -> BYTES_PER_KEY + value.length).sum();
  }

  private static long bytes(Transaction transaction) {
    return Stream.concat(transaction.then().stream(), transaction.otherwise().stream())
        .mapToLong(step -> BYTES_PER_KEY + bytes(step))
        .sum();
  }

  private static long bytes(Transaction.Step step) {
    if (step instanceof Transaction.Step.Put put) return put.value().length;
    if (step instanceof Transaction.Step.PutFor put) return put.value().length;
    return step instanceof Transaction.Step.Append append
        ? append.events().stream().mapToLong(event -> event.length).sum()
        : 0;
  }
}
