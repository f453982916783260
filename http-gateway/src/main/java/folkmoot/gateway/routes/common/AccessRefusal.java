package folkmoot.gateway.routes.common;

import java.util.Locale;

/** Says why a request was refused, for the metric and the audit log. */
public enum AccessRefusal {
  MISSING_TOKEN,
  UNKNOWN_TOKEN,
  EXPIRED_TOKEN,
  FORBIDDEN,
  ORIGIN;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
