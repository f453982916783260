package folkmoot.protocol.pbft;

import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.NewView;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import java.util.Optional;

/**
 * What a replica writes to its log before other nodes can learn of it. After a restart it reads all
 * records again, so it never contradicts what it has said.
 */
public sealed interface LogRecord {
  /** The replica has left all views before this one, and waits for its NEW-VIEW. */
  record ViewLeft(long view) implements LogRecord {}

  /**
   * The replica is in this view.
   *
   * @param newView began the view, and binds the replica to the batches in it; empty for view 0
   */
  record ViewEntered(long view, Optional<Signed<NewView>> newView) implements LogRecord {}

  /**
   * The replica has accepted a batch in the view in which it is.
   *
   * @param proposal of the primary
   */
  record Accepted(Signed<Prepare> proposal) implements LogRecord {}

  /** The bytes of a batch for this number. */
  record Stored(long sequence, Hash digest, byte[] batch) implements LogRecord {}

  /** A quorum has accepted a batch. */
  record Prepared(Certificate<Prepare> proof) implements LogRecord {}

  /** A batch is committed. */
  record Committed(Certificate<Commit> proof) implements LogRecord {}

  /** A checkpoint is stable. */
  record Stable(Certificate<Checkpoint> proof) implements LogRecord {}

  /** The replica is in this {@link Epoch}, which is not the first. Records of others are void. */
  record EpochEntered(long epoch) implements LogRecord {}
}
