package folkmoot.client;

import java.util.Map;

/** Names keys by their bytes. */
public final class Range {
  private final Map<String, String> bounds;
  private final boolean isReverse;

  private Range(Map<String, String> bounds, boolean isReverse) {
    this.bounds = bounds;
    this.isReverse = isReverse;
  }

  /** Returns the keys that begin with a text. */
  public static Range prefix(String prefix) {
    return new Range(Map.of("prefix", prefix), false);
  }

  /** Returns this key and all later ones. */
  public static Range from(String first) {
    return new Range(Map.of("from", first), false);
  }

  /**
   * Returns the keys from the first one up to, but without, the second. For a range without an end,
   * use {@link #from}: nodes refuse to delete up to an empty key.
   */
  public static Range between(String from, String to) {
    return new Range(Map.of("from", from, "to", to), false);
  }

  /** Returns the same keys in the opposite order. */
  public Range reverse() {
    return new Range(bounds, !isReverse);
  }

  Call addTo(Call keys) {
    Call call = keys;
    for (Map.Entry<String, String> bound : bounds.entrySet())
      call = call.withParameter(bound.getKey(), Text.escaped(bound.getValue()));
    return call;
  }

  Call addToScan(Call scan) {
    return isReverse ? addTo(scan).withParameter("reverse", true) : addTo(scan);
  }
}
