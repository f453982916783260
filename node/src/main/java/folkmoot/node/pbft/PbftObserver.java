package folkmoot.node.pbft;

import folkmoot.protocol.monitor.Latencies;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.PbftMessage;
import java.util.List;
import java.util.Set;

/** Is told the steps of replicas, so that they can be checked or measured. */
public interface PbftObserver {
  /** Nobody wants to know. */
  PbftObserver NONE = new PbftObserver() {};

  /**
   * A replica has read its disk.
   *
   * @param storage the name of its log; a node that joins again has another one
   * @param records that say all that its log says
   * @param sequence of the last batch in its state
   * @param isWhole false if it has lost a part of its log
   */
  default void opened(
      String self, String storage, List<LogRecord> records, long sequence, boolean isWhole) {}

  /**
   * A replica has given these records to its journal.
   *
   * @param write number of the write in this life of the replica
   */
  default void written(String self, long write, List<LogRecord> records) {}

  /** All writes up to this one are durable. */
  default void durable(String self, long write) {}

  /** A replica has signed a message, which may be sent later. */
  default void signed(String self, PbftMessage message) {}

  /** A replica sends a message of its own. */
  default void sent(String self, PbftMessage message) {}

  /** A replica has executed all batches up to this one. */
  default void executed(String self, long sequence, Hash history) {}

  /** A replica has executed a request and has so many results for its client. */
  default void answered(String self, int results) {}

  /** A replica believes a state that these members offer. */
  default void believes(String self, Set<String> offering) {}

  /** A replica has taken over the state after this batch from another member. */
  default void installed(String self, long sequence) {}

  /** The primary of a view was convicted of two proposals for one number. */
  default void convicted(String primary) {}

  /**
   * A node has signed a message that a correct one never sends. Many threads may tell this at once.
   */
  default void refused(String signer) {}

  /**
   * Returns the times from proposal to execution that this observer has measured since the last
   * call.
   */
  default Latencies takeLatencies() {
    return Latencies.NONE;
  }
}
