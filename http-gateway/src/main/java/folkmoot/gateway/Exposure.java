package folkmoot.gateway;

/** Says who can use a node. */
public enum Exposure {
  /** Only programs on its machine. */
  LOOPBACK("loopback"),

  /** Clients with a token and nodes with a certificate, wherever it listens. */
  SECURED("tls_and_tokens"),

  /** A network, as a setting allows. Only programs on its machine may inject faults. */
  ALLOWED_NETWORK("none");

  private final String security;

  Exposure(String security) {
    this.security = security;
  }

  /** Tells whether the node listens on a network without TLS or without tokens. */
  public boolean isInsecure() {
    return this == ALLOWED_NETWORK;
  }

  /** What protects the node, for {@code /status}. */
  public String security() {
    return security;
  }
}
