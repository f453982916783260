package folkmoot.protocol.entity;

/** A command that a turn takes. It may be taken only once. */
public sealed interface Input permits Asked, Due {
  Message message();

  /** Returns the key that tells whether it was taken. */
  String key();

  /** Tells whether it comes from {@code send}, and is neither a timer, an ask nor an answer. */
  default boolean isPlainMessage() {
    return this instanceof Due due
        && due.timer().isEmpty()
        && message().attachment().isEmpty()
        && !message().command().isEmpty();
  }
}
