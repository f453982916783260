package folkmoot.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Has one type for each kind of value in a CRDT keyspace.
 *
 * <p>Reads and updates use one node, unless {@code at} names {@link Consistency#MAJORITY} or {@link
 * Consistency#ALL}. No log remembers an update, so one whose answer is lost fails with the outcome
 * {@code UNKNOWN}. A key that does not exist reads as an empty value.
 */
public final class Crdt {
  private Crdt() {}

  /** A number to which all nodes add. */
  public static final class Counter {
    private final CrdtKey key;

    Counter(CrdtKey key) {
      this.key = key;
    }

    public Counter at(Consistency nodes) {
      return new Counter(key.at(nodes));
    }

    public CompletableFuture<Long> get() {
      return key.read("0", Long::valueOf);
    }

    public CompletableFuture<Void> increment(long by) {
      return key.update("increment", () -> Map.of("by", by));
    }

    /** Subtracts. A bounded counter fails with {@code oversell} beyond the rights of the node. */
    public CompletableFuture<Void> decrement(long by) {
      return key.update("decrement", () -> Map.of("by", by));
    }

    /** Gives another node rights to decrement a bounded counter. */
    public CompletableFuture<Void> grant(String nodeId, long by) {
      return key.update("grant", () -> Map.of("to", nodeId, "by", by));
    }
  }

  /** A set of JSON values. */
  public static final class ValueSet<T> {
    private final CrdtKey key;
    private final ValueType<T> type;

    ValueSet(CrdtKey key, ValueType<T> type) {
      this.key = key;
      this.type = type;
    }

    public ValueSet<T> at(Consistency nodes) {
      return new ValueSet<>(key.at(nodes), type);
    }

    public CompletableFuture<List<T>> get() {
      return key.readList(type);
    }

    public CompletableFuture<Void> add(T value) {
      return key.updateWith("add", value);
    }

    public CompletableFuture<Void> remove(T value) {
      return key.updateWith("remove", value);
    }
  }

  /** Fields with values. Of concurrent puts to one field the latest is shown. */
  public static final class FieldMap<T> {
    private final CrdtKey key;
    private final ValueType<T> type;

    FieldMap(CrdtKey key, ValueType<T> type) {
      this.key = key;
      this.type = type;
    }

    public FieldMap<T> at(Consistency nodes) {
      return new FieldMap<>(key.at(nodes), type);
    }

    public CompletableFuture<SortedMap<String, T>> get() {
      return key.read(
          "{}",
          json -> {
            SortedMap<String, T> fields = new TreeMap<>();
            Fields.of(json)
                .all()
                .forEach((name, value) -> fields.put(name, key.calls().values().read(value, type)));
            return fields;
          });
    }

    public CompletableFuture<Void> put(String field, T value) {
      return key.update(
          "put", () -> Map.of("field", field, "value", key.calls().values().raw(value)));
    }

    public CompletableFuture<Void> remove(String field) {
      return key.update("remove", () -> Map.of("field", field));
    }
  }

  /** One value, of which the latest write wins. */
  public static final class Register<T> {
    private final CrdtKey key;
    private final ValueType<T> type;

    Register(CrdtKey key, ValueType<T> type) {
      this.key = key;
      this.type = type;
    }

    public Register<T> at(Consistency nodes) {
      return new Register<>(key.at(nodes), type);
    }

    public CompletableFuture<Optional<T>> get() {
      return key.read(
          "",
          json ->
              Optional.of(json)
                  .filter(any -> !any.isEmpty())
                  .map(value -> key.calls().values().read(value, type)));
    }

    public CompletableFuture<Void> set(T value) {
      return key.updateWith("set", value);
    }
  }

  /** The values of all concurrent writes, until the next write. */
  public static final class MultiRegister<T> {
    private final CrdtKey key;
    private final ValueType<T> type;

    MultiRegister(CrdtKey key, ValueType<T> type) {
      this.key = key;
      this.type = type;
    }

    public MultiRegister<T> at(Consistency nodes) {
      return new MultiRegister<>(key.at(nodes), type);
    }

    public CompletableFuture<List<T>> get() {
      return key.readList(type);
    }

    public CompletableFuture<Void> set(T value) {
      return key.updateWith("set", value);
    }
  }

  /** A flag that stays enabled. */
  public static final class Flag {
    private final CrdtKey key;

    Flag(CrdtKey key) {
      this.key = key;
    }

    public Flag at(Consistency nodes) {
      return new Flag(key.at(nodes));
    }

    public CompletableFuture<Boolean> get() {
      return key.read("false", Boolean::valueOf);
    }

    public CompletableFuture<Void> enable() {
      return key.update("enable", Map::of);
    }
  }

  /** A text. Positions and lengths count code points. */
  public static final class SharedText {
    private final CrdtKey key;

    SharedText(CrdtKey key) {
      this.key = key;
    }

    public SharedText at(Consistency nodes) {
      return new SharedText(key.at(nodes));
    }

    public CompletableFuture<String> get() {
      return key.read("\"\"", json -> key.calls().values().read(json, String.class));
    }

    public CompletableFuture<Void> insert(int position, String text) {
      return key.update("insert", () -> Map.of("position", position, "text", text));
    }

    public CompletableFuture<Void> delete(int position, int length) {
      return key.update("delete", () -> Map.of("position", position, "length", length));
    }
  }
}
