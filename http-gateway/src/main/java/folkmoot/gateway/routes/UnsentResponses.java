package folkmoot.gateway.routes;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Counts the bytes of large responses that their clients have not taken yet. Any thread may call
 * it.
 */
public final class UnsentResponses {
  private static final int LARGE_BYTES = 16 << 10;

  private final long maxBytes = Runtime.getRuntime().maxMemory() / 8;
  private final AtomicLong bytes = new AtomicLong();

  /** Returns the bytes by which a response counts. Streams have limits of their own. */
  public static int sizeOf(HttpResponse response) {
    int size = response.entity() instanceof HttpEntity.Strict whole ? whole.getData().size() : 0;
    return size > LARGE_BYTES ? size : 0;
  }

  public void add(long more) {
    bytes.addAndGet(more);
  }

  boolean hasRoom() {
    return bytes.get() < maxBytes;
  }

  /** The limit is shared with other large things that the requests of the node hold. */
  boolean hasRoomFor(HttpResponse response, LongSupplier otherBytes) {
    return sizeOf(response) == 0 || bytes.get() + otherBytes.getAsLong() < maxBytes;
  }
}
