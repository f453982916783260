package folkmoot.gateway;

import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.watch.HistoryBounds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Limits the transactions of one group that may return large values; the others of them wait here.
 * Every replica keeps a result in its heap until the gateway has it, and does so again after a
 * restart, so the limit must hold before an entry reaches the log.
 */
final class ReadingTransactions {
  private static final int MAX_RESULT_BYTES = 8 << 20;

  private final Deque<PendingRequest> waiting = new ArrayDeque<>();
  private long reservedBytes;

  /** Returns how many bytes the result of an operation may have, or 0 if it is small. */
  static int resultBytes(Operation operation) {
    if (operation instanceof Operation.Holding holding
        && holding.command() instanceof HoldCommand.Hold hold) return resultBytes(hold.share());
    return operation instanceof Operation.Transact transact
        ? resultBytes(transact.transaction())
        : 0;
  }

  private static int resultBytes(Transaction transaction) {
    if (transaction.mostResultBytes() < HistoryBounds.LARGE_VALUE_BYTES) return 0;
    return transaction.readsValues() ? transaction.mostResultBytes() : 0;
  }

  void add(PendingRequest request) {
    waiting.add(request);
  }

  boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  boolean hasRoom() {
    return reservedBytes < MAX_RESULT_BYTES;
  }

  /** Takes out the next transaction, and reserves the room for its result. */
  PendingRequest next() {
    reservedBytes += resultBytes(waiting.element().journey().operation());
    return waiting.remove();
  }

  void release(PendingRequest ended) {
    reservedBytes -= resultBytes(ended.journey().operation());
  }

  /** Removes and returns the waiting transactions that match. */
  List<PendingRequest> remove(Predicate<PendingRequest> which) {
    List<PendingRequest> removed = waiting.stream().filter(which).toList();
    waiting.removeIf(which);
    return removed;
  }
}
