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
    return switch (operation) {
      case Operation.Put put -> put.value().length;
      case Operation.PutFor put -> put.value().length;
      case Operation.Conditional when -> bytes(when.write());
      case Operation.PutAll all -> bytes(all.updates());
      case Operation.Load load -> bytes(load.updates());
      case Operation.Transact transact -> bytes(transact.transaction());
      case Operation.EngineCall call -> call.body().length;
      case Operation.Ask ask -> ask.body().length;
      case Operation.Bundle bundle ->
          bundle.writes().stream().mapToLong(write -> BYTES_PER_KEY + bytes(write)).sum();
      // What ends a hold is never refused.
      case Operation.Holding holding when holding.command() instanceof HoldCommand.Hold hold ->
          bytes(hold.share());
      case Operation.Query _,
          Operation.Delete _,
          Operation.Loading _,
          Operation.Increment _,
          Operation.Holding _,
          Operation.OpenSession _,
          Operation.Rebase _,
          Operation.SkipPositions _,
          Operation.Checkpoint _,
          Operation.Merge _,
          Operation.DeleteMerged _,
          Operation.ReadMerged _,
          Operation.ScanMerged _,
          Operation.Inspect _,
          Operation.Describe _ ->
          0;
    };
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
    return switch (step) {
      case Transaction.Step.Put put -> put.value().length;
      case Transaction.Step.PutFor put -> put.value().length;
      case Transaction.Step.Append append ->
          append.events().stream().mapToLong(event -> event.length).sum();
      case Transaction.Step.Delete _,
          Transaction.Step.Get _,
          Transaction.Step.Extend _,
          Transaction.Step.Increment _,
          Transaction.Step.Marker _ ->
          0;
    };
  }
}
