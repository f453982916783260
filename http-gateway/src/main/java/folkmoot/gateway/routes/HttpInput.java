package folkmoot.gateway.routes;

import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import org.apache.pekko.http.javadsl.model.AttributeKey;

/**
 * Counts the large input that admission control does not see: heads, chunks that have not arrived
 * whole, and the bodies of system routes. Only the limit of its own share refuses any, so operators
 * get through while requests about data fill the heap. Any thread may call it.
 */
public final class HttpInput {
  /** Smaller input is limited only by the number of connections. */
  public static final int SMALL_BYTES = 16 << 10;

  /** The reader of a body runs this attribute of its request for each piece that it takes. */
  public static final AttributeKey<Runnable> ON_PIECE =
      AttributeKey.create("on-piece", Runnable.class);

  private final HeapAccount share;

  public HttpInput(Heap heap) {
    this.share = heap.account(Share.HTTP_INPUT);
  }

  /** Counts an input of {@code size} in place of one of {@code oldSize}, if there is room. */
  public boolean tryResize(long oldSize, long size) {
    long more = counted(size) - counted(oldSize);
    if (more > 0 && share.used() >= share.limit()) return false;
    share.add(more);
    return true;
  }

  public void release(long size) {
    share.add(-counted(size));
  }

  private static long counted(long size) {
    return size > SMALL_BYTES ? size : 0;
  }
}
