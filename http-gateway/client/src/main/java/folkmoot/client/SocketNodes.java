package folkmoot.client;

import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.ResponseReader;
import folkmoot.client.transport.Transport;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Sends the requests of the batchers, each on a thread of its own over a connection that it keeps.
 * That takes a fraction of the CPU that the client of the JDK takes. The batchers and the bundles
 * limit the number of threads.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The callbacks only close connections.
final class SocketNodes implements Transport {
  /** A firewall may forget a connection without a word. */
  private static final Duration MAX_IDLE = Duration.ofSeconds(30);

  private record Idle(NodeConnection connection, long sinceNanos) {}

  private interface BodyReader {
    /** Reads the body, and runs {@code atEnd} before it tells anybody of the end. */
    void read(NodeConnection connection, ResponseReader.Head head, Runnable atEnd)
        throws IOException, InterruptedException;
  }

  private final List<URI> urls;
  private final Supplier<String> token;
  private final Optional<SSLContext> ca;
  private final Duration connectTimeout;
  private final Threads threads;
  private final List<Deque<Idle>> idle;
  private final Set<Exchange> open = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  SocketNodes(
      List<URI> urls,
      Supplier<String> token,
      Optional<SSLContext> ca,
      Duration connectTimeout,
      Threads threads) {
    this.urls = urls;
    this.token = token;
    this.ca = ca;
    this.connectTimeout = connectTimeout;
    this.threads = threads;
    this.idle = urls.stream().<Deque<Idle>>map(url -> new ConcurrentLinkedDeque<>()).toList();
  }

  /** Returns false if the JVM wants a proxy for one of the nodes. */
  static boolean reaches(List<URI> urls) {
    ProxySelector proxies = ProxySelector.getDefault();
    return proxies == null
        || urls.stream()
            .flatMap(url -> proxies.select(url).stream())
            .allMatch(proxy -> proxy.type() == Proxy.Type.DIRECT);
  }

  @Override
  public int nodes() {
    return urls.size();
  }

  @Override
  public List<URI> urls() {
    return urls;
  }

  @Override
  public CompletableFuture<Response> send(int node, Request request) {
    CompletableFuture<Response> answer = new CompletableFuture<>();
    new Exchange(node, request, answer)
        .start((connection, head, atEnd) -> {
          byte[] body = connection.readBody();
          atEnd.run();
          String text = new String(body, StandardCharsets.UTF_8);
          Relay.lastStep(() -> answer.complete(new Response(head.status(), head.headers(), text)));
        });
    return answer;
  }

  @Override
  public CompletableFuture<Feed> open(int node, Request request) {
    CompletableFuture<Feed> opened = new CompletableFuture<>();
    Exchange exchange = new Exchange(node, request, opened);
    exchange.start((connection, head, atEnd) -> {
      if (opened.complete(exchange.new Parts(head))) exchange.serveParts(connection, atEnd);
    });
    return opened;
  }

  @Override
  public void close() {
    isClosed = true;
    open.forEach(exchange -> exchange.fail(new IOException("the client is closed")));
    for (Deque<Idle> ofNode : idle)
      for (Idle each = ofNode.poll(); each != null; each = ofNode.poll()) each.connection().close();
  }

  private Optional<NodeConnection> takeIdle(int node) {
    Deque<Idle> ofNode = idle.get(node);
    for (Idle last = ofNode.pollLast(); last != null; last = ofNode.pollLast()) {
      if (!isOld(last) && last.connection().isUsable()) return Optional.of(last.connection());
      last.connection().close();
    }
    return Optional.empty();
  }

  private void keep(int node, NodeConnection connection) {
    Deque<Idle> ofNode = idle.get(node);
    ofNode.addLast(new Idle(connection, System.nanoTime()));
    Idle first = ofNode.peekFirst();
    if (first != null && isOld(first) && ofNode.remove(first)) first.connection().close();
    if (isClosed) close();
  }

  private static boolean isOld(Idle idle) {
    return System.nanoTime() - idle.sinceNanos() > MAX_IDLE.toNanos();
  }

  /** One request with its answer. If it fails, so does its result, and the other way round. */
  private final class Exchange {
    private final int node;
    private final Request request;
    private final CompletableFuture<?> result;
    private final BlockingQueue<CompletableFuture<Optional<byte[]>>> wanted =
        new LinkedBlockingQueue<>();
    private volatile CompletableFuture<Optional<byte[]>> part = new CompletableFuture<>();
    private volatile Throwable failure;

    /** It is null before and after the exchange, when a failure must not close it. */
    private NodeConnection used;

    Exchange(int node, Request request, CompletableFuture<?> result) {
      this.node = node;
      this.request = request;
      this.result = result;
    }

    void start(BodyReader body) {
      open.add(this);
      result.whenComplete((value, givenUp) -> {
        if (givenUp != null) fail(givenUp);
      });
      try {
        if (isClosed) throw new RejectedExecutionException("the client is closed");
        threads.runRequest(() -> run(body));
      } catch (RejectedExecutionException refused) {
        fail(new NotSent(refused.getMessage(), null));
      }
    }

    private void run(BodyReader body) {
      try {
        NodeConnection connection = connection();
        body.read(connection, connection.exchange(request, token.get()), this::release);
      } catch (IOException | InterruptedException | RuntimeException | Error broken) {
        fail(broken);
      }
    }

    private NodeConnection connection() throws NotSent {
      URI url = urls.get(node);
      try {
        Optional<NodeConnection> kept = takeIdle(node);
        if (kept.isPresent()) return use(kept.get());
        NodeConnection fresh = use(new NodeConnection(url));
        boolean isSecure = url.getScheme().equals("https");
        fresh.connect(
            isSecure
                ? Optional.of(ca.isPresent() ? ca.get() : SSLContext.getDefault())
                : Optional.empty(),
            connectTimeout);
        return fresh;
      } catch (IOException | NoSuchAlgorithmException refused) {
        throw new NotSent("cannot connect to " + url + ": " + refused, refused);
      }
    }

    private synchronized NodeConnection use(NodeConnection connection) {
      used = connection;
      if (failure != null) connection.close();
      return connection;
    }

    private void release() {
      open.remove(this);
      NodeConnection free;
      synchronized (this) {
        if (failure != null) return;
        free = used;
        used = null;
      }
      if (free.isReusable()) keep(node, free);
      else free.close();
    }

    void fail(Throwable cause) {
      synchronized (this) {
        if (failure != null) return;
        failure = cause;
        if (used != null) used.close();
      }
      open.remove(this);
      result.completeExceptionally(cause);
      part.completeExceptionally(cause);
      // The thread may wait for a reader.
      wanted.add(part);
    }

    void serveParts(NodeConnection connection, Runnable atEnd)
        throws IOException, InterruptedException {
      for (boolean hasMore = true; hasMore && failure == null; ) {
        if (wanted.isEmpty()) Relay.passOn();
        CompletableFuture<Optional<byte[]>> next = wanted.take();
        Optional<byte[]> bytes = connection.readPart();
        hasMore = bytes.isPresent();
        boolean isRead = !hasMore || connection.isReusable();
        if (!hasMore) atEnd.run();
        if (isRead) Relay.lastStep(() -> next.complete(bytes));
        else next.complete(bytes);
      }
    }

    private final class Parts implements Feed {
      private final ResponseReader.Head head;

      Parts(ResponseReader.Head head) {
        this.head = head;
      }

      @Override
      public int status() {
        return head.status();
      }

      @Override
      public Map<String, String> headers() {
        return head.headers();
      }

      @Override
      public CompletableFuture<Optional<byte[]>> next() {
        CompletableFuture<Optional<byte[]>> next = new CompletableFuture<>();
        part = next;
        if (failure == null) wanted.add(next);
        else next.completeExceptionally(failure);
        return next;
      }

      @Override
      public void close() {
        fail(new IOException("the response is given up"));
      }
    }
  }
}
