package folkmoot.protocol.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import folkmoot.protocol.Internal;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * Says which keys a scan wants, in the order of their UTF-8 bytes.
 *
 * @param prefix with which all of them begin
 * @param after the last key of the previous page; it has the prefix
 * @param limit the most keys
 * @param mostBytes of keys and values together; the first one may be larger, so that a scan goes on
 * @param bounds empty for all keys with the prefix, ascending and with their values
 */
public record ScanRange(
    String prefix,
    Optional<String> after,
    int limit,
    int mostBytes,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Bounds> bounds) {
  /**
   * Narrows a scan.
   *
   * @param from the least key; empty text for no limit
   * @param to the least key that is too high
   * @param reverse true for descending order
   */
  public record Bounds(String from, Optional<String> to, boolean reverse, Content content) {
    /** Selects what a scan without bounds does. */
    public static final Bounds NONE = new Bounds("", Optional.empty(), false, Content.VALUES);

    public Bounds with(Content other) {
      return new Bounds(from, to, reverse, other);
    }
  }

  /** Says what each item has beside its key and version. */
  public enum Content {
    VALUES,
    /** Each value has no bytes. */
    KEYS,
    /** Each item has its value and its time of expiry. Only Raft groups tell that time. */
    VALUES_AND_EXPIRY,

    /**
     * Each value names a key, and the item of that key follows, if there is one. Only Raft groups
     * are scanned so.
     */
    VALUES_AND_TARGETS
  }

  /**
   * Holds one of the keys. It is equal by content.
   *
   * @param expiresAtMillis in log time, if the scan has asked for it
   * @param conflict is true if the key has siblings. A replica gives the latest as the value
   */
  public record Item(
      String key,
      long version,
      byte[] value,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> expiresAtMillis,
      @Internal @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> conflict) {
    @Internal
    public Item {}

    public Item(String key, long version, byte[] value, Optional<Long> expiresAtMillis) {
      this(key, version, value, expiresAtMillis, Optional.empty());
    }

    public Item(String key, long version, byte[] value) {
      this(key, version, value, Optional.empty());
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Item that
          && key.equals(that.key)
          && version == that.version
          && Arrays.equals(value, that.value)
          && expiresAtMillis.equals(that.expiresAtMillis)
          && conflict.equals(that.conflict);
    }

    @Override
    public int hashCode() {
      return 31 * key.hashCode() + Long.hashCode(version);
    }

    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%s at %d, %d bytes", key, version, value.length);
    }
  }

  public ScanRange {
    if (limit < 1 || mostBytes < 1)
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "%d keys, %d bytes", limit, mostBytes));
    bounds = bounds.filter(given -> !given.equals(Bounds.NONE));
  }

  /** Creates one without bounds. */
  public ScanRange(String prefix, Optional<String> after, int limit, int mostBytes) {
    this(prefix, after, limit, mostBytes, Optional.empty());
  }

  public ScanRange within(Bounds other) {
    return new ScanRange(prefix, after, limit, mostBytes, Optional.of(other));
  }

  /** Returns the key at which a scan without bounds begins. */
  public String from() {
    // Nothing comes between a key and the same with a zero behind it.
    return after.map(key -> key + '\0').orElse(prefix);
  }

  public boolean reverse() {
    return bounds.isPresent() && bounds.get().reverse();
  }

  public Content content() {
    return bounds.map(Bounds::content).orElse(Content.VALUES);
  }

  /** Returns the bytes of the least key that it wants. */
  public byte[] lower() {
    byte[] start = (reverse() ? prefix : from()).getBytes(UTF_8);
    byte[] bound = bounds.map(Bounds::from).orElse("").getBytes(UTF_8);
    return Arrays.compareUnsigned(start, bound) < 0 ? bound : start;
  }

  /** Returns the least bytes that are above all keys that it wants. */
  public byte[] upper() {
    byte[] start = prefix.getBytes(UTF_8);
    byte[] end = Arrays.copyOf(start, start.length + 1);
    end[start.length] = (byte) 0xff; // No UTF-8 has this byte.
    return least(least(end, bounds.flatMap(Bounds::to)), after.filter(key -> reverse()));
  }

  private static byte[] least(byte[] one, Optional<String> other) {
    return other
        .map(key -> key.getBytes(UTF_8))
        .filter(bytes -> Arrays.compareUnsigned(bytes, one) < 0)
        .orElse(one);
  }
}
