package folkmoot.node.pbft;

import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.pbft.PbftLimits;
import java.util.List;
import java.util.Map;

/**
 * An operation that a user waits for.
 *
 * @param deadlineNanos until when
 */
record PendingOperation(ClientRequest request, long deadlineNanos) {
  /** Room for what a request has besides. */
  static final int MOST_BYTES = PbftLimits.REQUEST_BYTES;

  /** About how many bytes it has that users have sent. */
  static long bytes(Operation operation) {
    if (operation instanceof Operation.Put put) return put.value().length;
    if (operation instanceof Operation.PutFor put) return put.value().length;
    if (operation instanceof Operation.Conditional when) return bytes(when.write());
    if (operation instanceof Operation.PutAll all) {
      long bytes = 0;
      for (Map.Entry<String, byte[]> update : all.updates().entrySet())
        bytes += update.getKey().length() + update.getValue().length;
      return bytes;
    }
    if (!(operation instanceof Operation.Transact transact)) return 0;
    long bytes = 0;
    for (Comparison comparison : transact.transaction().compare())
      bytes += comparison.value().map(value -> value.length).orElse(0);
    for (List<Transaction.Step> steps :
        List.of(transact.transaction().then(), transact.transaction().otherwise())) {
      for (Transaction.Step step : steps) {
        switch (step) {
          case Transaction.Step.Put put -> bytes += put.value().length;
          case Transaction.Step.PutFor put -> bytes += put.value().length;
          case Transaction.Step.Append append ->
              bytes += append.events().stream().mapToLong(event -> event.length).sum();
          case Transaction.Step.Delete _,
              Transaction.Step.Get _,
              Transaction.Step.Extend _,
              Transaction.Step.Increment _,
              Transaction.Step.Marker _ -> {}
        }
      }
    }
    return bytes;
  }

  long resultBytes() {
    Operation operation = request.operation();
    if (operation instanceof Operation.Scan scan) return scan.range().mostBytes();
    if (operation instanceof Operation.Query) return PbftLimits.REQUEST_BYTES;
    return operation instanceof Operation.Transact transact
        ? transact.transaction().mostResultBytes()
        : 0;
  }

  /** Returns the most bytes of a result that members cannot leave out of their reply. */
  long wholeResultBytes() {
    Operation operation = request.operation();
    boolean isWhole =
        operation instanceof Operation.Scan
            || (operation instanceof Operation.Transact transact
                && transact.transaction().readsValues());
    return isWhole ? resultBytes() : 0;
  }

  boolean isLarge() {
    return bytes(request.operation()) > LargeAnswers.SMALL_BYTES;
  }

  boolean isRead() {
    return request.operation() instanceof Operation.Read;
  }

  /** Tells whether a few such operations fill a request. */
  boolean isHeavy() {
    return isLarge() || wholeResultBytes() > LargeAnswers.SMALL_BYTES;
  }

  /** Tells whether this part of its time has passed. */
  boolean hasWaited(double part, long nowNanos) {
    return deadlineNanos - nowNanos <= (1 - part) * request.timeLeft().toNanos();
  }
}
