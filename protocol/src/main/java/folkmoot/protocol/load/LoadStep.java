package folkmoot.protocol.load;

/**
 * Is an entry of the log about a load.
 *
 * @param content has only the load in an abort, and in an opening a name in place of the load
 */
public record LoadStep(Kind kind, StagedContent content) {
  /** A load ends so long after its last opening, in log time. */
  public static final long LIFETIME_MILLIS = 300_000;

  /** The encoded form has the ordinal. */
  public enum Kind {
    OPEN,
    ADOPT,
    ABORT
  }

  /** Opens a load in place of any other. If the open load has this name, it is only prolonged. */
  public static LoadStep open(long name) {
    return new LoadStep(Kind.OPEN, new StagedContent(name, 0, 0));
  }

  public static LoadStep adopt(StagedContent content) {
    return new LoadStep(Kind.ADOPT, content);
  }

  public static LoadStep abort(long load) {
    return new LoadStep(Kind.ABORT, new StagedContent(load, 0, 0));
  }
}
