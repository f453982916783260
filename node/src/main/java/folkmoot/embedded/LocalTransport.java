package folkmoot.embedded;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import folkmoot.gateway.PekkoStages;
import folkmoot.gateway.routes.common.InnerRequests;
import folkmoot.gateway.routes.common.PlainHeader;
import folkmoot.node.RunningNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.util.ByteString;

/**
 * Gives the requests of a client to the routes of the node in this process, also after its
 * restarts.
 */
@SuppressWarnings({
  "FutureReturnValueIgnored",
  "CollectionUndefinedEquality"
}) // Futures count by identity.
final class LocalTransport implements Transport {
  private static final HttpRequest SENDER =
      HttpRequest.create().addAttribute(InnerRequests.IS_TRUSTED, true);
  private static final int MAX_BODY_BYTES = 64 << 20;

  private volatile Start start;

  /** One start of the node. Actors that end answer nothing, so it fails what is open then. */
  private static final class Start {
    final RunningNode node;
    final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();
    volatile boolean hasEnded;

    Start(RunningNode node) {
      this.node = node;
    }

    <T> CompletableFuture<T> ask(Supplier<CompletionStage<T>> request) {
      if (hasEnded)
        return CompletableFuture.failedFuture(new NotSent("the node is starting again", null));
      CompletableFuture<T> answer = new CompletableFuture<>();
      open.add(answer);
      answer.whenComplete((value, failure) -> open.remove(answer));
      try {
        request
            .get()
            .whenComplete((value, failure) -> {
              if (failure == null) answer.complete(value);
              else answer.completeExceptionally(failure);
            });
      } catch (RuntimeException failed) {
        answer.completeExceptionally(failed);
      }
      if (hasEnded) end();
      return answer;
    }

    void end() {
      hasEnded = true;
      open.forEach(answer -> answer.completeExceptionally(new IOException("the node has stopped")));
    }

    CompletionStage<HttpResponse> answer(Request request) {
      List<HttpHeader> headers = new ArrayList<>();
      request.headers().forEach((name, value) -> headers.add(new PlainHeader(name, value)));
      return node.answer(
          InnerRequests.of(
              SENDER,
              HttpMethods.lookup(request.method()).orElseThrow(),
              request.path(),
              headers,
              request.body()));
    }

    CompletionStage<Response> whole(HttpResponse response) {
      CompletionStage<HttpEntity.Strict> content =
          response.entity() instanceof HttpEntity.Strict strict
              ? CompletableFuture.completedFuture(strict)
              : PekkoStages.direct(
                  response.entity().toStrict(30_000, MAX_BODY_BYTES, node.system()));
      Map<String, String> headers = headersOf(response);
      return content.thenApply(body ->
          new Response(
              response.status().intValue(),
              headers,
              body.getData().decodeString(StandardCharsets.UTF_8)));
    }

    static Map<String, String> headersOf(HttpResponse response) {
      Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      response.getHeaders().forEach(header -> headers.put(header.name(), header.value()));
      return headers;
    }

    Feed feed(HttpResponse response) {
      SinkQueueWithCancel<ByteString> parts =
          response.entity().getDataBytes().runWith(Sink.queue(), node.system());
      return new Feed() {
        @Override
        public int status() {
          return response.status().intValue();
        }

        @Override
        public Map<String, String> headers() {
          return headersOf(response);
        }

        @Override
        public CompletableFuture<Optional<byte[]>> next() {
          return ask(() ->
              PekkoStages.direct(parts.pull()).thenApply(part -> part.map(ByteString::toArray)));
        }

        @Override
        public void close() {
          parts.cancel();
        }
      };
    }
  }

  ActorSystem<?> system() {
    return start.node.system();
  }

  void connect(RunningNode node) {
    Start next = new Start(node);
    PekkoStages.termination(node.system()).whenComplete((done, failure) -> next.end());
    start = next;
  }

  @Override
  public int nodes() {
    return 1;
  }

  @Override
  public CompletableFuture<Response> send(int node, Request request) {
    Start now = start;
    return now.ask(() -> now.answer(request.withoutEcho()).thenCompose(now::whole));
  }

  @Override
  public Bundling bundling() {
    return Bundling.ALWAYS;
  }

  @Override
  public CompletableFuture<Response> send(
      int node, Bundle.Attempt attempt, Consumer<Bundle.Results> onResults) {
    Start now = start;
    return now.ask(() -> now.node.answer(attempt, onResults).thenCompose(now::whole));
  }

  @Override
  public CompletableFuture<Feed> open(int node, Request request) {
    Start now = start;
    CompletableFuture<Feed> feed = new CompletableFuture<>();
    now.ask(() -> now.answer(request).thenApply(now::feed))
        .whenComplete((opened, failure) -> {
          if (failure != null) feed.completeExceptionally(failure);
          else if (!feed.complete(opened)) opened.close();
        });
    return feed;
  }

  @Override
  public void close() {}
}
