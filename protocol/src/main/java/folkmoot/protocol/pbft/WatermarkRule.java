package folkmoot.protocol.pbft;

/** Decides for which numbers batches are proposed and accepted (§4.2 of the paper). */
public interface WatermarkRule {
  /**
   * Whether a member accepts batches for this number.
   *
   * @param stable its latest stable checkpoint
   */
  boolean accepts(long stable, long sequence);

  /** The last number for which a primary proposes. */
  long last(long stable);

  /**
   * A window after the checkpoint; the primary uses the first half of it. It stops at the number of
   * a checkpoint, which members can sign again after a restart.
   */
  static WatermarkRule paper() {
    return new WatermarkRule() {
      @Override
      public boolean accepts(long stable, long sequence) {
        return sequence > stable && sequence <= stable + PbftLimits.WINDOW;
      }

      @Override
      public long last(long stable) {
        return stable - stable % PbftLimits.CHECKPOINT_INTERVAL + PbftLimits.PROPOSED;
      }
    };
  }
}
