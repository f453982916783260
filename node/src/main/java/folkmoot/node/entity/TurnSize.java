package folkmoot.node.entity;

import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;

/** Estimates the heap of a turn. It holds what it reads and writes both encoded and decoded. */
final class TurnSize {
  private TurnSize() {}

  /** Assumes that the turn will write as much as it has read. */
  static long beforeRun(long readBytes) {
    return 4 * readBytes;
  }

  static long afterRun(long readBytes, Transaction transaction) {
    long written = 0;
    for (Step step : transaction.then()) {
      switch (step) {
        case Step.Put put -> written += put.value().length;
        case Step.PutFor put -> written += put.value().length;
        case Step.Append append -> {
          for (byte[] event : append.events()) written += event.length;
        }
        case Step.Delete _, Step.Get _, Step.Extend _, Step.Increment _, Step.Marker _ -> {}
      }
    }
    return 2 * (readBytes + written);
  }
}
