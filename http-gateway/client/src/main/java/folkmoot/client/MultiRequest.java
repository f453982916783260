package folkmoot.client;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.RetryRule;
import folkmoot.client.transport.Transport;
import folkmoot.client.transport.TypeVersions;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Sends requests as the lines of {@code POST /v1/multi}, and gives each its answer when that
 * arrives.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A callback completes another future.
final class MultiRequest {
  /** The answer to a line. If it is given up before the line has left, it fails as not sent. */
  static final class Answer extends CompletableFuture<Response> {
    private boolean hasLeft;
    private boolean isGivenUp;

    /** Returns false if it is too late to send the line. */
    synchronized boolean leave() {
      hasLeft |= !isGivenUp;
      return !isGivenUp;
    }

    private synchronized boolean giveUp() {
      isGivenUp = true;
      return !hasLeft;
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
      return super.completeExceptionally(giveUp() ? waitedTooLong() : failure);
    }

    static Transport.NotSent waitedTooLong() {
      return new Transport.NotSent("the call has waited behind others", null);
    }
  }

  record Line(Request request, Answer answer, long queuedNanos) {
    /** A repetition has grown older in the queue. */
    Request requestNow() {
      String age = request.headers().get(RetryRule.AGE_HEADER);
      if (age == null) return request;
      Map<String, String> headers = new HashMap<>(request.headers());
      headers.put(
          RetryRule.AGE_HEADER,
          Long.toString(Long.parseLong(age) + (System.nanoTime() - queuedNanos) / 1_000_000));
      return new Request(request.method(), request.path(), headers, request.body(), true);
    }

    /** Returns at least a sixth of its bytes. */
    int chars() {
      int chars = 32 + request.path().length() + request.body().length();
      for (String value : request.headers().values()) chars += 8 + value.length();
      return chars;
    }
  }

  private static final Duration LAST_BYTES = Duration.ofSeconds(10);

  /** Stands for a success that has other text than lines. Each call finds it invalid. */
  private static final Response NO_LINE = new Response(200, Map.of(), "");

  private final CompletableFuture<Void> isRead = new CompletableFuture<>();

  /**
   * A line that has ended is null, so that its answer does not stay in the heap with the others.
   */
  private final AtomicReferenceArray<Line> lines;

  private final Runnable onEnd;
  private final Consumer<List<Line>> onNoMulti;
  private final AtomicInteger unanswered;
  private final AtomicBoolean hasEnded = new AtomicBoolean();
  private volatile boolean isGivenUp;

  MultiRequest(List<Line> lines, Runnable onEnd, Consumer<List<Line>> onNoMulti) {
    this.lines = new AtomicReferenceArray<>(lines.toArray(Line[]::new));
    this.onEnd = onEnd;
    this.onNoMulti = onNoMulti;
    this.unanswered = new AtomicInteger(lines.size());
  }

  void send(Transport transport, int node, Threads threads) {
    CompletableFuture<Transport.Feed> opened =
        transport.open(node, new Request("POST", "/v1/multi", outerHeaders(), body(), false));
    opened.whenComplete((feed, failure) -> {
      if (failure != null) end(failure);
      else if (feed.status() == 200) read(feed, new LineBuffer());
      else LineBuffer.whole(feed).whenComplete(this::onRefusal);
    });
    for (int id = 0; id < lines.length(); id++) watch(id, opened, threads);
  }

  private void watch(int id, CompletableFuture<Transport.Feed> opened, Threads threads) {
    lines
        .get(id)
        .answer()
        .whenComplete((response, failure) -> {
          lines.set(id, null);
          if (failure != null) isGivenUp = true;
          if (unanswered.decrementAndGet() > 0) return;
          end();
          Runnable close =
              () -> {
                if (!opened.cancel(false)) opened.thenAccept(Transport.Feed::close);
              };
          // The connection can serve again when the end of the answer has come.
          if (isGivenUp) close.run();
          else if (!isRead.isDone()) {
            Future<?> timer = threads.timer(LAST_BYTES, close);
            isRead.thenRun(() -> timer.cancel(false));
          }
        });
  }

  private List<Line> openLines() {
    return IntStream.range(0, lines.length())
        .mapToObj(lines::get)
        .filter(Objects::nonNull)
        .toList();
  }

  private void onRefusal(Response refusal, Throwable failure) {
    if (failure == null && List.of(413, 431).contains(refusal.status())) {
      isRead.complete(null);
      onNoMulti.accept(openLines());
      end();
      return;
    }
    if (failure == null) openLines().forEach(line -> line.answer().complete(refusal));
    end(failure);
  }

  private void read(Transport.Feed feed, LineBuffer buffer) {
    buffer
        .next(feed)
        .whenComplete((answers, failure) -> {
          try {
            if (failure != null || answers.isEmpty()) {
              if (failure == null && unanswered.get() == lines.length())
                openLines().forEach(line -> line.answer().complete(NO_LINE));
              end(failure);
              return;
            }
            for (String answer : answers) onAnswer(answer);
            read(feed, buffer);
          } catch (IOException | RuntimeException malformed) {
            openLines().forEach(line -> line.answer().complete(NO_LINE));
            feed.close();
            end(malformed);
          }
        });
  }

  private void end(Throwable failure) {
    isRead.complete(null);
    if (unanswered.get() > 0) {
      Throwable cause = failure == null ? new IOException("the answer lacks a line") : failure;
      openLines().forEach(line -> line.answer().completeExceptionally(cause));
    }
    end();
  }

  private void end() {
    if (hasEnded.compareAndSet(false, true)) onEnd.run();
  }

  /** The request has the stamps and the versions of types for all its lines. */
  private Map<String, String> outerHeaders() {
    StringJoiner listed = new StringJoiner(",");
    for (int id = 0; id < lines.length(); id++)
      listed.add(lines.get(id).request().headers().getOrDefault(CallStamps.HEADER, ""));
    Map<String, String> headers = new HashMap<>(Request.NO_ECHO);
    if (listed.length() >= lines.length()) headers.put(CallStamps.HEADER, listed.toString());
    String versions =
        TypeVersions.join(
            openLines().stream()
                .map(line -> line.request().headers().getOrDefault(TypeVersions.HEADER, "")));
    if (!versions.isEmpty()) headers.put(TypeVersions.HEADER, versions);
    return headers;
  }

  private String body() {
    StringWriter text =
        new StringWriter(openLines().stream().mapToInt(Line::chars).sum() + 64 * lines.length());
    try (JsonGenerator json = Fields.JSON.createGenerator(text).setRootValueSeparator(null)) {
      for (int id = 0; id < lines.length(); id++) {
        Request request = lines.get(id).requestNow();
        json.writeStartObject();
        json.writeNumberField("id", id);
        json.writeStringField("method", request.method());
        json.writeStringField("path", request.path());
        if (!request.headers().isEmpty()) {
          json.writeObjectFieldStart("headers");
          for (Map.Entry<String, String> header : request.headers().entrySet())
            if (!header.getKey().equals(CallStamps.HEADER)
                && !header.getKey().equals(TypeVersions.HEADER))
              json.writeStringField(header.getKey(), header.getValue());
          json.writeEndObject();
        }
        if (!request.body().isEmpty()) json.writeStringField("body", request.body());
        json.writeEndObject();
        json.writeRaw('\n');
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text.toString();
  }

  private void onAnswer(String line) throws IOException {
    int id = -1;
    int status = 0;
    Map<String, String> headers = new HashMap<>();
    String body = "";
    try (JsonParser parser = Fields.JSON.createParser(line)) {
      parser.nextToken();
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        parser.nextToken();
        switch (name) {
          case "id" -> id = parser.getIntValue();
          case "status" -> status = parser.getIntValue();
          case "body" -> body = parser.getText();
          case "headers" -> {
            for (String header = parser.nextFieldName();
                header != null;
                header = parser.nextFieldName()) headers.put(header, parser.nextTextValue());
          }
          default -> parser.skipChildren();
        }
      }
    }
    Line open = lines.get(id);
    if (open != null) open.answer().complete(new Response(status, headers, body));
  }
}
