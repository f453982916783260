package folkmoot.client.tracing;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Holds the two headers of W3C Trace Context, and that of W3C Baggage. Empty text stands for none.
 *
 * @param tracestate loses its last members until it has at most 512 characters (§3.3.1.5)
 * @param baggage keeps the members that fit into 2 048 bytes. Many servers refuse a request whose
 *     headers have 8 KiB together, and baggage must not fail a call
 */
public record TraceContext(String traceparent, String tracestate, String baggage) {
  public static final String PARENT_HEADER = "traceparent";
  public static final String STATE_HEADER = "tracestate";
  public static final String BAGGAGE_HEADER = "baggage";
  private static final int MAX_STATE_CHARS = 512;
  private static final int MAX_BAGGAGE_BYTES = 2048;
  private static final int PARENT_CHARS = 55;

  /**
   * A later version of a traceparent may have further fields, which a reader skips (§3.2.4). The
   * baggage is stored as such a field, so that releases without baggage read the rest.
   */
  private static final String VERSION_WITH_BAGGAGE = "fe";

  /** OpenTelemetry would log a stack trace for each such member, which any stranger can send. */
  private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?![0-9A-Fa-f]{2})");

  public TraceContext {
    if (tracestate.length() > MAX_STATE_CHARS)
      tracestate =
          tracestate.substring(0, Math.max(0, tracestate.lastIndexOf(',', MAX_STATE_CHARS)));
    if (!baggage.isEmpty()) baggage = withinLimit(baggage);
  }

  public TraceContext(String traceparent, String tracestate) {
    this(traceparent, tracestate, "");
  }

  private static String withinLimit(String baggage) {
    StringJoiner kept = new StringJoiner(",");
    for (String given : baggage.split(",", -1)) {
      String member = given.strip();
      if (!member.isEmpty()
          && kept.length() + Math.min(1, kept.length()) + member.length() <= MAX_BAGGAGE_BYTES
          && !BROKEN_ESCAPE.matcher(member).find(member.indexOf('=') + 1)
          && member.chars().allMatch(TraceContext::isAllowedInBaggage)) kept.add(member);
    }
    return kept.toString();
  }

  /** OpenTelemetry would log a warning for each quote or backslash in a property. */
  private static boolean isAllowedInBaggage(int character) {
    return character >= ' ' && character <= '~' && character != '"' && character != '\\';
  }

  /** Reads what {@link #text} has written. */
  public static TraceContext of(String text) {
    int end = text.indexOf(' ');
    String parent = end < 0 ? text : text.substring(0, end);
    String state = end < 0 ? "" : text.substring(end + 1);
    return parent.startsWith(VERSION_WITH_BAGGAGE) && parent.length() > PARENT_CHARS
        ? new TraceContext(
            "00" + parent.substring(2, PARENT_CHARS), state, parent.substring(PARENT_CHARS + 1))
        : new TraceContext(parent, state);
  }

  /** Returns the form in which nodes send and store it. */
  public String text() {
    String parent =
        baggage.isEmpty() || traceparent.length() != PARENT_CHARS
            ? traceparent
            : VERSION_WITH_BAGGAGE + traceparent.substring(2) + '-' + baggage.replace(" ", "%20");
    return tracestate.isEmpty() ? parent : parent + ' ' + tracestate;
  }

  public Map<String, String> headers() {
    if (tracestate.isEmpty() && baggage.isEmpty()) return Map.of(PARENT_HEADER, traceparent);
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put(PARENT_HEADER, traceparent);
    if (!tracestate.isEmpty()) headers.put(STATE_HEADER, tracestate);
    if (!baggage.isEmpty()) headers.put(BAGGAGE_HEADER, baggage);
    return headers;
  }
}
