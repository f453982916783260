package folkmoot.gateway.routes.common;

/** Ends a response whose client does not read. Only a failure passes a stream without demand. */
public final class StalledClientException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public StalledClientException() {
    super("a client reads nothing, and others need the memory of its events", null, false, false);
  }
}
