package folkmoot.node.pbft;

import folkmoot.protocol.pbft.PbftLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Keeps the operations that wait for the next request of a {@link PbftClient}. No member has seen
 * them, so those for which the group is too slow can be refused as not applied. Otherwise each
 * would be sent just before its deadline, and the group would work only for users who have left.
 */
final class WaitingOperations {
  private final List<PendingOperation> operations = new ArrayList<>();

  /** Limits the results of the scans and transactions of one request. */
  private final LongSupplier mostWholeBytes;

  WaitingOperations(LongSupplier mostWholeBytes) {
    this.mostWholeBytes = mostWholeBytes;
  }

  /** Returns them with the oldest first. */
  List<PendingOperation> all() {
    return Collections.unmodifiableList(operations);
  }

  void add(PendingOperation operation) {
    operations.add(operation);
  }

  void putBack(List<PendingOperation> unread) {
    operations.addAll(0, unread);
  }

  /** Removes and returns the operations of the next request. */
  List<PendingOperation> takeNext() {
    List<PendingOperation> first = operations.subList(0, fitting());
    List<PendingOperation> taken = List.copyOf(first);
    first.clear();
    return taken;
  }

  /** Tells whether an operation behind the next request has waited a quarter of its time. */
  boolean isBehind(long nowNanos) {
    int next = fitting();
    return next < operations.size() && operations.get(next).hasWaited(0.25, nowNanos);
  }

  /**
   * Forgets the operations whose time is over. Removes and returns the heavy ones behind the next
   * request that have waited three quarters of their time.
   */
  List<PendingOperation> takeLate(long nowNanos) {
    operations.removeIf(each -> each.hasWaited(1, nowNanos));
    Predicate<PendingOperation> isLate = each -> each.isHeavy() && each.hasWaited(0.75, nowNanos);
    List<PendingOperation> behind = operations.subList(fitting(), operations.size());
    List<PendingOperation> late = behind.stream().filter(isLate).toList();
    behind.removeIf(isLate);
    return late;
  }

  /** Returns how many fit into a request, beside the mark of {@link PartialReads}. */
  private int fitting() {
    int count = 0;
    long bytes = 0;
    long resultBytes = PbftLimits.REQUEST_BYTES;
    long wholeBytesLeft = mostWholeBytes.getAsLong();
    for (PendingOperation each : operations) {
      bytes += PendingOperation.bytes(each.request().operation());
      resultBytes += each.resultBytes();
      wholeBytesLeft -= each.wholeResultBytes();
      boolean fits =
          bytes <= PendingOperation.MOST_BYTES
              && resultBytes <= PbftLimits.RESULT_BYTES
              && wholeBytesLeft >= 0
              && count + 1 < PbftLimits.OPERATIONS;
      if (count > 0 && !fits) break;
      count++;
    }
    return count;
  }
}
