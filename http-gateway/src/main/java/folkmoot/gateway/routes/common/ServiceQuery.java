package folkmoot.gateway.routes.common;

import folkmoot.gateway.GatewaySettings;
import folkmoot.protocol.client.Bound;
import folkmoot.protocol.client.ReadLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Holds the query parameters of a request to a service. */
public record ServiceQuery(Map<String, String> values) {
  /** The highest version, position or fencing token: 18 digits. */
  public static final long MAX_NUMBER = 999_999_999_999_999_999L;

  /** Refuses all parameters but these and {@code timeout}. */
  public void allow(String... names) throws BadRequest {
    List<String> known = new ArrayList<>(List.of(names));
    known.add("timeout");
    for (String name : values.keySet()) Parameters.requireKnown(name, known);
  }

  public Optional<String> text(String name) {
    return Optional.ofNullable(values.get(name));
  }

  public boolean flag(String name, boolean otherwise) throws BadRequest {
    String text = text(name).orElse(Boolean.toString(otherwise));
    if (!text.equals("true") && !text.equals("false"))
      throw BadRequest.bad("The parameter " + name + " must be true or false", "invalid_parameter");
    return text.equals("true");
  }

  public long number(String name, long least, long most) throws BadRequest {
    long number =
        text(name).filter(text -> text.matches("[0-9]{1,18}")).map(Long::parseLong).orElse(-1L);
    if (number < least || number > most)
      throw BadRequest.bad(
          "The parameter " + name + " must be a whole number from " + least + " to " + most,
          "invalid_parameter");
    return number;
  }

  public long number(String name, long least, long most, long otherwise) throws BadRequest {
    return values.containsKey(name) ? number(name, least, most) : otherwise;
  }

  /** Returns the number before the first event that {@code from} asks for. */
  public long after() throws BadRequest {
    return Math.max(0, number("from", 0, MAX_NUMBER, 1) - 1);
  }

  public int limit(GatewaySettings.Scans scans) throws BadRequest {
    return values.containsKey("limit")
        ? ScanQuery.limit(values.get("limit"), scans.maxKeys())
        : scans.defaultKeys();
  }

  public Duration timeout(GatewaySettings.Waits waits) throws BadRequest {
    return values.containsKey("timeout")
        ? Parameters.timeout(values.get("timeout"), waits.maxTimeout())
        : waits.defaultTimeout();
  }

  public ReadLevel level() throws BadRequest {
    return Levels.parse(text("consistency").orElse(ReadLevel.STRONG.label()));
  }

  public Optional<Bound> bound() throws BadRequest {
    String staleness = values.get("max_staleness");
    String lag = values.get("max_lag");
    return Bounds.of(
        level(),
        staleness == null ? Optional.empty() : Optional.of(Bounds.millis(staleness)),
        lag == null ? Optional.empty() : Optional.of(Bounds.entries(lag)));
  }
}
