package folkmoot.protocol.monitor;

import java.util.Optional;

/**
 * Tells what a node has found in its answers to clients since it started.
 *
 * @param strongAnswers the answers that {@link RealTimeOrderRule} has checked
 * @param violations those that came from an older state than an earlier answer
 * @param firstViolation the first of them in words
 * @param provisionalWrites writes that were acknowledged before they were committed
 * @param lostWrite such a write that a failover lost in the last ten minutes, in words
 * @param damage a copy that differs or has a wrong checksum, in words
 */
public record Checks(
    long strongAnswers,
    long violations,
    Optional<String> firstViolation,
    long provisionalWrites,
    Optional<String> lostWrite,
    Optional<String> damage) {
  public static final Checks NONE =
      new Checks(0, 0, Optional.empty(), 0, Optional.empty(), Optional.empty());

  public Checks withLostWrite(Optional<String> lost) {
    return new Checks(strongAnswers, violations, firstViolation, provisionalWrites, lost, damage);
  }

  public Checks withDamage(Optional<String> found) {
    return new Checks(
        strongAnswers, violations, firstViolation, provisionalWrites, lostWrite, found);
  }
}
