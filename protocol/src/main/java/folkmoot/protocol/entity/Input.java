package folkmoot.protocol.entity;

/** A command that a turn takes. It may be taken only once. */
public sealed interface Input permits Asked, Due {
  Message message();

  /** Returns the key that tells whether it was taken. */
  String key();
}
