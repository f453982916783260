package folkmoot.protocol.once;

import folkmoot.protocol.data.TimeWindow;
import java.util.Optional;

/**
 * Decides what happens to a write whose idempotency key was seen before.
 *
 * <p>Key and request are stored as 128 bits of SHA-256 each. Finding two requests of one's own that
 * collide takes about 2^64 attempts, or 2^32 if they need only be {@linkplain #areAlike alike}. The
 * second of them would then get the answer to the first.
 */
public interface IdempotencyRule {
  /**
   * True if the first answer is still remembered.
   *
   * @param untilMillis until when, in log time
   * @param logTime what the log says that it is now
   */
  boolean isRemembered(long untilMillis, long logTime);

  /**
   * What is told instead of applying it again.
   *
   * @param first what the first request came to
   * @param answer what else its answer said
   * @param known the first request
   * @param asked this one
   * @param index of this one's entry
   */
  Outcome repeated(Outcome first, Outcome.First answer, Digest known, Digest asked, long index);

  /**
   * Tells whether the first attempt of a repetition with an unknown key may have been applied.
   *
   * @param spanMillis all keys of so long are remembered
   */
  default boolean mayBeForgotten(long ageMillis, long spanMillis) {
    return ageMillis >= spanMillis;
  }

  /**
   * Returns for how long a request may have been held up before it was read.
   *
   * @param hereNanos since this node stood still
   * @param linkNanos since the node that has forwarded it fell silent
   */
  default long heldNanos(long hereNanos, long linkNanos) {
    return Math.max(hereNanos, linkNanos);
  }

  /**
   * Returns the age of an attempt that has waited. A first attempt gets one too, since it may be
   * overtaken by its repetition; but not for the usual wait of a write, which stays as it is.
   */
  default Optional<Long> age(Optional<Long> ageMillis, long waitedMillis) {
    return ageMillis.isEmpty() && waitedMillis < 100
        ? ageMillis
        : Optional.of(ageMillis.orElse(0L) + waitedMillis);
  }

  /**
   * Returns the age that a leader writes into an entry. Log time may have run faster than time, so
   * it goes by what its log has gained. That matters only if it can have filled the table, or
   * outlasts a key.
   *
   * @param entries that may have been made since the first attempt
   * @param logMillis by how much their times may differ
   */
  default long ageInLog(long ageMillis, long entries, long logMillis, Keeping keeping) {
    return entries > keeping.most() || logMillis >= keeping.millis()
        ? Math.max(ageMillis, logMillis)
        : ageMillis;
  }

  /**
   * Tells whether a key goes into the share of callers. In one table, 100 000 calls of a busy
   * client would push out the key of a payment within seconds.
   */
  default boolean isInShareOfCallers(Keyed keyed) {
    return keyed.isOfCaller();
  }

  /** Tells whether a key lasts its whole lifetime, so that no other key pushes it out. */
  default boolean lasts(Keyed keyed) {
    return keyed.lasts();
  }

  /**
   * Tells whether a new lasting key is refused.
   *
   * @param hasExpiredKeys some of the keys have expired, and only wait for their deletion
   */
  default boolean isFull(long keys, int most, boolean hasExpiredKeys) {
    return keys >= most && !hasExpiredKeys;
  }

  /** Tells whether two requests under a lasting key ask the same, perhaps in another order. */
  default boolean areAlike(Digest known, Digest asked) {
    return known.isAlike(asked);
  }

  /**
   * Returns for how long all keys are remembered that a repetition may have left. Its first attempt
   * may be in the other share, if a gateway did not know the format yet.
   */
  default long span(long ownShareMillis, long otherShareMillis) {
    return Math.min(ownShareMillis, otherShareMillis);
  }

  /** Returns the highest stamp of all dropped keys, after one more is dropped. */
  default long highestDropped(long before, long stamp) {
    return Math.max(before, stamp);
  }

  /** Tells whether another attempt with this stamp may have been applied, and its key dropped. */
  default boolean isTooOld(long stamp, long highestDropped) {
    return stamp <= highestDropped;
  }

  /**
   * Returns the earliest stamp, in milliseconds, that a group takes after its data were replaced at
   * this log time. By any other clock, no stamp might be both new enough and not too new.
   */
  default long earliestStamp(long logTime) {
    return logTime;
  }

  /** Returns the stamp by which a transaction of several calls is held to that limit. */
  default long stampOf(TimeWindow window) {
    return window.earliestStamp();
  }

  /** Once its key is dropped, a stamp from the future would keep all other calls out. */
  default boolean isTooNew(long stamp, long logTime) {
    return Stamps.millis(stamp) > logTime;
  }

  /**
   * Tells whether the stamp of an unknown key is checked.
   *
   * @param isHold the command is the hold at the home of a transaction across partitions
   * @param isDecision it is the commit of one. Its hold has kept all other attempts out
   */
  default boolean checksStamp(boolean isHold, boolean isDecision) {
    return !isDecision;
  }

  /** Tells whether a gateway passes on the refusal of a stamp, which says that nothing happened. */
  default boolean passesOnRefusal(boolean earlierTryMayBeApplied) {
    return !earlierTryMayBeApplied;
  }

  /** Returns the rule that nodes follow. */
  static IdempotencyRule strict() {
    return new IdempotencyRule() {
      @Override
      public boolean isRemembered(long untilMillis, long logTime) {
        return logTime < untilMillis;
      }

      @Override
      public Outcome repeated(
          Outcome first, Outcome.First answer, Digest known, Digest asked, long index) {
        return known.equals(asked)
            ? first.repeating(answer)
            : Outcome.refused(Outcome.Kind.KEY_REUSED, index);
      }
    };
  }
}
