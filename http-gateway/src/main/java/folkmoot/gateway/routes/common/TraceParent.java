package folkmoot.gateway.routes.common;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Holds the ids in a header {@code traceparent} (W3C Trace Context §3.2). */
public record TraceParent(String traceId, String parentId) {
  static final String HEADER = "traceparent";

  private static final Pattern VALUE =
      Pattern.compile(
          "(?!ff)[0-9a-f]{2}-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-[0-9a-f]{2}(-.*)?");

  /** Ignores an invalid value. Only versions after 00 may have further fields. */
  public static Optional<TraceParent> parse(String value) {
    Matcher fields = VALUE.matcher(value);
    if (!fields.matches() || value.startsWith("00") && fields.group(3) != null)
      return Optional.empty();
    return Optional.of(new TraceParent(fields.group(1), fields.group(2)));
  }

  /** Returns an id for a request without one. It carries the trace to the logs of other nodes. */
  String requestId() {
    return traceId + "-" + parentId;
  }
}
