package folkmoot.protocol.lock;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Comparison.Relation;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.util.List;

/**
 * Makes the transactions of locks. A lock is the key {@code l/NAME} with a TTL. Its fencing token
 * follows from the version of that key, which is an index of the log, and from the {@link
 * TokenBase}.
 */
public interface LockRule {
  LockRule STANDARD = new LockRule() {};

  /** The key of a counter that rises whenever the log may go back, as in a recovery. */
  String GENERATION = "generation";

  int VERSION_BITS = 40;

  /** The largest value of a lock. */
  int MAX_HOLDER_BYTES = 4096;

  static String key(String name) {
    return "l/" + name;
  }

  /**
   * Takes a free lock. If it is held, the only result is its value.
   *
   * @param holder the value of the lock; it proves nothing
   */
  default Transaction acquire(String name, byte[] holder, long ttlMillis) {
    return new Transaction(
        List.of(Comparison.of(key(name), Relation.ABSENT)),
        List.of(new Step.PutFor(key(name), holder, ttlMillis), new Step.Get(GENERATION)),
        List.of(new Step.Get(key(name))),
        MAX_HOLDER_BYTES);
  }

  /** Returns the fencing token from the results of a successful {@link #acquire}. */
  static long token(List<StepResult> results) {
    return TokenBase.of(results).tokenOf(results.get(0).version());
  }

  /** Succeeds if this token still holds the lock. The token stays the same. */
  default Transaction renew(String name, TokenBase base, long token, long ttlMillis) {
    return new Transaction(
        isHeld(name, base, token), List.of(new Step.Extend(key(name), ttlMillis)), List.of(), 0);
  }

  /**
   * Succeeds if this token still holds the lock: a late release must not free the next holder's.
   */
  default Transaction release(String name, TokenBase base, long token) {
    return new Transaction(
        isHeld(name, base, token), List.of(new Step.Delete(key(name))), List.of(), 0);
  }

  private static List<Comparison> isHeld(String name, TokenBase base, long token) {
    return List.of(
        Comparison.of(key(name), Relation.EXISTS),
        Comparison.ofVersion(key(name), Relation.EQ, base.versionOf(token)),
        Counters.is(GENERATION, base.counter()));
  }
}
