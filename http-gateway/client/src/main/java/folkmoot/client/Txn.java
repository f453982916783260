package folkmoot.client;

import com.fasterxml.jackson.databind.util.RawValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Describes a transaction. If all its conditions hold, the steps of {@link #then} are done, and
 * else those of {@link #otherwise}.
 *
 * <pre>{@code
 * Txn.when(Txn.value("stock", Txn.Is.GE, 1)).then(Txn.increment("stock", -1)).otherwise(Txn.get("stock"))
 * }</pre>
 */
public final class Txn {
  /**
   * Lists how a value is compared. Only numbers with numbers and strings with strings have an
   * order.
   */
  public enum Is {
    EQ,
    NE,
    LT,
    LE,
    GT,
    GE
  }

  /** Holds a condition on the state before the transaction. */
  public static final class Condition {
    private final Part part;

    private Condition(Part part) {
      this.part = part;
    }
  }

  /** Holds a step, which sees the steps before it. */
  public static final class Step {
    private final String verb;
    private final Part part;

    private Step(String verb, Part part) {
      this.verb = verb;
      this.part = part;
    }
  }

  private record Part(String key, Function<Function<Object, String>, Map<String, Object>> more) {
    Map<String, Object> fields(Function<Object, String> json) {
      Map<String, Object> fields = new HashMap<>(more.apply(json));
      fields.put("key", key);
      return fields;
    }
  }

  private final List<Condition> conditions;
  private final List<Step> then;
  private final List<Step> otherwise;

  private Txn(List<Condition> conditions, List<Step> then, List<Step> otherwise) {
    this.conditions = conditions;
    this.then = then;
    this.otherwise = otherwise;
  }

  /** Begins a transaction. Without conditions it always succeeds. */
  public static Txn when(Condition... conditions) {
    return new Txn(List.of(conditions), List.of(), List.of());
  }

  /** Adds steps for the case that all conditions hold. */
  public Txn then(Step... steps) {
    return new Txn(conditions, Stream.concat(then.stream(), Stream.of(steps)).toList(), otherwise);
  }

  /** Adds steps for the other case. */
  public Txn otherwise(Step... steps) {
    return new Txn(conditions, then, Stream.concat(otherwise.stream(), Stream.of(steps)).toList());
  }

  /**
   * Returns a transaction that does nothing unless this condition holds, too.
   *
   * @throws IllegalStateException if it has steps for the other case
   */
  public Txn onlyIf(Condition condition) {
    if (!otherwise.isEmpty())
      throw new IllegalStateException("The transaction must have no steps for otherwise");
    return new Txn(
        Stream.concat(conditions.stream(), Stream.of(condition)).toList(), then, otherwise);
  }

  public static Condition exists(String key) {
    return new Condition(new Part(key, json -> Map.of("op", "exists")));
  }

  public static Condition absent(String key) {
    return new Condition(new Part(key, json -> Map.of("op", "absent")));
  }

  /** Holds if the key has this version. A missing key has version 0. */
  public static Condition version(String key, long version) {
    return new Condition(new Part(key, json -> Map.of("version", version)));
  }

  public static Condition value(String key, Is is, Object value) {
    return new Condition(
        new Part(
            key,
            json ->
                Map.of(
                    "op",
                    is.name().toLowerCase(Locale.ROOT),
                    "value",
                    new RawValue(json.apply(value)))));
  }

  public static Step get(String key) {
    return new Step("get", new Part(key, json -> Map.of()));
  }

  public static Step put(String key, Object value) {
    return new Step("put", new Part(key, json -> Map.of("value", new RawValue(json.apply(value)))));
  }

  public static Step put(String key, Object value, Duration ttl) {
    return new Step(
        "put",
        new Part(
            key, json -> Map.of("value", new RawValue(json.apply(value)), "ttl", ttl.toMillis())));
  }

  public static Step delete(String key) {
    return new Step("delete", new Part(key, json -> Map.of()));
  }

  public static Step increment(String key, long by) {
    return new Step("increment", new Part(key, json -> Map.of("by", by)));
  }

  /** Changes only the lifetime of a key. */
  public static Step extend(String key, Duration ttl) {
    return new Step("extend", new Part(key, json -> Map.of("ttl", ttl.toMillis())));
  }

  boolean mayWrite() {
    return Stream.concat(then.stream(), otherwise.stream())
        .anyMatch(step -> !step.verb.equals("get"));
  }

  Optional<String> anyKey() {
    return Stream.concat(then.stream(), otherwise.stream())
        .map(step -> step.part.key())
        .findFirst();
  }

  /** Returns the body, in which the given function has written the values. */
  String body(Function<Object, String> json) {
    return Values.plain(
        Map.of(
            "compare", conditions.stream().map(condition -> condition.part.fields(json)).toList(),
            "then", steps(then, json),
            "else", steps(otherwise, json)));
  }

  private static List<?> steps(List<Step> steps, Function<Object, String> json) {
    return steps.stream().map(step -> Map.of(step.verb, step.part.fields(json))).toList();
  }
}
