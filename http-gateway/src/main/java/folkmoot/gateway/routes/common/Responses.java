package folkmoot.gateway.routes.common;

import folkmoot.gateway.json.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.util.ByteString;

/** Responses with the headers that all of them bear. */
public final class Responses {
  public static final String NOT_APPLIED = "not_applied";

  private final CommonHeaders common;
  private final String self;

  public Responses(CommonHeaders common, String self) {
    this.common = common;
    this.self = self;
  }

  /** The node that this gateway belongs to. */
  public String self() {
    return self;
  }

  /** A JSON answer that this gateway gives itself. */
  public HttpResponse json(RequestInfo request, int status, JsonWriter body, HttpHeader... more) {
    return json(request, status, body, List.of(header("X-Served-By", self)), more);
  }

  /** A JSON answer with {@code served}, the headers that tell who gave it. */
  public HttpResponse json(
      RequestInfo request,
      int status,
      JsonWriter body,
      List<HttpHeader> served,
      HttpHeader... more) {
    return bytes(request, status, ContentTypes.APPLICATION_JSON, body.toBytes(), served, more);
  }

  /** An answer with any content. */
  public HttpResponse bytes(
      RequestInfo request,
      int status,
      ContentType type,
      byte[] body,
      List<HttpHeader> served,
      HttpHeader... more) {
    List<HttpHeader> headers = new ArrayList<>(12);
    headers.addAll(common.always());
    headers.add(header("X-Request-Id", request.requestId()));
    headers.addAll(served);
    headers.addAll(List.of(more));
    boolean isRefusal = status / 100 == 4 && type.equals(ContentTypes.APPLICATION_JSON);
    byte[] told = isRefusal ? Idempotency.withAdvice(request, body) : body;
    return HttpResponse.create()
        .withStatus(status)
        .withHeaders(headers)
        .withEntity(HttpEntities.create(type, ByteString.fromArrayUnsafe(told)));
  }

  /** An answer that goes on. */
  public HttpResponse streamed(
      RequestInfo request, ResponseEntity content, List<HttpHeader> served) {
    List<HttpHeader> headers = new ArrayList<>(12);
    headers.addAll(common.always());
    headers.add(header("X-Request-Id", request.requestId()));
    headers.addAll(served);
    return HttpResponse.create().withHeaders(headers).withEntity(content);
  }

  /** What the client has is what there is: no content (RFC 9110 §15.4.5). */
  HttpResponse notModified(RequestInfo request, List<HttpHeader> served, HttpHeader etag) {
    List<HttpHeader> headers = new ArrayList<>(12);
    headers.addAll(common.always());
    headers.add(header("X-Request-Id", request.requestId()));
    headers.addAll(served);
    headers.add(etag);
    return HttpResponse.create()
        .withStatus(304)
        .withHeaders(headers)
        .withEntity(HttpEntities.EMPTY);
  }

  /** The answer to OPTIONS, also where there is nothing. */
  public HttpResponse preflight(RequestInfo request) {
    HttpHeader[] headers = common.preflight(request.route().methods()).toArray(HttpHeader[]::new);
    List<HttpHeader> served = List.of(header("X-Served-By", self));
    return bytes(request, 200, ContentTypes.TEXT_PLAIN_UTF8, new byte[0], served, headers);
  }

  public HttpResponse refusal(RequestInfo request, BadRequest refusal) {
    JsonWriter body = error(refusal.getMessage(), refusal.code());
    if (!refusal.offered().isEmpty()) body.list("offered", refusal.offered());
    if (refusal.refusesIdempotencyKey()) body.field("header", "Idempotency-Key");
    boolean aboutData = refusal.status() != 404 && refusal.status() != 405;
    Optional<String> hint = aboutData ? Optional.empty() : Keys.slashHint(request.target().path());
    refusal.detail().or(() -> hint).ifPresent(detail -> body.field("detail", detail));
    boolean unserved = refusal.status() == 503;
    if (unserved || request.writes() && aboutData) body.field("outcome", NOT_APPLIED);
    return json(
        request, refusal.status(), body, refusal.header().stream().toArray(HttpHeader[]::new));
  }

  public static JsonWriter error(String error, String code) {
    return new JsonWriter(160).field("error", error).field("code", code);
  }

  public static HttpHeader header(String name, String value) {
    return new PlainHeader(name, value);
  }

  /** Returns the 404 for a keyspace that does not exist. */
  public HttpResponse noKeyspace(RequestInfo request, String name) {
    JsonWriter body = error("Keyspace not found", "keyspace_not_found").field("name", name);
    if (request.writes()) body.field("outcome", NOT_APPLIED);
    return json(request, 404, body);
  }
}
