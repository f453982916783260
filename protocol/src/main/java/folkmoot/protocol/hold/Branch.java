package folkmoot.protocol.hold;

/** Says which steps of a share run when its hold ends. */
public enum Branch {
  THEN,
  OTHERWISE,
  /** No step runs. */
  ABORT;

  /** Returns the number in logs and states, which is its position here. */
  @SuppressWarnings("EnumOrdinal") // The order is part of the format.
  public int code() {
    return ordinal();
  }
}
