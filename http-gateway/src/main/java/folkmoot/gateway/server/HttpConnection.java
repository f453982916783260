package folkmoot.gateway.server;

import folkmoot.gateway.routes.HttpInput;
import folkmoot.gateway.routes.UnsentResponses;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Uri;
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
import org.apache.pekko.stream.javadsl.RunnableGraph;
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
final class HttpConnection implements Attributes.Attribute {
  /** An idle connection is closed after this time if the limit of connections is reached. */
  private static final Duration IDLE_WHEN_FULL = Duration.ofSeconds(5);

  /**
   * After a response that came before the end of its request, the rest of the request is read and
   * discarded for at most this time. Closing at once would reset the connection, and the client
   * would lose the response.
   */
  private static final Duration DISCARD = Duration.ofSeconds(10);

  /** A request is taken to have ended if none of its bytes come for this time. */
  private static final Duration DISCARD_PAUSE = Duration.ofSeconds(1);

  private static final CompletableFuture<HttpResponse> NO_RESPONSE =
      CompletableFuture.completedFuture(null);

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

  private static final Inlet<SslTlsOutbound> FROM_HTTP = Inlet.create("HttpConnection.fromHttp");
  private static final Outlet<ByteString> TO_CLIENT = Outlet.create("HttpConnection.toClient");
  private static final Inlet<ByteString> FROM_CLIENT = Inlet.create("HttpConnection.fromClient");
  private static final Outlet<SslTlsInbound> TO_HTTP = Outlet.create("HttpConnection.toHttp");
  private static final BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound> SHAPE =
      new BidiShape<>(FROM_HTTP, TO_CLIENT, FROM_CLIENT, TO_HTTP);

  private final Channel socket;
  private final Function<HttpRequest, CompletionStage<HttpResponse>> routes;
  private final Limits limits;
  private final BooleanSupplier isFull;
  private final UnsentResponses unsent;
  private final ConnectionInput input;
  private final AtomicLong unsentBytes = new AtomicLong();
  private final CompletableFuture<Done> closed = new CompletableFuture<>();
  private volatile CompletableFuture<HttpResponse> response = NO_RESPONSE;
  private volatile AsyncCallback<Runnable> inStream;
  private volatile Logic logic;
  private volatile boolean hasClientLeft;

  // All stages of a connection run in one actor, which alone uses the fields below.

  /** A request has arrived and its response has not. */
  private boolean isServing;

  /** The target of the latest request if that is a POST that came whole, else null. */
  private Uri postedTo;

  /** The body of the latest request came after its head. */
  private boolean hasLongRequest;

  /** The latest response is sent piece by piece, and may still be under way. */
  private boolean hasLongResponse;

  /** Some bytes of the next request have arrived, but not its whole head. */
  private boolean hasPartOfHead;

  /** No further request is served. */
  private boolean isFinishing;

  /**
   * @param isFull says whether the limit of connections is reached
   */
  HttpConnection(
      Channel socket,
      Function<HttpRequest, CompletionStage<HttpResponse>> routes,
      Limits limits,
      BooleanSupplier isFull,
      UnsentResponses unsent,
      HttpInput input) {
    this.input = new ConnectionInput(input);
    this.unsent = unsent;
    this.socket = socket;
    this.routes = routes;
    this.limits = limits;
    this.isFull = isFull;
  }

  /** Builds the stream of all connections. It is run with one of them as an attribute. */
  static RunnableGraph<NotUsed> graph(
      BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, NotUsed> http) {
    return Flow.fromGraph(new RequestStage())
        .join(http.atop(BidiFlow.fromGraph(new Stage())))
        .join(new SocketStage());
  }

  static HttpConnection of(Attributes attributes) {
    return attributes.getAttribute(HttpConnection.class).orElseThrow();
  }

  Channel socket() {
    return socket;
  }

  /** Returns the loop that has accepted the connection, and counts it. */
  EventExecutor acceptor() {
    return socket.parent().eventLoop();
  }

  CompletionStage<HttpResponse> serve(HttpRequest request) {
    isServing = true;
    hasPartOfHead = false;
    hasLongRequest = !request.entity().isStrict();
    postedTo = !hasLongRequest && request.method() == HttpMethods.POST ? request.getUri() : null;
    if (!input.tryHoldHead(request)) {
      inStream.invoke(logic::reset);
      return new CompletableFuture<>();
    }
    // A request that had arrived whole is served even after its connection has closed.
    if (closed.isDone()) input.close();
    HttpRequest marked =
        request.addAttribute(RequestInfo.IS_CLOSED, () -> hasClientLeft || closed.isDone());
    if (hasLongRequest) marked = marked.addAttribute(HttpInput.ON_PIECE, input::onPassedOn);
    response = routes.apply(marked).toCompletableFuture();
    return response;
  }

  /** Counts a response until the socket has taken it. It runs on the thread that has made it. */
  void hold(HttpResponse answer) {
    int bytes = UnsentResponses.sizeOf(answer);
    if (bytes == 0) return;
    unsent.add(bytes);
    unsentBytes.addAndGet(bytes);
    if (closed.isDone()) release(Long.MAX_VALUE);
  }

  private void release(long bytes) {
    if (unsentBytes.get() > 0)
      unsent.add(-Math.min(bytes, unsentBytes.getAndUpdate(held -> Math.max(0, held - bytes))));
  }

  /** A verification limits each of its steps, and may be silent for minutes. */
  private boolean isVerifying() {
    return isServing && postedTo != null && Route.of(postedTo.getPathString()) == Route.VERIFY;
  }

  HttpResponse served(HttpResponse answer) {
    isServing = false;
    // An idle connection must not keep its last response in the heap.
    response = NO_RESPONSE;
    hasLongResponse = !answer.entity().isStrict();
    if (!hasLongResponse) input.releaseHead();
    if (isFinishing) finish();
    return answer;
  }

  /** Completes when the connection is closed. */
  CompletionStage<Done> closed() {
    return closed;
  }

  /**
   * Closes the connection as soon as no request is under way. Does nothing before its stream runs.
   */
  void finish() {
    if (logic != null) inStream.invoke(logic::finish);
  }

  /**
   * Runs a task on the accepting loop when the stream has handled all bytes that were read so far.
   */
  void afterReceived(Runnable task) {
    if (closed.isDone()) task.run();
    else inStream.invoke(() -> acceptor().execute(task));
  }

  /** Answers the request that is under way, if there is one, with {@code last}. */
  void answer(HttpResponse last) {
    response.complete(last);
  }

  private static final class Stage
      extends GraphStage<BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound>> {
    @Override
    public BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound> shape() {
      return SHAPE;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
      HttpConnection connection = of(attributes);
      connection.logic = connection.new Logic();
      return connection.logic;
    }
  }

  private final class Logic extends TimerGraphStageLogic {
    private long movedNanos = System.nanoTime();
    private long headNanos;
    private long discardNanos;
    private int writingBytes;
    private boolean isDiscarding;

    /** The method of the first request is complete. */
    private boolean hasMethod;

    Logic() {
      super(SHAPE);
      inStream = createAsyncCallback(Runnable::run);
      setHandler(FROM_CLIENT, new FromClient());
      setHandler(TO_HTTP, new ToHttp());
      setHandler(FROM_HTTP, new FromHttp());
      setHandler(TO_CLIENT, new ToClient());
    }

    @Override
    public void preStart() {
      scheduleWithFixedDelay("limits", limits.interval(), limits.interval());
    }

    @Override
    public void postStop() {
      closed.complete(Done.getInstance());
      input.close();
      release(Long.MAX_VALUE);
    }

    @Override
    public void onTimer(Object key) {
      long now = System.nanoTime();
      Duration idle = Duration.ofNanos(now - movedNanos);
      if (isDiscarding) {
        boolean isOver = Duration.ofNanos(now - discardNanos).compareTo(DISCARD) > 0;
        if (!isOver && idle.compareTo(DISCARD_PAUSE) <= 0) return;
        isDiscarding = false;
        complete(TO_CLIENT);
      } else if (hasPartOfHead && Duration.ofNanos(now - headNanos).compareTo(limits.head()) > 0) {
        endInput();
      } else if (idle.compareTo(limits.idle()) > 0 && !isVerifying()) {
        if (isServing || isClosed(TO_HTTP)) reset();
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
      if (!isClosed(TO_HTTP)) complete(TO_HTTP);
    }

    /** A body that is still arriving is not cut off. */
    private void finish() {
      isFinishing = true;
      if (!isServing || !hasLongRequest) endInput();
    }

    private void reset() {
      failStage(
          new TimeoutException("the connection was idle, had no room, or did not close in time"));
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
        ByteString bytes = grab(FROM_CLIENT);
        movedNanos = System.nanoTime();
        if (isClosed(TO_HTTP)) {
          pull(FROM_CLIENT);
          return;
        }
        if (!isServing && !hasPartOfHead) {
          hasPartOfHead = true;
          headNanos = movedNanos;
        }
        input.onReceived(bytes.size());
        push(TO_HTTP, new SessionBytes(NO_TLS, bytes));
        if (!hasMethod && !beginsWithMethod(bytes)) endInput();
      }

      @Override
      public void onUpstreamFinish() {
        hasClientLeft = true;
        endInput();
        if (isClosed(FROM_HTTP)) complete(TO_CLIENT);
      }
    }

    private final class ToHttp extends AbstractOutHandler {
      @Override
      public void onPull() {
        if (!input.tryHoldUnfinished()) reset();
        else if (!hasBeenPulled(FROM_CLIENT)) pull(FROM_CLIENT);
      }

      /** What the client sends from now on is discarded. */
      @Override
      public void onDownstreamFinish(Throwable cause) {
        if (!isClosed(FROM_CLIENT) && !hasBeenPulled(FROM_CLIENT)) pull(FROM_CLIENT);
      }
    }

    private final class FromHttp extends AbstractInHandler {
      @Override
      public void onPush() {
        movedNanos = System.nanoTime();
        ByteString bytes = ((SendBytes) grab(FROM_HTTP)).bytes();
        writingBytes = bytes.size();
        push(TO_CLIENT, bytes);
      }

      @Override
      public void onUpstreamFinish() {
        endInput();
        if (!hasLongRequest || isClosed(FROM_CLIENT)) {
          complete(TO_CLIENT);
          return;
        }
        isDiscarding = true;
        movedNanos = System.nanoTime();
        discardNanos = movedNanos;
        if (!hasBeenPulled(FROM_CLIENT)) pull(FROM_CLIENT);
      }
    }

    private final class ToClient extends AbstractOutHandler {
      @Override
      public void onPull() {
        release(writingBytes);
        if (!isClosed(FROM_HTTP)) pull(FROM_HTTP);
      }

      @Override
      public void onDownstreamFinish(Throwable cause) {
        cancel(FROM_HTTP, cause);
      }
    }
  }
}
