package folkmoot.gateway.server;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.TLSProtocol.SendBytes;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * One connection: it hands the requests to the routes, one after the other, and enforces the time
 * limits.
 *
 * <p>To end a connection, the HTTP layer is told that no more bytes come. It then finishes the
 * response that is under way, or answers an incomplete request with a 400, and closes. A connection
 * on which that does not succeed is reset.
 */
final class HttpConnection
    extends GraphStage<BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound>> {
  /** An idle connection is closed after this time if no other one can be opened. */
  private static final Duration IDLE_WHEN_FULL = Duration.ofSeconds(5);

  /**
   * After a response that came before the end of its request, the rest of the request is read and
   * discarded for at most this time. Closing at once would reset the connection, and the client
   * would lose the response.
   */
  private static final Duration DISCARD = Duration.ofSeconds(10);

  /** A request is taken to have ended if none of its bytes come for this time. */
  private static final Duration DISCARD_PAUSE = Duration.ofSeconds(1);

  private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(1);

  /** The HTTP layer reads the session of a piece only if the piece before had another one. */
  private static final SSLSession NO_TLS = null;

  /** Visible ASCII characters that are not allowed in a method (RFC 9110 §5.6.2). */
  private static final String DELIMITERS = "\"(),/:;<=>?@[\\]{}";

  /**
   * Time limits.
   *
   * @param idle nothing is sent or received
   * @param head from the first byte of a request to its body
   */
  record Limits(Duration idle, Duration head) {
    /** How often they are checked. */
    Duration interval() {
      Duration shortest = (idle.compareTo(head) < 0 ? idle : head).dividedBy(8);
      return shortest.compareTo(LONGEST_INTERVAL) < 0 ? shortest : LONGEST_INTERVAL;
    }
  }

  private final Inlet<SslTlsOutbound> fromHttp = Inlet.create("HttpConnection.fromHttp");
  private final Outlet<ByteString> toClient = Outlet.create("HttpConnection.toClient");
  private final Inlet<ByteString> fromClient = Inlet.create("HttpConnection.fromClient");
  private final Outlet<SslTlsInbound> toHttp = Outlet.create("HttpConnection.toHttp");
  private final BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound> shape =
      new BidiShape<>(fromHttp, toClient, fromClient, toHttp);

  private final Limits limits;
  private final BooleanSupplier isFull;
  private final CompletableFuture<Done> closed = new CompletableFuture<>();
  private volatile CompletableFuture<HttpResponse> response = new CompletableFuture<>();
  private volatile AsyncCallback<Runnable> inStream;
  private volatile Logic logic;

  // All stages of a connection run in one actor, which alone uses the fields below.

  /** A request has arrived and its response has not. */
  private boolean isServing;

  /** The body of the latest request came after its head. */
  private boolean hasLongRequest;

  /** The latest response is sent piece by piece, and may still be under way. */
  private boolean hasLongResponse;

  /** Some bytes of the next request have arrived, but not its whole head. */
  private boolean hasPartOfHead;

  /** No further request is served. */
  private boolean isFinishing;

  /**
   * @param isFull says whether no other connection can be opened
   */
  HttpConnection(Limits limits, BooleanSupplier isFull) {
    this.limits = limits;
    this.isFull = isFull;
  }

  /** The flow from the bytes that the client sends to those that it receives. */
  Flow<ByteString, ByteString, NotUsed> flow(
      BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, NotUsed> http,
      Function<HttpRequest, CompletionStage<HttpResponse>> routes) {
    return Flow.of(HttpRequest.class)
        .mapAsync(1, request -> serve(request, routes))
        .map(this::served)
        .join(http.atop(BidiFlow.fromGraph(this)));
  }

  private CompletionStage<HttpResponse> serve(
      HttpRequest request, Function<HttpRequest, CompletionStage<HttpResponse>> routes) {
    isServing = true;
    hasPartOfHead = false;
    hasLongRequest = !request.entity().isStrict();
    response = routes.apply(request).toCompletableFuture();
    return response;
  }

  private HttpResponse served(HttpResponse answer) {
    isServing = false;
    hasLongResponse = !answer.entity().isStrict();
    if (isFinishing) finish();
    return answer;
  }

  /** Completes when the connection is closed. */
  CompletionStage<Done> closed() {
    return closed;
  }

  /** Closes the connection as soon as no request is under way. */
  void finish() {
    inStream.invoke(logic::finish);
  }

  /** Answers the request that is under way, if there is one, with {@code last}. */
  void answer(HttpResponse last) {
    response.complete(last);
  }

  @Override
  public BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    logic = new Logic();
    return logic;
  }

  private final class Logic extends TimerGraphStageLogic {
    private long movedNanos = System.nanoTime();
    private long headNanos;
    private long discardNanos;
    private boolean isDiscarding;

    /** The method of the first request is complete. */
    private boolean hasMethod;

    Logic() {
      super(shape);
      inStream = createAsyncCallback(Runnable::run);
      setHandler(fromClient, new FromClient());
      setHandler(toHttp, new ToHttp());
      setHandler(fromHttp, new FromHttp());
      setHandler(toClient, new ToClient());
    }

    @Override
    public void preStart() {
      scheduleWithFixedDelay("limits", limits.interval(), limits.interval());
    }

    @Override
    public void postStop() {
      closed.complete(Done.getInstance());
    }

    @Override
    public void onTimer(Object key) {
      long now = System.nanoTime();
      Duration idle = Duration.ofNanos(now - movedNanos);
      if (isDiscarding) {
        boolean isOver = Duration.ofNanos(now - discardNanos).compareTo(DISCARD) > 0;
        if (!isOver && idle.compareTo(DISCARD_PAUSE) <= 0) return;
        isDiscarding = false;
        complete(toClient);
      } else if (hasPartOfHead && Duration.ofNanos(now - headNanos).compareTo(limits.head()) > 0) {
        endInput();
      } else if (idle.compareTo(limits.idle()) > 0) {
        if (isServing || isClosed(toHttp)) reset();
        else endInput();
      } else if (isUnused() && idle.compareTo(IDLE_WHEN_FULL) > 0 && isFull.getAsBoolean()) {
        endInput();
      }
    }

    private boolean isUnused() {
      return !isServing && !hasLongResponse && !hasPartOfHead;
    }

    /** The HTTP layer closes the connection after the response that is under way. */
    private void endInput() {
      hasPartOfHead = false;
      if (!isClosed(toHttp)) complete(toHttp);
    }

    /** A body that is still arriving is not cut off. */
    private void finish() {
      isFinishing = true;
      if (!isServing || !hasLongRequest) endInput();
    }

    private void reset() {
      failStage(new TimeoutException("the connection was idle, or did not close in time"));
    }

    /** False if the first request does not begin with a method and a space. */
    private boolean beginsWithMethod(ByteString bytes) {
      ByteBuffer buffer = bytes.asByteBuffer();
      while (!hasMethod && buffer.hasRemaining()) {
        int next = buffer.get();
        hasMethod = next == ' ';
        boolean isToken = next > ' ' && next < 0x7f && DELIMITERS.indexOf(next) < 0;
        if (!hasMethod && !isToken) return false;
      }
      return true;
    }

    private final class FromClient extends AbstractInHandler {
      @Override
      public void onPush() {
        ByteString bytes = grab(fromClient);
        movedNanos = System.nanoTime();
        if (isClosed(toHttp)) {
          pull(fromClient);
          return;
        }
        if (!isServing && !hasPartOfHead) {
          hasPartOfHead = true;
          headNanos = movedNanos;
        }
        push(toHttp, new SessionBytes(NO_TLS, bytes));
        if (!hasMethod && !beginsWithMethod(bytes)) endInput();
      }

      @Override
      public void onUpstreamFinish() {
        endInput();
        if (isClosed(fromHttp)) complete(toClient);
      }
    }

    private final class ToHttp extends AbstractOutHandler {
      @Override
      public void onPull() {
        if (!hasBeenPulled(fromClient)) pull(fromClient);
      }

      /** What the client sends from now on is discarded. */
      @Override
      public void onDownstreamFinish(Throwable cause) {
        if (!isClosed(fromClient) && !hasBeenPulled(fromClient)) pull(fromClient);
      }
    }

    private final class FromHttp extends AbstractInHandler {
      @Override
      public void onPush() {
        movedNanos = System.nanoTime();
        push(toClient, ((SendBytes) grab(fromHttp)).bytes());
      }

      @Override
      public void onUpstreamFinish() {
        endInput();
        if (!hasLongRequest || isClosed(fromClient)) {
          complete(toClient);
          return;
        }
        isDiscarding = true;
        movedNanos = System.nanoTime();
        discardNanos = movedNanos;
        if (!hasBeenPulled(fromClient)) pull(fromClient);
      }
    }

    private final class ToClient extends AbstractOutHandler {
      @Override
      public void onPull() {
        if (!isClosed(fromHttp)) pull(fromHttp);
      }

      @Override
      public void onDownstreamFinish(Throwable cause) {
        cancel(fromHttp, cause);
      }
    }
  }
}
