package folkmoot.protocol.quorum;

/** Says what becomes of writes that did not know of each other. */
public enum ConflictPolicy {
  /** All are kept until a client replaces them. */
  SIBLINGS,
  /** The latest one is kept: last write wins. */
  LWW,

  /** Values are JSON objects, and the latest write of each field is kept. */
  MERGE
}
