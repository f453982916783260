package folkmoot.node.settings;

import folkmoot.gateway.Setting;

/** Whether a node may listen on a network, where everybody who reaches it controls it. */
public enum OpenNetwork {
  /** It does not start. */
  REFUSED,
  /** It starts, and its log has a warning. */
  WARNED,
  /** It starts. */
  ALLOWED;

  /** By the setting {@code insecure}. */
  static OpenNetwork of(Setting insecure) {
    if (!insecure.isGiven()) return WARNED;
    return insecure.flag() ? ALLOWED : REFUSED;
  }
}
