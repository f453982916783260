package folkmoot.deploy.check;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.Served;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * An operation before it is asked.
 *
 * @param name of a key, or what the two keys of a pair begin with
 * @param pair the pair, if it is about one
 * @param isTransaction whether a transaction reads the pair, and not a scan
 * @param level of a read, and of a write in a keyspace without an order
 * @param context what such a write replaces: the context of a read; an empty one replaces nothing
 */
record PlannedOperation(
    String name,
    Optional<Pair> pair,
    boolean isTransaction,
    Action action,
    Optional<String> level,
    Optional<String> context) {
  static PlannedOperation read(String name, String level) {
    return new PlannedOperation(
        name, Optional.empty(), false, Action.READ, Optional.of(level), Optional.empty());
  }

  /** A write in a keyspace that orders them. */
  static PlannedOperation write(String name, Action action) {
    return new PlannedOperation(
        name, Optional.empty(), false, action, Optional.empty(), Optional.empty());
  }

  /** Returns a write in a keyspace that does not order them. */
  static PlannedOperation replace(String name, Action action, String level, String context) {
    return new PlannedOperation(
        name, Optional.empty(), false, action, Optional.of(level), Optional.of(context));
  }

  static PlannedOperation batch(Pair pair, Action write) {
    return onPair(pair, false, write, Optional.empty());
  }

  static PlannedOperation scan(Pair pair, String level) {
    return onPair(pair, false, Action.READ, Optional.of(level));
  }

  /** Returns a transaction that reads both keys. It promises all that a strong read does. */
  static PlannedOperation transaction(Pair pair) {
    return onPair(pair, true, Action.READ, Optional.of("strong"));
  }

  private static PlannedOperation onPair(
      Pair pair, boolean isTransaction, Action action, Optional<String> level) {
    return new PlannedOperation(
        pair.name(), Optional.of(pair), isTransaction, action, level, Optional.empty());
  }

  /** Returns the key in whose partition a history has this operation. */
  String mainKey() {
    return pair.map(Pair::mainKey).orElse(name);
  }

  String method() {
    return switch (action) {
      case Action.Read _ -> isTransaction ? "POST" : "GET";
      case Action.Delete _ -> "DELETE";
      case Action.Write _, Action.CompareAndSet _, Action.Increment _ ->
          pair.isPresent() ? "POST" : "PUT";
    };
  }

  /** Empty for none. */
  String body() {
    if (isTransaction)
      return ofBothKeys("{\"then\":[", key -> "{\"get\":{\"key\":\"" + key + "\"}}", "]}");
    if (!(action instanceof Action.Write write)) return "";
    return pair.isPresent()
        ? ofBothKeys("{\"updates\":{", key -> "\"" + key + "\":" + write.value(), "}}")
        : write.value();
  }

  private String ofBothKeys(String before, UnaryOperator<String> part, String after) {
    return pair.orElseThrow().keys().stream()
        .map(part)
        .collect(Collectors.joining(",", before, after));
  }

  String path(Workload workload) {
    String keyspace = "/v1/keyspaces/" + KeyPath.segmentOf(workload.keyspace());
    String query = "?timeout=" + workload.timeout().toMillis();
    if (isTransaction) return keyspace + "/txn" + query;
    boolean isRead = action instanceof Action.Read;
    Optional<String> asked = level.or(workload::concern);
    if (asked.isPresent()) query += "&" + KeyPath.query(isRead ? "consistency" : "w", asked.get());
    if (isRead && level.get().equals("bounded_staleness"))
      query += "&max_staleness=" + workload.maxStaleness().toMillis();
    if (pair.isEmpty()) return KeyPath.ofKeyspace(workload.keyspace(), name) + query;
    return isRead
        ? keyspace + "/keys" + query + "&limit=3&" + KeyPath.query("prefix", name)
        : keyspace + "/batch" + query;
  }

  /** What an answer to it means. */
  Told told(HttpAnswer answer, Served asked, Workload workload) {
    if (pair.isPresent()) return Told.ofPair(answer, action, asked, pair.get(), isTransaction);
    return workload.writes() == Workload.Writes.SIBLINGS
        ? Told.ofSiblings(answer, action, asked)
        : Told.by(answer, action, asked);
  }
}
