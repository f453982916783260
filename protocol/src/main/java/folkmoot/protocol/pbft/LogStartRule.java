package folkmoot.protocol.pbft;

/**
 * Decides where the log of a replica may begin. From time to time the replica restates its view and
 * its open proofs. Of the records before such a restatement, it still needs only the batches, and
 * the proofs that they are committed.
 */
public interface LogStartRule {
  LogStartRule STRICT = new LogStartRule() {};

  /** Tells whether a restatement has this record of a complete log. */
  default boolean restates(LogRecord record) {
    return !(record instanceof LogRecord.Stored || record instanceof LogRecord.Committed);
  }

  /**
   * Tells whether the log may begin with a restatement.
   *
   * @param lastKeptThen the highest number of which the replica had a batch or a proof of its
   *     commit
   * @param firstKeptNow the lowest number of which it has one now
   */
  default boolean mayBeginAt(long lastKeptThen, long firstKeptNow) {
    return lastKeptThen < firstKeptNow;
  }
}
