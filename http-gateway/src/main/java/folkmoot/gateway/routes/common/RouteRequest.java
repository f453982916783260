package folkmoot.gateway.routes.common;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.json.JsonWriter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * A route uses this class to serve a request that takes several steps. It holds the query and the
 * timeout, and turns a result, a refusal or a failure into the response. A subclass adds the
 * operations that one family of routes sends.
 */
public abstract class RouteRequest {
  protected final RouteDependencies shared;
  protected final RequestInfo info;
  protected final Duration timeout;
  private final ServiceQuery query;

  /**
   * Reads the timeout. A route that checks other parameters first creates its request after them.
   *
   * @throws BadRequest if the parameter {@code timeout} is not valid
   */
  protected RouteRequest(RouteDependencies shared, RequestInfo info, ServiceQuery query)
      throws BadRequest {
    this.shared = shared;
    this.info = info;
    this.query = query;
    this.timeout = query.timeout(shared.settings().waits());
  }

  public RouteDependencies shared() {
    return shared;
  }

  public RequestInfo info() {
    return info;
  }

  public ServiceQuery query() {
    return query;
  }

  public Duration timeout() {
    return timeout;
  }

  /** Returns the time for a step that begins now, and that does not take {@link #options}. */
  public Duration left() {
    return shared.submitter().left(info, timeout);
  }

  /**
   * Returns the options for its operations, from its timeout and its headers.
   *
   * @throws BadRequest if the header {@code X-Forward} or the session token is not valid
   */
  public RequestOptions options() throws BadRequest {
    return shared.submitter().options(info, timeout);
  }

  /** Reads a body that may have the known fields. Refusals of its content get the code. */
  public JsonFields fields(byte[] body, String code, String... known) throws BadRequest {
    return JsonFields.of(body, code, shared.settings().limits().maxJsonDepth(), known);
  }

  /** Goes on in a thread of the pool, so that the gateway actor does not spend its time on it. */
  public <T> CompletionStage<HttpResponse> after(CompletionStage<T> awaited, Continuation<T> then) {
    return awaited.thenComposeAsync(
        value -> then.respond(value, info, shared.responses()), shared.system().executionContext());
  }

  public CompletionStage<HttpResponse> answer(int status, JsonWriter body, HttpHeader... more) {
    return CompletableFuture.completedFuture(shared.responses().json(info, status, body, more));
  }

  public CompletionStage<HttpResponse> refusal(BadRequest refusal) {
    return CompletableFuture.completedFuture(shared.responses().refusal(info, refusal));
  }

  /** Answers with the usual error for an operation that has failed. */
  public CompletionStage<HttpResponse> failure(Answer answer) {
    return CompletableFuture.completedFuture(shared.answers().failure(info, answer));
  }

  /** Answers that a limit is reached. */
  public CompletionStage<HttpResponse> busy(String limit) {
    return CompletableFuture.completedFuture(shared.answers().busy(info, limit, 1));
  }
}
