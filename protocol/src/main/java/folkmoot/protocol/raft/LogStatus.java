package folkmoot.protocol.raft;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;

/**
 * What a copy tells of itself when its group may have lost its majority.
 *
 * @param configuration the last one in its log
 * @param hearsLeader true if it leads, or has heard a leader just now
 * @param isSound false while its log or its state is being repaired or replaced
 * @param votes false while its log is being repaired, which takes a leader
 */
public record LogStatus(
    Voter replica,
    long term,
    LogTerms log,
    long commitIndex,
    Configuration configuration,
    boolean hearsLeader,
    boolean isSound,
    boolean votes) {
  /** The verb of the engine call that is answered with a status. No route offers it. */
  public static final String INSPECT = "inspect_log";

  /**
   * The verb of the engine call that makes a copy the only voter. Its key is the new term; its body
   * is the status by which the copy was chosen. It is answered with a status, too.
   */
  public static final String TAKE_OVER = "take_over";

  /**
   * The verb of the engine call that has a node make children from its copies of their ancestors.
   * The names of its parameters are those groups. It is answered with a status before that begins.
   */
  public static final String INHERIT = "inherit";

  /**
   * A copy of release 1.1.0 that takes over renews versions and stamps only with this parameter.
   */
  public static final String REFUSE_STAMPS = "refuseStamps";

  /** With this parameter, the copy that takes over skips the positions of lost events. */
  public static final String SKIP_POSITIONS = "skipPositions";

  /** With this parameter, the copy that takes over may store an offset of fencing tokens. */
  public static final String TOKEN_OFFSET = "tokenOffset";

  LogPosition committed() {
    return new LogPosition(log.termAt(commitIndex), commitIndex);
  }

  public byte[] encode() {
    ByteWriter into = new ByteWriter().text(replica.nodeId()).text(replica.diskId()).number(term);
    into.number(log.base().term())
        .number(log.base().index())
        .list(log.starts(), start -> into.number(start.term()).number(start.index()));
    into.number(log.lastIndex())
        .number(commitIndex)
        .block(new ConfigurationEntry(0, configuration).encode());
    return into.flag(hearsLeader).flag(isSound).flag(votes).toBytes();
  }

  public static LogStatus decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from ->
            new LogStatus(
                new Voter(from.text(), from.text()),
                from.number(),
                new LogTerms(
                    new LogPosition(from.number(), from.number()),
                    from.list(() -> new TermStart(from.number(), from.number())),
                    from.number()),
                from.number(),
                ConfigurationEntry.decode(from.block()).configuration(),
                from.flag(),
                from.flag(),
                from.flag()));
  }
}
