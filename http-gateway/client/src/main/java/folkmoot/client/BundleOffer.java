package folkmoot.client;

import folkmoot.client.transport.AnswerCheck;
import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Response;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Remembers whether a keyspace takes bundles of one kind. Until that is known, writes go alone. */
final class BundleOffer {
  /** For so long calls avoid bundles after a trouble that passes. */
  static final long SHORT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long LONG_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private volatile long fromNanos = Partitions.ORIGIN_NANOS;
  private volatile boolean isConfirmed;

  boolean isPaused(long nowNanos) {
    return nowNanos - fromNanos < 0;
  }

  /**
   * Tells whether writes may go in a bundle, and asks a node by an empty one if that is not known.
   * A write whose bundle got no answer could not go alone any more, even if no node takes bundles.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // Without an answer it is asked again.
  boolean confirm(Cluster cluster, BundleLane.Address at) {
    if (isConfirmed) return true;
    if (isPaused(System.nanoTime())) return false;
    fromNanos = System.nanoTime() + SHORT_PAUSE_NANOS;
    Duration patience = cluster.attemptTimeout();
    Bundle.Attempt empty =
        new Bundle.Attempt(
            new Bundle(at.keyspace(), at.kind(), List.of()),
            cluster.newKey(),
            0,
            0,
            Attempts.timeoutOfNode(patience),
            new BitSet());
    cluster.send(at.node(), empty, patience, none -> {}).thenAccept(this::onAnswer);
    return false;
  }

  private void onAnswer(Response answer) {
    if (answer.status() == 200 && AnswerCheck.isOfNode(answer.headers())) {
      isConfirmed = true;
      fromNanos = System.nanoTime();
    } else if (answer.status() >= 400) {
      onRefusal(answer.status());
    }
  }

  void onRefusal(int status) {
    boolean mayPass = AttemptResult.isTemporary(status);
    if (!mayPass) isConfirmed = false;
    fromNanos = System.nanoTime() + (mayPass ? SHORT_PAUSE_NANOS : LONG_PAUSE_NANOS);
  }
}
