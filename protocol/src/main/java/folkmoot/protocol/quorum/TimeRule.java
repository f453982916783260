package folkmoot.protocol.quorum;

/** Decides the time of a write: a hybrid logical clock (Kulkarni and others, 2014). */
@FunctionalInterface
public interface TimeRule {
  /**
   * @param wallMicros the clock of the coordinator
   * @param highest time of the partition and of the key at the coordinator
   * @param context latest time that the client has read
   */
  long next(long wallMicros, long highest, long context);

  /** Later than all that the coordinator and the client know of, even if the clock is behind. */
  static TimeRule hybrid() {
    return (wallMicros, highest, context) -> Math.max(wallMicros, Math.max(highest, context) + 1);
  }
}
