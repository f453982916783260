package folkmoot.gateway.routes.services;

import folkmoot.gateway.PekkoStages;
import folkmoot.gateway.routes.common.StalledClientException;
import folkmoot.protocol.heap.HeapAccount;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Counts the large batches of one subscription until its connection has sent them. */
final class UnsentEvents {
  private static final int LARGE_BYTES = 16 << 10;

  /** A client that takes nothing for this time loses its connection if another finds no room. */
  static final long STALL_NANOS = Duration.ofSeconds(3).toNanos();

  private final HeapAccount bytesOfNode;
  private final Set<UnsentEvents> holders;
  private final LongSupplier nanos;
  private final SharedKillSwitch connection = KillSwitches.shared("subscription");
  private volatile long heldSinceNanos;
  private final AtomicLong bytes = new AtomicLong();
  private volatile boolean wasRefused;

  /**
   * Creates one without batches.
   *
   * @param bytesOfNode counts the batches of all subscriptions
   * @param holders the subscriptions that have large batches; any thread changes this set
   */
  UnsentEvents(HeapAccount bytesOfNode, Set<UnsentEvents> holders, LongSupplier nanos) {
    this.holders = holders;
    this.nanos = nanos;
    this.bytesOfNode = bytesOfNode;
  }

  /** Counts a batch, or returns false if the node has no room for it. */
  boolean tryAdd(ByteString batch) {
    if (batch.size() <= LARGE_BYTES) return true;
    wasRefused = !bytesOfNode.hasRoom();
    if (wasRefused) holders.forEach(UnsentEvents::disconnectIfStalled);
    else add(batch.size());
    return !wasRefused;
  }

  private void disconnectIfStalled() {
    if (nanos.getAsLong() - heldSinceNanos >= STALL_NANOS)
      connection.abort(new StalledClientException());
  }

  boolean wasRefused() {
    return wasRefused;
  }

  /** Releases each batch when the connection asks for more, and all of them at the end. */
  Source<ByteString, NotUsed> releasing(Source<ByteString, NotUsed> batches) {
    return batches
        .mapConcat(this::withRelease)
        .map(Supplier::get)
        .via(connection.flow())
        .watchTermination((started, done) -> {
          PekkoStages.direct(done).whenComplete((ended, failure) -> add(-bytes.get()));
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
    heldSinceNanos = nanos.getAsLong();
    if (bytes.addAndGet(more) > 0) holders.add(this);
    else holders.remove(this);
    bytesOfNode.add(more);
  }
}
