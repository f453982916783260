package folkmoot.client;

import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.AnswerCheck;
import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.LongestWait;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Follows Server-Sent Events. It must begin within the timeout. From then on it resumes with its
 * last id at the next node, for as long as that takes.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each callback goes on or completes the page.
final class EventFeed implements Pages<EventFeed.Event>, Cluster.Open {
  /** Its id is the last one so far, if it has none of its own. */
  record Event(String type, String id, String data) {}

  private static final Duration SILENCE = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final String path;
  private final Optional<String> from;
  private final Set<String> wanted;
  private final long beganNanos = System.nanoTime();
  private volatile CompletableFuture<Optional<List<Event>>> page = new CompletableFuture<>();
  private volatile Transport.Feed feed;
  private volatile FolkmootException failure;
  private final LongestWait<FolkmootException> waited;

  /** Holds the span until a node has accepted the feed, which may last for days. */
  private final AtomicReference<CallTrace> opening = new AtomicReference<>(CallTrace.NONE);

  private Tracing.Span span = Tracing.Span.NONE;
  private Backoff backoff = new Backoff();
  private Runnable onInterruption = () -> {};
  private LineBuffer lines;
  private int node;
  private boolean hasBegun;
  private volatile boolean isComplete;
  private String lastId = "";

  /** The trims up to this version were before its start at the oldest event; 0 for none. */
  private long since;

  private String id = "";
  private String type = "";
  private String data = "";

  /**
   * Creates a feed that connects with its first page.
   *
   * @param from where it begins, if not now
   * @param wanted the types of the events that it passes on
   */
  EventFeed(Cluster cluster, String path, Optional<String> from, Set<String> wanted) {
    this.cluster = cluster;
    this.path = path;
    this.from = from.map(Text::escaped);
    this.wanted = wanted;
    this.waited = new LongestWait<>(beganNanos, cluster.timeout());
    this.node = cluster.nodes().choose("");
    cluster.begin(this);
  }

  /** Makes it resume after an event that its subscriber has seen before. */
  EventFeed after(String seenId) {
    lastId = seenId;
    return this;
  }

  /** Makes all its requests children of this span. */
  EventFeed in(CallTrace trace) {
    span = trace.span();
    opening.set(trace);
    if (failure != null) endSpan(failure);
    return this;
  }

  private void endSpan(FolkmootException reason) {
    opening.getAndSet(CallTrace.NONE).end(reason);
  }

  /** Makes it tell whenever it has lost a connection or was refused one, and tries again. */
  EventFeed telling(Runnable listener) {
    onInterruption = listener;
    return this;
  }

  @Override
  public boolean isAtEnd() {
    return isComplete;
  }

  @Override
  public CompletableFuture<Optional<List<Event>>> next() {
    if (isComplete) return CompletableFuture.completedFuture(Optional.empty());
    CompletableFuture<Optional<List<Event>>> next = new CompletableFuture<>();
    page = next;
    if (failure != null) next.completeExceptionally(failure);
    else if (feed == null) connect();
    else read();
    return next;
  }

  CompletableFuture<Event> first() {
    return next()
        .thenCompose(events ->
            events.orElseThrow().isEmpty()
                ? first()
                : CompletableFuture.completedFuture(events.get().get(0)));
  }

  private void connect() {
    if (failure != null) return;
    open()
        .whenComplete((opened, failed) -> {
          if (failed != null) {
            onSilence(failed);
            return;
          }
          feed = opened;
          lines = new LineBuffer();
          id = lastId;
          type = "";
          data = "";
          if (failure != null) opened.close();
          else if (opened.status() == 200 && AnswerCheck.isOfNode(opened.headers())) onAccepted();
          else readRefusal(opened);
        });
  }

  private CompletableFuture<Transport.Feed> open() {
    Map<String, String> headers = new HashMap<>();
    span.context().ifPresent(context -> headers.putAll(context.headers()));
    String target = since == 0 ? path : Text.withParameter(path, "since", Long.toString(since));
    if (!lastId.isEmpty()) headers.put("Last-Event-ID", lastId);
    else if (from.isPresent()) target = Text.withParameter(target, "from", from.get());
    if (!span.equals(Tracing.Span.NONE)) cluster.addressOf(node).forEach(opening.get().span()::set);
    // An agent that traces the HTTP client of the JDK replaces the traceparent by the thread's.
    Runnable leave = span.enter();
    try {
      return cluster.openFeed(node, new Request("GET", target, headers, "", false));
    } finally {
      leave.run();
    }
  }

  private void onAccepted() {
    endSpan(null);
    read();
  }

  private void readRefusal(Transport.Feed refused) {
    cluster
        .within(cluster.attemptTimeout(), LineBuffer.whole(refused))
        .whenComplete((response, failed) -> {
          if (failed != null) onSilence(failed);
          else onRefusal(response);
        });
  }

  private void onRefusal(Response response) {
    Optional<AnswerCheck.Problem> problem = AnswerCheck.problem("GET", path, response);
    if (problem.isPresent()) {
      cluster.nodes().failed(node);
      resume(FolkmootException.invalidAnswer(response.status(), problem.get().message()));
    } else if (AttemptResult.isTemporary(response.status())) {
      cluster.nodes().refused(node, Refusal.of(response));
      resume(FolkmootException.of(response), backoff.next(response, cluster.nodes().count()));
    } else {
      fail(FolkmootException.of(response));
    }
  }

  private void read() {
    cluster
        .within(hasBegun ? SILENCE : cluster.attemptTimeout(), lines.next(feed))
        .whenComplete((arrived, failed) -> {
          if (failed != null) onSilence(failed);
          else if (arrived.isEmpty())
            resume(FolkmootException.noAnswer(new IOException("the stream has ended")));
          else onLines(arrived);
        });
  }

  private void onLines(List<String> arrived) {
    List<Event> events = new ArrayList<>();
    for (String line : arrived) {
      if (failure != null) break;
      if (line.startsWith("id:")) id = line.substring("id:".length()).strip();
      else if (line.startsWith("event:")) type = line.substring("event:".length()).strip();
      else if (line.startsWith("data:"))
        data = (data.isEmpty() ? "" : data + "\n") + line.substring("data:".length()).strip();
      else if (line.isBlank() && !type.isEmpty()) dispatch(events);
    }
    page.complete(Optional.of(events));
  }

  private void dispatch(List<Event> events) {
    // A subscription that waits beyond the last event could not resume with the id of its progress.
    boolean isProgress = type.equals("progress");
    if (isProgress) {
      Fields progress = Fields.orNone(data);
      if (progress.flag("ahead")) id = lastId;
      if (progress.has("since")) since = progress.number("since");
    }
    if (isProgress || wanted.contains(type)) lastId = id;
    if (!type.equals("end")) {
      hasBegun = true;
      backoff = new Backoff();
    }
    if (wanted.contains(type)) events.add(new Event(type, id, data));
    isComplete |= type.equals("end") && Fields.orNone(data).text("reason").equals("complete");
    // The subscriber gets the events before it first.
    if (type.equals("compacted")) failure = FolkmootException.of(410, Fields.orNone(data));
    type = "";
    data = "";
  }

  private void onSilence(Throwable cause) {
    if (failure != null) return;
    cluster.nodes().failed(node);
    resume(FolkmootException.noAnswer(Calls.cause(cause)));
  }

  private void resume(FolkmootException last) {
    resume(last, backoff.next());
  }

  private void resume(FolkmootException last, Duration pause) {
    disconnect();
    FolkmootException longest = hasBegun ? last : waited.add(last.code(), last, pause);
    if (!hasBegun
        && pause.plusNanos(System.nanoTime() - beganNanos).compareTo(cluster.timeout()) > 0) {
      fail(longest);
      return;
    }
    onInterruption.run();
    node = cluster.nodes().after(node);
    cluster.threads().after(pause, this::connect);
  }

  private void disconnect() {
    Transport.Feed last = feed;
    feed = null;
    if (last != null) last.close();
  }

  private void fail(FolkmootException reason) {
    failure = reason;
    endSpan(reason);
    cluster.end(this);
    page.completeExceptionally(reason);
    disconnect();
  }

  @Override
  public void onClose() {
    fail(FolkmootException.closed());
  }

  @Override
  public void close() {
    endSpan(null);
    onClose();
  }
}
