package folkmoot.gateway.routes.bundle;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.common.AnswerParts;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.heap.Share;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Serves the routes below {@code /v1/keyspaces/{keyspace}/bundles}. */
public final class BundleRoute {
  /** Counts the calls of bundles for the limits and the metrics of the node. */
  public interface Accounts {
    void admitted(RequestInfo request, int calls);

    void answered(Bundle.Verb verb, int status, long nanos);

    /** Tells whether the node has room for more answers that their clients have not taken. */
    boolean hasRoom();

    /** Adds to the bytes of those answers. */
    void hold(long bytes);

    /** Adds to the bytes of the requests that the node has admitted. */
    void holdRequest(long bytes);
  }

  private final RouteDependencies shared;
  private final Accounts accounts;
  private final List<HttpHeader> served;

  public BundleRoute(RouteDependencies shared, Accounts accounts) {
    this.shared = shared;
    this.accounts = accounts;
    this.served = List.of(Responses.header("X-Served-By", shared.responses().self()));
  }

  /** Returns the path that takes a bundle. */
  public static String target(Bundle bundle) {
    String name = URLEncoder.encode(bundle.keyspace(), StandardCharsets.UTF_8).replace("+", "%20");
    return "/v1/keyspaces/" + name + "/bundles/" + bundle.kind().label();
  }

  public CompletionStage<HttpResponse> serve(RequestInfo request, Body body) throws BadRequest {
    request.route().requireMethod(request.method());
    if (request.keyspace().isEmpty())
      throw new BadRequest(503, "This node does not know the keyspaces yet", "unavailable");
    if (shared
        .behind()
        .keyspaces()
        .types()
        .of(request.keyspace().get())
        .filter(EngineType::hasBundles)
        .isEmpty()) throw BadRequest.bad("Bundles need a keyspace of Raft groups", "not_offered");
    GatewaySettings.Waits waits = shared.settings().waits();
    BundleRequest bundle =
        body instanceof Body.Calls calls
            ? BundleRequest.of(calls.attempt(), waits)
            : BundleRequest.of(request, body, waits);
    boolean mayAnswerMuch = !request.writes() || request.route() == Route.COMMAND_BUNDLE;
    if (mayAnswerMuch && !accounts.hasRoom())
      return CompletableFuture.completedFuture(
          shared.answers().busy(request, Share.UNSENT_RESPONSES));
    List<CompletableFuture<Bundle.Results>> parts =
        new BundleRun(shared, accounts, request, bundle).start();
    return body instanceof Body.Calls calls
        ? passOn(parts, calls.onResults())
        : respond(request, bundle, parts);
  }

  private static CompletionStage<HttpResponse> passOn(
      List<CompletableFuture<Bundle.Results>> parts, Consumer<Bundle.Results> onResults) {
    return allOf(parts.stream().map(part -> part.thenAccept(onResults)).toList())
        .thenApply(all -> HttpResponse.create());
  }

  private static CompletableFuture<Void> allOf(List<? extends CompletableFuture<?>> parts) {
    return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new));
  }

  private CompletionStage<HttpResponse> respond(
      RequestInfo request, BundleRequest bundle, List<CompletableFuture<Bundle.Results>> parts) {
    if (parts.size() == 1)
      return parts.get(0).thenApply(only -> whole(request, BundleCodec.write(only)));
    CompletableFuture<Void> all = allOf(parts);
    return AnswerParts.due(shared.system(), all)
        .thenApply(ready -> {
          if (!all.isDone()) {
            holdUntil(all, bundle);
            return streamed(request, parts);
          }
          ByteArrayOutputStream frames = new ByteArrayOutputStream();
          for (CompletableFuture<Bundle.Results> part : parts)
            frames.writeBytes(BundleCodec.write(part.join()));
          return whole(request, frames.toByteArray());
        });
  }

  /** Admission control counts a request only until the head of its response. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback only keeps count.
  private void holdUntil(CompletableFuture<Void> all, BundleRequest bundle) {
    long bytes = bundle.items().stream().mapToLong(BundleCodec::mostBytes).sum();
    accounts.holdRequest(bytes);
    all.whenComplete((done, failure) -> accounts.holdRequest(-bytes));
  }

  private HttpResponse whole(RequestInfo request, byte[] frames) {
    return shared
        .responses()
        .bytes(request, 200, ContentTypes.APPLICATION_OCTET_STREAM, frames, served);
  }

  /** Sends each part when it is there, so that a partition without a leader delays no other. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callbacks only keep count.
  private HttpResponse streamed(
      RequestInfo request, List<CompletableFuture<Bundle.Results>> parts) {
    CompletableFuture<Void> isOver = new CompletableFuture<>();
    List<CompletionStage<ByteString>> frames = new ArrayList<>();
    for (CompletableFuture<Bundle.Results> part : parts)
      frames.add(
          part.thenApply(results -> {
            byte[] frame = BundleCodec.write(results);
            accounts.hold(frame.length);
            isOver.thenRun(() -> accounts.hold(-frame.length));
            return ByteString.fromArrayUnsafe(frame);
          }));
    Source<ByteString, ?> content =
        AnswerParts.stream(
            shared.system(),
            Source.from(frames)
                .mapAsyncUnordered(frames.size(), frame -> frame)
                .batch(frames.size(), frame -> frame, ByteString::concat),
            () -> isOver.complete(null));
    return shared
        .responses()
        .streamed(
            request, HttpEntities.create(ContentTypes.APPLICATION_OCTET_STREAM, content), served);
  }
}
