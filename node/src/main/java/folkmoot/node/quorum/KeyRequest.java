package folkmoot.node.quorum;

import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.Level;
import folkmoot.protocol.quorum.MergePatch;
import folkmoot.protocol.quorum.ReadContext;
import folkmoot.protocol.quorum.Version;
import folkmoot.protocol.quorum.Write;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A request about one key.
 *
 * @param level that its client or its keyspace wants
 * @param value to be written; empty for a read or to delete the key
 * @param context that the client has sent
 * @param ttlMillis the lifetime of the value; 0 for none
 * @param deadlineNanos when the client must be told what is known
 */
record KeyRequest(
    ClientRequest request,
    String key,
    Level level,
    Optional<byte[]> value,
    Optional<ReadContext> context,
    long ttlMillis,
    long deadlineNanos) {

  /** The levels of requests that name none. */
  record Levels(Level read, Level write) {
    static Levels of(KeyspaceSettings settings) {
      return new Levels(QuorumStrategy.readLevel(settings), QuorumStrategy.writeLevel(settings));
    }
  }

  /** A request that cannot be met, however often it is sent. */
  static final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    private final String code;

    Refused(String code, String reason) {
      super(reason, null, false, false);
      this.code = code;
    }

    String code() {
      return code;
    }
  }

  /**
   * Reads the parameters of a request.
   *
   * @param members of the partition
   */
  static KeyRequest of(
      ClientRequest request, Levels levels, int members, ContextTokens contexts, long deadlineNanos)
      throws Refused {
    Operation.EngineCall call = (Operation.EngineCall) request.operation();
    SortedMap<String, String> given = call.parameters();
    Level level = levels.read();
    Optional<ReadContext> context = Optional.empty();
    if (call.changes()) {
      level = level(given, List.of("w"), "invalid_w", members).orElse(levels.write());
      String token = given.get("x-causal-context");
      if (token != null) {
        context = contexts.open(call.key(), token);
        if (context.isEmpty())
          throw new Refused(
              "invalid_context",
              "X-Causal-Context must be empty, or come from an answer about this key");
      }
    } else {
      level =
          level(given, List.of("consistency", "r"), "unknown_level", members).orElse(levels.read());
    }
    boolean isPut = List.of(Feature.PUT.label(), EngineType.PATCH).contains(call.verb());
    Optional<byte[]> value =
        isPut ? Optional.of(MergePatch.withoutMark(call.body())) : Optional.empty();
    return new KeyRequest(
        request, call.key(), level, value, context, ttl(given.get("ttl")), deadlineNanos);
  }

  private static long ttl(String text) throws Refused {
    if (text == null) return 0;
    long millis = text.matches("[0-9]{1,12}") ? Long.parseLong(text) : 0;
    if (millis < 1 || millis > Transaction.MAX_TTL_MILLIS)
      throw new Refused(
          "invalid_ttl", "ttl must be milliseconds from 1 to " + Transaction.MAX_TTL_MILLIS);
    return millis;
  }

  boolean isPatch() {
    return ((Operation.EngineCall) request.operation()).verb().equals(EngineType.PATCH);
  }

  /** Tells whether the value patches nested objects, too. */
  boolean isNestedPatch() {
    return isPatch() && MergePatch.isMarked(((Operation.EngineCall) request.operation()).body());
  }

  KeyRequest withValue(byte[] other) {
    return new KeyRequest(
        request, key, level, Optional.of(other), context, ttlMillis, deadlineNanos);
  }

  /** Returns the request with a longer lifetime, if it has one. */
  KeyRequest longerBy(long millis) {
    return ttlMillis == 0
        ? this
        : new KeyRequest(request, key, level, value, context, ttlMillis + millis, deadlineNanos);
  }

  Write toWrite(Dot dot, long timeMicros, long wallMicros) {
    return new Write(
        dot,
        timeMicros,
        value,
        context,
        isPatch(),
        wallMicros,
        ttlMillis == 0 ? Version.NEVER : wallMicros + 1000 * ttlMillis);
  }

  private static Optional<Level> level(
      SortedMap<String, String> given, List<String> names, String code, int members)
      throws Refused {
    List<String> used = names.stream().filter(given::containsKey).toList();
    if (used.isEmpty()) return Optional.empty();
    if (used.size() > 1)
      throw new Refused(code, String.join(" and ", used) + " mean the same: send one of them");
    try {
      Level level = Level.parse(given.get(used.get(0)));
      if (level.least(members) <= members) return Optional.of(level);
      throw new Refused(
          code, used.get(0) + " is at most " + members + ": so many copies there are");
    } catch (IllegalArgumentException unknown) {
      throw new Refused(code, used.get(0) + " " + unknown.getMessage());
    }
  }

  long id() {
    return request.requestId();
  }

  /** Tells whether the client wants to see each copy. */
  boolean isListing() {
    return ((Operation.EngineCall) request.operation()).verb().equals(Feature.REPLICAS.label());
  }
}
