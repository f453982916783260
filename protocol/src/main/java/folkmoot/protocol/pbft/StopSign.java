package folkmoot.protocol.pbft;

import java.util.List;

/**
 * This batch ends an {@link Epoch} (Lamport, Malkhi and Zhou 2010, "Reconfiguring a State
 * Machine"). The members order it like any other, but execute neither it nor what follows it. So no
 * state lies beyond it, and no state transfer can skip it.
 */
public final class StopSign {
  /** No clock shows this time, so no other batch has the same bytes. */
  private static final long NEVER = 1L << 62;

  public static final Hash DIGEST = Hash.of(bytes());

  private StopSign() {}

  public static byte[] bytes() {
    return MessageCodec.encode(new Batch(NEVER, List.of()));
  }
}
