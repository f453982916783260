package folkmoot.gateway.routes.common;

import folkmoot.gateway.GatewaySettings;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Bound;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * What the query of a request about keys asks for. Every parameter is checked on every method, also
 * where it changes nothing.
 */
public record Parameters(
    Optional<ReadLevel> level,
    Optional<WriteConcern> concern,
    Optional<Long> ttlMillis,
    Optional<Long> maxStalenessMillis,
    Optional<Long> maxLag,
    Optional<String> region,
    Duration timeout) {
  /** For one key. */
  public static final List<String> KEY =
      List.of("consistency", "w", "timeout", "ttl", "max_staleness", "max_lag", "region");

  /** For a batch. */
  public static final List<String> BATCH = List.of("w", "timeout");

  /** For the catalog. */
  static final List<String> CATALOG = List.of("timeout");

  private static final List<String> OF_SOME_KEYSPACES = List.of("r");

  public static Parameters of(Target target, List<String> known, GatewaySettings.Waits waits)
      throws BadRequest {
    Optional<ReadLevel> level = Optional.empty();
    Optional<WriteConcern> concern = Optional.empty();
    Optional<Long> ttl = Optional.empty();
    Optional<Long> maxStaleness = Optional.empty();
    Optional<Long> maxLag = Optional.empty();
    Optional<String> region = Optional.empty();
    Duration timeout = waits.defaultTimeout();
    for (Map.Entry<String, String> parameter : target.parameters().entrySet()) {
      requireKnown(parameter.getKey(), known);
      switch (parameter.getKey()) {
        case "consistency" -> level = Optional.of(Levels.parse(parameter.getValue()));
        case "w" -> concern = Optional.of(concern(parameter.getValue()));
        case "ttl" -> ttl = Optional.of(ttl(parameter.getValue()));
        case "max_staleness" -> maxStaleness = Optional.of(Bounds.millis(parameter.getValue()));
        case "max_lag" -> maxLag = Optional.of(Bounds.entries(parameter.getValue()));
        case "region" -> region = Optional.of(Regions.parse(parameter.getValue()));
        case "timeout" -> timeout = timeout(parameter.getValue(), waits.maxTimeout());
        default -> {} // The caller reads it.
      }
    }
    return new Parameters(level, concern, ttl, maxStaleness, maxLag, region, timeout);
  }

  /** Returns those of a write whose concern no client chooses. */
  public static Parameters awaiting(WriteConcern concern, Duration timeout) {
    return new Parameters(
        Optional.empty(),
        Optional.of(concern),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        timeout);
  }

  /** What a write awaits: as its request says, else its keyspace, else this node. */
  public WriteConcern concern(Optional<Keyspace> keyspace, GatewaySettings.Quorums ofNode) {
    return concern.orElseGet(() -> usualConcern(keyspace, ofNode));
  }

  /** Returns what a write awaits whose request says nothing of it. */
  public static WriteConcern usualConcern(
      Optional<Keyspace> keyspace, GatewaySettings.Quorums ofNode) {
    return keyspace
        .flatMap(known -> known.settings().concern())
        .map(QuorumSize::parse)
        .orElse(ofNode.write())
        .concern();
  }

  /** How stale a read at this level may be. */
  public Optional<Bound> bound(ReadLevel of) throws BadRequest {
    return Bounds.of(of, maxStalenessMillis, maxLag);
  }

  /**
   * Names the parameters that a method on a key does not use. They are not refused, since programs
   * send one query with all methods.
   */
  public HttpResponse withWarning(String method, HttpResponse response) {
    StringJoiner unused = new StringJoiner(", ");
    if (method.equals("GET")) {
      if (concern.isPresent()) unused.add("w");
    } else {
      if (level.isPresent()) unused.add("consistency");
      if (maxStalenessMillis.isPresent()) unused.add("max_staleness");
      if (maxLag.isPresent()) unused.add("max_lag");
      if (region.isPresent()) unused.add("region");
    }
    if (ttlMillis.isPresent() && !method.equals("PUT")) unused.add("ttl");
    if (unused.length() == 0) return response;
    return Warning.add(response, "No effect on " + method + ": " + unused);
  }

  /** Refuses every parameter. */
  public static void requireNone(Target target) throws BadRequest {
    for (String name : target.parameters().keySet()) requireKnown(name, List.of());
  }

  public static void requireKnown(String name, List<String> known) throws BadRequest {
    if (known.contains(name)) return;
    if (OF_SOME_KEYSPACES.contains(name))
      throw BadRequest.notOffered("Parameter \"" + name + "\"", known);
    throw BadRequest.unknown("parameter \"" + name + "\"", "unknown_parameter", known);
  }

  private static WriteConcern concern(String text) throws BadRequest {
    try {
      return QuorumSize.parse(text).concern();
    } catch (IllegalArgumentException malformed) {
      throw BadRequest.bad("w must be " + QuorumSize.ALLOWED, "invalid_w");
    }
  }

  private static long ttl(String text) throws BadRequest {
    return ttl(text.matches("[0-9]{1,12}") ? Long.parseLong(text) : 0);
  }

  public static long ttl(long millis) throws BadRequest {
    if (millis < 1 || millis > Transaction.MAX_TTL_MILLIS)
      throw BadRequest.bad(
          "ttl must be milliseconds from 1 to " + Transaction.MAX_TTL_MILLIS, "invalid_ttl");
    return millis;
  }

  public static Duration timeout(String text, Duration longest) throws BadRequest {
    boolean digits = !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    long millis = digits && text.length() <= 9 ? Long.parseLong(text) : 0;
    if (millis < 1 || millis > longest.toMillis())
      throw BadRequest.bad(
          "timeout must be milliseconds from 1 to " + longest.toMillis(), "invalid_timeout");
    return Duration.ofMillis(millis);
  }
}
