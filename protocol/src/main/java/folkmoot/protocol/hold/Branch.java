package folkmoot.protocol.hold;

/** Says which steps of a share run when its hold ends. Logs have the ordinal. */
public enum Branch {
  THEN,
  OTHERWISE,
  /** No step runs. */
  ABORT
}
