package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** Names keys, ids or the values of a sorted index by their UTF-8 bytes. */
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

  /** Returns those of these keys that are not below one. That also holds in the opposite order. */
  public Range startingAt(String least) {
    return narrowed("from", least, 1);
  }

  /**
   * Returns those of these keys that are below one. That also holds in the opposite order.
   *
   * @throws IllegalArgumentException if it is empty, since the nodes would take that for no end
   */
  public Range endingBefore(String tooHigh) {
    if (tooHigh.isEmpty())
      throw new IllegalArgumentException("a range cannot end before the empty text");
    return narrowed("to", tooHigh, -1);
  }

  /** Of two bounds on one side, that counts which lies further in this direction. */
  private Range narrowed(String side, String bound, int direction) {
    Map<String, String> narrower = new TreeMap<>(bounds);
    narrower.merge(
        side,
        bound,
        (old, given) ->
            old.isEmpty()
                    || direction
                            * Arrays.compareUnsigned(given.getBytes(UTF_8), old.getBytes(UTF_8))
                        > 0
                ? given
                : old);
    return new Range(narrower, isReverse);
  }

  /** Returns the same keys in the opposite order. */
  public Range reverse() {
    return new Range(bounds, !isReverse);
  }

  boolean isReverse() {
    return isReverse;
  }

  /** Returns the parameters of a scan, as they are before their escaping. */
  Map<String, String> parameters() {
    Map<String, String> all = new TreeMap<>(bounds);
    if (isReverse) all.put("reverse", "true");
    return all;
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
