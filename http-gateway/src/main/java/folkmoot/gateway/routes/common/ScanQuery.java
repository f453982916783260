package folkmoot.gateway.routes.common;

import folkmoot.gateway.GatewaySettings;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.client.Bound;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the query of a scan asks for. */
public record ScanQuery(
    ScanRange range,
    ReadLevel level,
    Optional<Bound> bound,
    Optional<String> region,
    Duration timeout) {
  private static final List<String> KNOWN =
      List.of(
          "prefix",
          "from",
          "to",
          "reverse",
          "values",
          "limit",
          "cursor",
          "consistency",
          "max_staleness",
          "max_lag",
          "region",
          "timeout");

  /**
   * @param defaultLevel of a scan that names none
   */
  public static ScanQuery of(Target target, GatewaySettings settings, ReadLevel defaultLevel)
      throws BadRequest {
    String named = target.parameters().get("consistency");
    return at(named == null ? defaultLevel : Levels.parse(named), target, settings);
  }

  /** Reads all parameters but the level, which the caller has taken from {@code consistency}. */
  public static ScanQuery at(ReadLevel level, Target target, GatewaySettings settings)
      throws BadRequest {
    GatewaySettings.Scans limits = settings.limits().scans();
    String prefix = RangeQuery.prefix(target);
    int limit = limits.defaultKeys();
    Optional<String> after = Optional.empty();
    Optional<Long> maxStaleness = Optional.empty();
    Optional<Long> maxLag = Optional.empty();
    Optional<String> region = Optional.empty();
    Duration timeout = settings.waits().defaultTimeout();
    for (Map.Entry<String, String> parameter : target.parameters().entrySet()) {
      Parameters.requireKnown(parameter.getKey(), KNOWN);
      String value = parameter.getValue();
      switch (parameter.getKey()) {
        case "prefix", "from", "to", "reverse", "values", "consistency" -> {}
        case "limit" -> limit = limit(value, limits.maxKeys());
        case "cursor" -> after = Optional.of(Cursors.read(value));
        case "max_staleness" -> maxStaleness = Optional.of(Bounds.millis(value));
        case "max_lag" -> maxLag = Optional.of(Bounds.entries(value));
        case "region" -> region = Optional.of(Regions.parse(value));
        default -> timeout = Parameters.timeout(value, settings.waits().maxTimeout());
      }
    }
    if (after.isPresent() && !after.get().startsWith(prefix)) throw Cursors.ofAnotherPrefix();
    ScanRange range =
        new ScanRange(prefix, after, limit, limits.maxBytes())
            .within(RangeQuery.bounds(target, ExportKind.SNAPSHOT));
    return new ScanQuery(range, level, Bounds.of(level, maxStaleness, maxLag), region, timeout);
  }

  public Operation.Scan operation() {
    return new Operation.Scan(range, level, 0, bound);
  }

  public static int limit(String text, int most) throws BadRequest {
    int limit = text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : 0;
    if (limit < 1 || limit > most)
      throw BadRequest.bad("limit must be from 1 to " + most, "invalid_limit");
    return limit;
  }
}
