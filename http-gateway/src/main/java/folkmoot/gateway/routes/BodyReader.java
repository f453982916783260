package folkmoot.gateway.routes;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.common.Body;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Reads the bodies of requests, up to the largest size that a route takes. */
final class BodyReader {
  private final ActorSystem<?> system;
  private final GatewaySettings settings;
  private final int mostBytes;

  BodyReader(ActorSystem<?> system, GatewaySettings settings, int mostBytes) {
    this.mostBytes = mostBytes;
    this.system = system;
    this.settings = settings;
  }

  /**
   * Reads the body of a request and has it answered. If the client waits to be asked for the body,
   * the first call of {@code respond} gets a {@link Body.Awaited}, and only a route that needs the
   * body is called again.
   */
  CompletionStage<HttpResponse> serve(
      HttpRequest request, Function<Body, CompletionStage<HttpResponse>> respond) {
    if (request.entity() instanceof HttpEntity.Strict strict)
      return respond.apply(new Body.Whole(strict.getData().toArrayUnsafe()));
    if (!isAwaited(request)) return read(request, mostBytes).thenCompose(respond);
    Body.Awaited awaited = new Body.Awaited(request.entity().getContentLengthOption().orElse(0));
    return respond
        .apply(awaited)
        .thenCompose(response -> {
          if (awaited.isNeeded()) return read(request, mostBytes).thenCompose(respond);
          // The connection is closed after a response that comes before the body.
          return response.status().isFailure()
              ? CompletableFuture.completedFuture(response)
              : read(request, 0).thenApply(unused -> response);
        });
  }

  /**
   * Reads a body that nobody needs, if it is on its way: many clients read no response before they
   * have sent all.
   */
  CompletionStage<Body> discard(HttpRequest request) {
    boolean isOnItsWay = !(request.entity() instanceof HttpEntity.Strict) && !isAwaited(request);
    return isOnItsWay
        ? read(request, 0)
        : CompletableFuture.completedFuture(new Body.Whole(new byte[0]));
  }

  /** How many bytes of a body are kept at most: its size, if the client tells it. */
  long size(HttpRequest request) {
    return Math.min(mostBytes, request.entity().getContentLengthOption().orElse(mostBytes));
  }

  /**
   * True if the client waits to be asked for the body. Pekko HTTP asks when the body is first read.
   */
  private static boolean isAwaited(HttpRequest request) {
    return request
        .getHeader("Expect")
        .filter(expect -> expect.value().equalsIgnoreCase("100-continue"))
        .isPresent();
  }

  /** The body, if it has at most so many bytes; more are read and forgotten. */
  private CompletionStage<Body> read(HttpRequest request, int most) {
    GatewaySettings.Server server = settings.server();
    long announced = request.entity().getContentLengthOption().orElse(0);
    boolean hopeless = announced > Math.max(most, server.maxDiscardedBytes());
    if (hopeless) return CompletableFuture.completedFuture(new Body.TooLarge(most));
    BodySink sink =
        new BodySink(
            most,
            (int) Math.min(most, announced),
            server.maxDiscardedBytes(),
            server.bodyTimeout(),
            request.getAttribute(HttpInput.ON_PIECE).orElse(() -> {}));
    return request.entity().withoutSizeLimit().getDataBytes().runWith(sink, system);
  }
}
