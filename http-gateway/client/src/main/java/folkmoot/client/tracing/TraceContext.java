package folkmoot.client.tracing;

import java.util.Map;

/**
 * Holds the two headers of W3C Trace Context.
 *
 * @param tracestate empty text for none. It loses its last members until it has at most 512
 *     characters (§3.3.1.5)
 */
public record TraceContext(String traceparent, String tracestate) {
  public static final String PARENT_HEADER = "traceparent";
  public static final String STATE_HEADER = "tracestate";
  private static final int MAX_STATE_CHARS = 512;

  public TraceContext {
    if (tracestate.length() > MAX_STATE_CHARS)
      tracestate =
          tracestate.substring(0, Math.max(0, tracestate.lastIndexOf(',', MAX_STATE_CHARS)));
  }

  /** Reads what {@link #text} has written. */
  public static TraceContext of(String text) {
    int end = text.indexOf(' ');
    return end < 0
        ? new TraceContext(text, "")
        : new TraceContext(text.substring(0, end), text.substring(end + 1));
  }

  /** Returns the form in which nodes send and store it. */
  public String text() {
    return tracestate.isEmpty() ? traceparent : traceparent + ' ' + tracestate;
  }

  public Map<String, String> headers() {
    return tracestate.isEmpty()
        ? Map.of(PARENT_HEADER, traceparent)
        : Map.of(PARENT_HEADER, traceparent, STATE_HEADER, tracestate);
  }
}
