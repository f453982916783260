package folkmoot.node.entity;

/** A handler has asked for more than is allowed. Its command fails with this message. */
final class LimitExceeded extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  LimitExceeded(String message) {
    super(message);
  }

  static void check(boolean isAllowed, String message) {
    if (!isAllowed) throw new LimitExceeded(message);
  }
}
