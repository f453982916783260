package folkmoot.protocol.pbft;

import java.util.List;
import java.util.Optional;

/**
 * What the nodes of a PBFT group tell each other (Castro and Liskov 1999, §4). The sender signs
 * each message, see {@link Signed}.
 */
public sealed interface PbftMessage {

  /**
   * REQUEST: a client wants these operations to be executed. Clients of the protocol are nodes,
   * which ask for their users.
   *
   * @param incarnation of the client's process, ascending
   * @param number of the request in this incarnation, ascending from 1
   * @param operations at most {@link PbftLimits#OPERATIONS}
   */
  record Request(long incarnation, long number, List<ClientOperation> operations)
      implements PbftMessage {
    public Request {
      operations = List.copyOf(operations);
    }
  }

  /**
   * PRE-PREPARE and PREPARE: the sender accepts this batch for this number, and no other one in
   * this view. The primary proposes the batch by it, and sends the {@link Batch} along.
   *
   * @param digest of the batch; {@link Hash#ZERO} for the null batch
   */
  record Prepare(long view, long sequence, Hash digest) implements PbftMessage {}

  /** COMMIT: the sender has the proof that a quorum has accepted this batch for this number. */
  record Commit(long view, long sequence, Hash digest) implements PbftMessage {}

  /**
   * REPLY: what the operations of a request came to. A client believes what f + 1 members say.
   *
   * @param view of the sender, so that the client knows the primary
   * @param sequence of the batch that executed the request
   * @param results one for each operation
   */
  record Reply(
      long view, long incarnation, long number, long sequence, List<OperationResult> results)
      implements PbftMessage {
    public Reply {
      results = List.copyOf(results);
    }
  }

  /**
   * CHECKPOINT: the sender has executed all batches up to this number.
   *
   * @param history covers all these batches and what their operations came to
   */
  record Checkpoint(long sequence, Hash history) implements PbftMessage {}

  /**
   * VIEW-CHANGE: the sender has left all views before this one.
   *
   * @param stable the latest checkpoint of which it has a proof; empty for the beginning
   * @param prepared for each later number the proof with the highest view that it ever had
   */
  record ViewChange(
      long view, Optional<Certificate<Checkpoint>> stable, List<Certificate<Prepare>> prepared)
      implements PbftMessage {
    public ViewChange {
      prepared = List.copyOf(prepared);
    }

    /** The number of the stable checkpoint. */
    public long stableSequence() {
      return stable.map(proof -> proof.message().sequence()).orElse(0L);
    }
  }

  /**
   * NEW-VIEW: the primary of a view begins it.
   *
   * @param viewChanges of a quorum
   * @param prepares its own acceptance of each batch that these bind it to, in the order of the
   *     numbers
   */
  record NewView(long view, List<Signed<ViewChange>> viewChanges, List<Signed<Prepare>> prepares)
      implements PbftMessage {
    public NewView {
      viewChanges = List.copyOf(viewChanges);
      prepares = List.copyOf(prepares);
    }
  }

  /** The primary of this view proposes nothing in it any more: it was started again, or stops. */
  record Resign(long view) implements PbftMessage {}

  /** Proves that the primary of a view has proposed two batches for one number. */
  record Evidence(Signed<Prepare> one, Signed<Prepare> other) implements PbftMessage {}

  /**
   * Where the sender is. Others answer with what it lacks.
   *
   * @param entered false while it waits for the NEW-VIEW of this view
   * @param suspects it wants to leave this view
   * @param stable number of its latest stable checkpoint
   * @param executed number of the last batch that it has executed
   * @param wanted the primary is to propose batches up to this number, empty ones if need be
   * @param missing batches of which it has the digest alone
   */
  record Status(
      long view,
      boolean entered,
      boolean suspects,
      long stable,
      long executed,
      long wanted,
      List<Hash> missing)
      implements PbftMessage {
    public Status {
      missing = List.copyOf(missing);
    }
  }

  /** The proof of a stable checkpoint. */
  record StableCheckpoint(Certificate<Checkpoint> proof) implements PbftMessage {}

  /** The proof that a batch is committed; the batch comes along unless it is the null batch. */
  record CommittedBatch(Certificate<Commit> proof) implements PbftMessage {}

  /** A batch that was {@link Status#missing}; it comes along. */
  record FoundBatch() implements PbftMessage {}

  /**
   * The sender lacks batches that nobody has any more, and asks for the state after this one.
   *
   * @param transfer number of this attempt, ascending
   */
  record FetchState(long transfer, long sequence) implements PbftMessage {}

  /**
   * The answer to {@link FetchState}: what f + 1 members offer alike is true.
   *
   * @param sequence the number of the last batch in the state; another one than was asked for if
   *     the sender is further already
   * @param content the hash of all bytes of the snapshot; empty if there is none of this state
   */
  record OfferState(long transfer, long sequence, Optional<Hash> content) implements PbftMessage {}

  /** Asks for the bytes of an offered snapshot that follow the first {@code offset}. */
  record FetchChunk(long transfer, long offset) implements PbftMessage {}

  /**
   * Bytes of a snapshot, which come along.
   *
   * @param isLast nothing follows them
   */
  record StateChunk(long transfer, long offset, boolean isLast) implements PbftMessage {
    /**
     * Asks the receiver to wait for an offer. Nobody fetches this offset, so all releases can get
     * it.
     */
    public static StateChunk stillHashing(long transfer) {
      return new StateChunk(transfer, Long.MAX_VALUE, false);
    }
  }

  /**
   * STOPPED: the sender has executed all batches before the {@link StopSign}, and flushed its
   * state.
   */
  record Stopped() implements PbftMessage {}
}
