package folkmoot.node.quorum;

import static folkmoot.protocol.heap.Share.QUORUM_VALUES;
import static folkmoot.protocol.heap.Share.READS;

import folkmoot.node.store.ReadBudget;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import java.util.function.LongSupplier;

/**
 * Limits the memory that requests take with large stored values. Small values always pass. All
 * partitions of a node share one budget, so any thread may call it.
 */
final class ValueBudget {
  private static final int SMALL_BYTES = 16 << 10;

  /** Each byte that is sent counts for so long, which allows about 32 MiB a second. */
  private static final long NANOS_PER_BYTE = 30;

  private final LongSupplier nanos;
  private final ReadBudget answers;
  private final HeapAccount held;
  private long sentUntilNanos;

  ValueBudget(LongSupplier nanos, ReadBudget answers, Heap heap) {
    this.held = heap.account(QUORUM_VALUES);
    this.answers = answers;
    this.nanos = nanos;
    this.sentUntilNanos = nanos.getAsLong();
  }

  static boolean isLarge(int bytes) {
    return bytes > SMALL_BYTES;
  }

  /** Counts the values that one request holds while it waits. */
  final class Share {
    private long own;

    /** Returns false if the other requests have used up the budget. */
    boolean add(int bytes) {
      if (!isLarge(bytes)) return true;
      if (held.used() > own && held.free() + own <= 0) return false;
      own += bytes;
      held.add(bytes);
      return true;
    }

    void release() {
      if (own > 0) held.add(-own);
      own = 0;
    }
  }

  /** Answers a request. A large read is refused while the gateway is far behind. */
  void answer(ClientRequest request, ClientReply reply) {
    int bytes = request.operation().changes() ? 0 : sizeOf(reply);
    if (!isLarge(bytes)) request.replyTo().tell(reply);
    else if (!answers.trySend(bytes, () -> request.replyTo().tell(reply)))
      request.replyTo().tell(ClientReply.Overloaded.of(request.requestId(), READS));
  }

  private static int sizeOf(ClientReply reply) {
    if (reply instanceof ClientReply.Page page)
      return page.items().stream()
          .mapToInt(item -> item.key().length() + item.value().length)
          .sum();
    return reply instanceof ClientReply.EngineAnswer answer ? answer.json().length : 0;
  }

  Share newShare() {
    return new Share();
  }

  /**
   * Tells whether a read may send a state to another node, and counts it if so. The transport does
   * not say when a message has left, so this limits the rate.
   */
  boolean trySend(int bytes) {
    if (!isLarge(bytes)) return true;
    synchronized (this) {
      long now = nanos.getAsLong();
      long ahead = Math.max(0, sentUntilNanos - now);
      if (ahead >= held.limit() * NANOS_PER_BYTE) return false;
      sentUntilNanos = now + ahead + bytes * NANOS_PER_BYTE;
      return true;
    }
  }
}
