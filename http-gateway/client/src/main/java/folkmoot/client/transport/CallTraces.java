package folkmoot.client.transport;

import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes and reads the header that has the {@code traceparent} of each command of a bundle. It is
 * no part of the bundle's digest.
 */
public final class CallTraces {
  public static final String HEADER = "X-Call-Traces";

  /** Of one bundle. They take less than 2 KiB, which proxies allow. */
  public static final int MAX_TRACES = 32;

  /** This position has the value {@link #UNSAMPLED} if no command without an entry is sampled. */
  public static final int ALL_OTHERS = 999;

  public static final String UNSAMPLED = "unsampled";

  private static final Pattern ENTRY = Pattern.compile("\\s*([0-9]{1,3})=(\\S+)\\s*");

  private CallTraces() {}

  /** Takes each traceparent by the position of its call. */
  public static String write(Map<Integer, String> traces) {
    StringJoiner header = new StringJoiner(",");
    traces.forEach((position, traceparent) -> header.add(position + "=" + traceparent));
    return header.toString();
  }

  /** Ignores the entries that are malformed or too many. */
  public static Map<Integer, String> read(String header) {
    Map<Integer, String> traces = new TreeMap<>();
    for (String entry : header.split(",", -1)) {
      Matcher fields = ENTRY.matcher(entry);
      if (fields.matches() && traces.size() <= MAX_TRACES)
        traces.put(Integer.valueOf(fields.group(1)), fields.group(2));
    }
    return traces;
  }
}
