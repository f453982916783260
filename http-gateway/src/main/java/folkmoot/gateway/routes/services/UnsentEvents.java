package folkmoot.gateway.routes.services;

import folkmoot.protocol.heap.HeapAccount;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Counts the large batches of one subscription until its connection has sent them. */
final class UnsentEvents {
  private static final int LARGE_BYTES = 16 << 10;

  private final HeapAccount bytesOfNode;
  private final AtomicLong bytes = new AtomicLong();
  private volatile boolean wasRefused;

  /**
   * Creates one without batches.
   *
   * @param bytesOfNode counts the batches of all subscriptions
   */
  UnsentEvents(HeapAccount bytesOfNode) {
    this.bytesOfNode = bytesOfNode;
  }

  /** Counts a batch, or returns false if the node has no room for it. */
  boolean tryAdd(ByteString batch) {
    if (batch.size() <= LARGE_BYTES) return true;
    wasRefused = !bytesOfNode.hasRoom();
    if (!wasRefused) add(batch.size());
    return !wasRefused;
  }

  boolean wasRefused() {
    return wasRefused;
  }

  /** Releases each batch when the connection asks for more, and all of them at the end. */
  Source<ByteString, NotUsed> releasing(Source<ByteString, NotUsed> batches) {
    return batches
        .mapConcat(this::withRelease)
        .map(Supplier::get)
        .watchTermination(
            (started, done) -> {
              done.whenComplete((ended, failure) -> add(-bytes.get()));
              return started;
            });
  }

  private List<Supplier<ByteString>> withRelease(ByteString batch) {
    int size = batch.size();
    if (size <= LARGE_BYTES) return List.of(() -> batch);
    return List.of(
        () -> batch,
        () -> {
          add(-size);
          return ByteString.emptyByteString();
        });
  }

  private void add(long more) {
    bytes.addAndGet(more);
    bytesOfNode.add(more);
  }
}
