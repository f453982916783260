package folkmoot.gateway.routes.common;

import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.data.ScanRange;
import java.util.Optional;

/** Reads the parameters that choose a range of keys. */
public final class RangeQuery {

  private RangeQuery() {}

  /** Returns empty text if there is none. */
  public static String prefix(Target target) throws BadRequest {
    return key(target, "prefix").orElse("");
  }

  /**
   * Reads the bounds of a range from a query.
   *
   * @param order of the keys in this keyspace
   */
  public static ScanRange.Bounds bounds(Target target, ExportKind order) throws BadRequest {
    String from = key(target, "from").orElse("");
    Optional<String> to = key(target, "to");
    ServiceQuery query = new ServiceQuery(target.parameters());
    return new ScanRange.Bounds(
        notAfter(from, to, order),
        to,
        query.flag("reverse", false),
        query.flag("values", true) ? ScanRange.Content.VALUES : ScanRange.Content.KEYS);
  }

  /** A range that ends before it begins is empty. A store knows it as from = to. */
  public static String notAfter(String from, Optional<String> to, ExportKind order) {
    return to.filter(end -> order.compare(from, end) > 0).orElse(from);
  }

  private static Optional<String> key(Target target, String name) throws BadRequest {
    String value = target.parameters().getOrDefault(name, "");
    return value.isEmpty() ? Optional.empty() : Optional.of(Keys.requireIn(name, value));
  }
}
