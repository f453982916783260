package folkmoot.gateway.routes.common;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpHeader;

/** What every answer bears, the server's own refusals included. */
public final class CommonHeaders {
  private static final String EXPOSED =
      "ETag, Retry-After, Idempotent-Replay, X-Request-Id, X-Served-By, X-Leader-Id, X-Effective-Consistency,"
          + " X-Consistency-Scope, X-Session-Token, X-Causal-Context, X-Staleness-Ms, X-Served-Region, Warning";

  private final List<HttpHeader> always;
  private final List<HttpHeader> preflight;

  public CommonHeaders(String allowOrigin) {
    List<HttpHeader> headers = new ArrayList<>();
    headers.add(new PlainHeader("Access-Control-Allow-Origin", allowOrigin));
    headers.add(new PlainHeader("Access-Control-Expose-Headers", EXPOSED));
    if (!allowOrigin.equals("*")) headers.add(new PlainHeader("Vary", "Origin"));
    // With an ETag a browser would else keep the value, and ask again with If-None-Match.
    headers.add(new PlainHeader("Cache-Control", "no-store"));
    this.always = List.copyOf(headers);
    this.preflight =
        List.of(
            new PlainHeader(
                "Access-Control-Allow-Headers",
                "Content-Type, X-Request-Id, X-Forward, X-Client-Id, X-Session-Token, Idempotency-Key,"
                    + " X-Attempt-Age, X-Call-Stamp, X-Body-Digest, X-Type-Versions, If-Match, If-None-Match, Last-Event-ID, Authorization, traceparent, tracestate, baggage, Prefer, "
                    + String.join(", ", RequestInfo.NOT_OFFERED)),
            new PlainHeader("Access-Control-Max-Age", "600"));
  }

  /** On every answer. */
  public List<HttpHeader> always() {
    return always;
  }

  /**
   * On the answer to OPTIONS, besides.
   *
   * @param methods that are there, OPTIONS included
   */
  List<HttpHeader> preflight(String methods) {
    List<HttpHeader> headers = new ArrayList<>(preflight);
    headers.add(new PlainHeader("Allow", methods));
    headers.add(new PlainHeader("Access-Control-Allow-Methods", methods));
    return headers;
  }
}
