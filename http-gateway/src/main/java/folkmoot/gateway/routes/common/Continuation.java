package folkmoot.gateway.routes.common;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Goes on with a request when something that it has waited for has arrived. */
@FunctionalInterface
public interface Continuation<T> {
  CompletionStage<HttpResponse> apply(T value) throws BadRequest;

  /** Goes on, and turns a refusal into its response. */
  default CompletionStage<HttpResponse> respond(T value, RequestInfo request, Responses responses) {
    try {
      return apply(value);
    } catch (BadRequest refusal) {
      return CompletableFuture.completedFuture(responses.refusal(request, refusal));
    }
  }
}
