package folkmoot.protocol.pbft;

import folkmoot.protocol.once.Keeping;
import java.util.List;

/**
 * Limits that all members of a group must share. They belong to the protocol and are no settings: a
 * batch that one member accepts and another one refuses would stop the group.
 */
public final class PbftLimits {
  /** Every so many batches there is a checkpoint. */
  public static final int CHECKPOINT_INTERVAL = 32;

  /** A member accepts batches up to so many numbers after its stable checkpoint. */
  public static final int WINDOW = 128;

  /**
   * A primary proposes batches up to so many numbers after its stable checkpoint. It is half the
   * window, since the checkpoints of others become stable later.
   */
  public static final int PROPOSED = WINDOW / 2;

  /** Most batches that a primary has under way at a time. */
  public static final int IN_FLIGHT = 8;

  /** Most operations of a request. */
  public static final int OPERATIONS = 256;

  /** Most bytes of a request, and so of a value. */
  public static final int REQUEST_BYTES = 256 << 10;

  /** Most bytes of the commands of a request, with keys and what the client adds. */
  public static final int COMMAND_BYTES = 1 << 20;

  /** Most bytes that the results of a request may have; a read counts as the largest value. */
  public static final long RESULT_BYTES = 16 << 20;

  /** A batch that has so many bytes takes no more requests. */
  public static final int BATCH_BYTES = 256 << 10;

  /** Most that the time of a batch may differ from the clock of a member that accepts it. */
  public static final long CLOCK_DIFFERENCE_MILLIS = 10_000;

  /** Most sequence numbers between the lowest write that a client awaits and its latest. */
  public static final int SESSION_WRITES = 4096;

  /** How long a session of a client is remembered after its last write. */
  public static final Keeping SESSIONS = new Keeping(1024, 3_600_000);

  /** How many idempotency keys are remembered, how long, and how many bytes of their answers. */
  public static final Keeping IDEMPOTENCY_KEYS =
      Keeping.ofKeys(100_000, 600_000, 32 << 20).withMostOfCallers(10_000_000);

  /** Members check old batches again, so the forms of earlier formats stay valid, too. */
  static final List<Keeping> SIGNED_IDEMPOTENCY_KEYS =
      List.of(
          IDEMPOTENCY_KEYS,
          IDEMPOTENCY_KEYS.withMostOfCallers(0),
          new Keeping(100_000, 600_000, 32 << 20, false, 0),
          new Keeping(100_000, 600_000));

  private PbftLimits() {}
}
