package folkmoot.gateway.routes;

import java.util.Locale;

/** Says why a request was refused, for the metric and the audit log. */
enum AccessRefusal {
  MISSING_TOKEN,
  UNKNOWN_TOKEN,
  EXPIRED_TOKEN,
  FORBIDDEN,
  ORIGIN;

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
