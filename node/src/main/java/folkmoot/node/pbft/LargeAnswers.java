package folkmoot.node.pbft;

import folkmoot.node.store.ReadBudget;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.heap.Share;
import java.util.List;

/** Sends the answers to reads, and counts the large ones until the gateway has taken them. */
record LargeAnswers(ReadBudget budget) {
  static final int SMALL_BYTES = 16 << 10;

  /** Sends an answer, or refuses the read while the gateway is far behind. */
  void send(ClientRequest request, ClientReply reply) {
    long bytes = sizeOf(reply);
    if (bytes <= SMALL_BYTES) request.replyTo().tell(reply);
    else if (!budget.trySend(bytes, () -> request.replyTo().tell(reply)))
      request.replyTo().tell(ClientReply.Overloaded.of(request.requestId(), Share.READS));
  }

  private static long sizeOf(ClientReply reply) {
    if (reply instanceof ClientReply.Found found) return found.value().length;
    return reply instanceof ClientReply.Page page ? sizeOf(page.items()) : 0;
  }

  static long sizeOf(List<ScanRange.Item> items) {
    return items.stream().mapToLong(item -> (long) item.key().length() + item.value().length).sum();
  }
}
