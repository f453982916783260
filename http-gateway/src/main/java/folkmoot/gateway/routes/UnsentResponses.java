package folkmoot.gateway.routes;

import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import java.util.function.LongSupplier;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Counts the bytes of large responses that their clients have not taken yet. Any thread may call
 * it.
 */
public final class UnsentResponses {
  private static final int LARGE_BYTES = 16 << 10;

  private final HeapAccount bytes;

  public UnsentResponses(Heap heap) {
    this.bytes = heap.account(Share.UNSENT_RESPONSES);
  }

  /** Returns the bytes by which a response counts. Streams have limits of their own. */
  public static int sizeOf(HttpResponse response) {
    int size = response.entity() instanceof HttpEntity.Strict whole ? whole.getData().size() : 0;
    return size > LARGE_BYTES ? size : 0;
  }

  public void add(long more) {
    bytes.add(more);
  }

  boolean hasRoom() {
    return bytes.hasRoom();
  }

  /** The limit is shared with other large things that the requests of the node hold. */
  boolean hasRoomFor(HttpResponse response, LongSupplier otherBytes) {
    return sizeOf(response) == 0
        || (bytes.hasRoom() && bytes.used() + otherBytes.getAsLong() < bytes.limit());
  }
}
