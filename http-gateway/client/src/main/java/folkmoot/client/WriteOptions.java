package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.client.transport.BodyDigest;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.RetryRule;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Adds conditions and more to a put or a delete. Join several with {@link #and}. */
public final class WriteOptions {
  public static final WriteOptions NONE = new WriteOptions(Map.of(), Map.of());

  private final Map<String, String> headers;
  private final Map<String, String> parameters;

  private WriteOptions(Map<String, String> headers, Map<String, String> parameters) {
    this.headers = headers;
    this.parameters = parameters;
  }

  private static WriteOptions header(String name, String value) {
    return new WriteOptions(Map.of(name, value), Map.of());
  }

  /** Writes only if the key has this version. */
  public static WriteOptions ifVersion(long version) {
    return header("If-Match", "\"" + version + "\"");
  }

  /** Writes only if the key does not exist. */
  public static WriteOptions ifAbsent() {
    return header("If-None-Match", "*");
  }

  /** Lets the key of a put expire. A delete refuses it. */
  public static WriteOptions ttl(Duration lifetime) {
    return new WriteOptions(Map.of(), Map.of("ttl", Long.toString(lifetime.toMillis())));
  }

  /**
   * Names the write, so that a later call with the same key gets its answer and changes nothing.
   * Its maps and sets may have another order. A key is 1 to 255 visible ASCII characters.
   */
  public static WriteOptions idempotencyKey(String key) {
    return header(RetryRule.KEY_HEADER, key);
  }

  /** Replaces exactly the {@link Siblings} that came with this context. */
  public static WriteOptions context(String context) {
    return header("X-Causal-Context", context);
  }

  /**
   * Says how many copies must have the write, as the parameter {@code w}: {@code "all"}, for
   * example.
   */
  public static WriteOptions concern(String w) {
    return new WriteOptions(Map.of(), Map.of("w", w));
  }

  /**
   * Lets a put of a key at a stream also replace the change of that stream, which {@link
   * EventFilter#changes} shows.
   *
   * @param json the data of the change, at most 2 KiB
   */
  public static WriteOptions change(String json) {
    return new WriteOptions(Map.of(), Map.of("change", json));
  }

  /** Returns both. Of two options of one kind the second counts. */
  public WriteOptions and(WriteOptions other) {
    return new WriteOptions(both(headers, other.headers), both(parameters, other.parameters));
  }

  private static Map<String, String> both(Map<String, String> first, Map<String, String> second) {
    Map<String, String> both = new TreeMap<>(first);
    both.putAll(second);
    return both;
  }

  boolean isEmpty() {
    return headers.isEmpty() && parameters.isEmpty();
  }

  boolean hasIdempotencyKey() {
    return headers.containsKey(RetryRule.KEY_HEADER);
  }

  /** Tells whether a call of a bundle can have these options. A node refuses numbers below 1. */
  boolean fitInBundle() {
    if (isEmpty()) return true;
    boolean hasCondition = condition() != Bundle.Item.ALWAYS;
    return headers.size() == (hasCondition ? 1 : 0)
        && parameters.size() == (ttlMillis() > 0 ? 1 : 0);
  }

  long condition() {
    if (headers.containsKey("If-None-Match")) return Bundle.Item.IF_ABSENT;
    String tag = headers.get("If-Match");
    return tag == null
        ? Bundle.Item.ALWAYS
        : Math.max(Bundle.Item.ALWAYS, Long.parseLong(tag, 1, tag.length() - 1, 10));
  }

  /** Returns 0 if the key does not expire. */
  long ttlMillis() {
    String millis = parameters.get("ttl");
    return millis == null ? 0 : Long.parseLong(millis);
  }

  /**
   * Does the same for a write with values of the user, whose sets may have another order in the JVM
   * that repeats it.
   *
   * @param withSortedSets writes the body with the sets of its values in one order
   */
  Call addTo(Call write, Supplier<String> withSortedSets) {
    Call call = addTo(write);
    if (!hasIdempotencyKey()) return call;
    String sorted = withSortedSets.get();
    if (sorted.equals(write.body())) return call;
    return BodyDigest.of(sorted.getBytes(UTF_8))
        .map(digest -> call.withHeader(BodyDigest.HEADER, digest))
        .orElse(call);
  }

  Call addTo(Call write) {
    if (write.method().equals("DELETE") && parameters.containsKey("ttl"))
      throw FolkmootException.refused(
          "invalid_call", "A delete takes no ttl. To let a key expire, use Txn.extend", null);
    Call call = write;
    for (Map.Entry<String, String> header : headers.entrySet())
      call = call.withHeader(header.getKey(), header.getValue());
    for (Map.Entry<String, String> parameter : parameters.entrySet())
      call = call.withParameter(parameter.getKey(), Text.escaped(parameter.getValue()));
    return call;
  }
}
