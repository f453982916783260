package folkmoot.gateway.routes;

import folkmoot.gateway.routes.common.Body;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.scaladsl.model.EntityStreamException;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.SinkShape;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Reads a body that comes in pieces, up to a size. Its time begins again after each 64 KiB, so a
 * slow link is no fault, but a trickle is.
 *
 * <p>It never cancels: Pekko HTTP tears down a connection whose body was cancelled before the
 * response is out, and the client would see a reset instead of the 413 or 408. Past the limit it
 * reads on and forgets, up to {@code discardLimit}; after its verdict it stops pulling, and the
 * server closes the connection behind the response.
 */
final class BodySink
    extends AbstractGraphStageWithMaterializedValue<SinkShape<ByteString>, CompletionStage<Body>> {
  private static final int STEP_BYTES = 64 << 10;
  private static final String SLOW = "slow";

  private final Inlet<ByteString> in = Inlet.create("BodySink.in");
  private final SinkShape<ByteString> shape = SinkShape.of(in);
  private final int limit;
  private final int announced;
  private final long discardLimit;
  private final Duration within;
  private final Runnable onPiece;

  /**
   * @param announced the size that the client has told, up to the limit; 0 if it has told none
   */
  BodySink(int limit, int announced, long discardLimit, Duration within, Runnable onPiece) {
    this.onPiece = onPiece;
    this.announced = announced;
    this.limit = limit;
    this.discardLimit = discardLimit;
    this.within = within;
  }

  /** Pekko HTTP reads no chunk that is larger than 1 MiB, the largest body that a route takes. */
  private static boolean isChunkTooLarge(Throwable failure) {
    return failure instanceof EntityStreamException stream
        && stream.info().summary().matches("HTTP chunk (of|size) .*exceeds.*");
  }

  @Override
  public SinkShape<ByteString> shape() {
    return shape;
  }

  @Override
  public Pair<GraphStageLogic, CompletionStage<Body>> createLogicAndMaterializedValuePair(
      Attributes attributes) {
    CompletableFuture<Body> verdict = new CompletableFuture<>();
    return new Pair<>(new Logic(verdict), verdict);
  }

  private final class Logic extends TimerGraphStageLogic {
    private final CompletableFuture<Body> verdict;
    private byte[] kept = new byte[0];
    private long seen;

    Logic(CompletableFuture<Body> verdict) {
      super(shape);
      this.verdict = verdict;
      setHandler(
          in,
          new AbstractInHandler() {
            @Override
            public void onPush() {
              take(grab(in));
            }

            @Override
            public void onUpstreamFinish() {
              verdict.complete(seen <= limit ? new Body.Whole(whole()) : new Body.TooLarge(limit));
              completeStage();
            }

            @Override
            public void onUpstreamFailure(Throwable failure) {
              verdict.complete(
                  isChunkTooLarge(failure) ? new Body.TooLarge(limit) : new Body.Broken());
              completeStage();
            }
          });
    }

    @Override
    public void preStart() {
      scheduleOnce(SLOW, within);
      pull(in);
    }

    @Override
    public void onTimer(Object key) {
      verdict.complete(seen <= limit ? new Body.TooSlow() : new Body.TooLarge(limit));
    }

    @Override
    public void postStop() {
      // The connection is gone: nobody reads the answer, but nobody may wait for it for ever.
      verdict.complete(new Body.Broken());
    }

    private byte[] whole() {
      return seen == kept.length ? kept : Arrays.copyOf(kept, (int) seen);
    }

    private void keep(ByteString piece) {
      int needed = (int) seen + piece.size();
      if (needed > kept.length)
        kept =
            Arrays.copyOf(
                kept, Math.min(limit, Math.max(needed, Math.max(announced, 2 * kept.length))));
      piece.copyToBuffer(ByteBuffer.wrap(kept, (int) seen, piece.size()));
    }

    private void take(ByteString piece) {
      onPiece.run();
      if (seen + piece.size() <= limit) keep(piece);
      boolean endsStep = (seen + piece.size()) / STEP_BYTES > seen / STEP_BYTES;
      seen += piece.size();
      if (endsStep && seen <= limit) scheduleOnce(SLOW, within);
      if (seen > discardLimit && seen > limit) verdict.complete(new Body.TooLarge(limit));
      if (!verdict.isDone()) pull(in);
    }
  }
}
