package folkmoot.protocol.lock;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Comparison.Relation;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.data.VersionRule;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns the version of a lock into its fencing token. The base is the key {@link
 * LockRule#GENERATION}, whose size says how it is read:
 *
 * <ul>
 *   <li>Below 2^40 it is a generation, and a token is the generation times 2^40 plus the version.
 *   <li>From 2^40 on it is an offset, which needs format 21. A token is the offset plus the number
 *       of entries since the offset was stored.
 * </ul>
 *
 * <p>A restore and a recovery store the time in microseconds as the offset. No group writes an
 * entry each microsecond, so tokens stay behind the clock, and the next offset exceeds them all
 * without knowing them. Tokens thus fit into a double until the year 2223.
 *
 * @param counter the value of the key, or 0 if it is absent
 * @param version the version of the key
 */
public record TokenBase(long counter, long version) {
  /** Stands for the absent key. Only this base gives tokens below 2^40. */
  public static final TokenBase NONE = new TokenBase(0, 0);

  public static final long LEAST_OFFSET = 1L << LockRule.VERSION_BITS;

  /** A recovery assumes that it has lost fewer entries. It is 72 minutes of the clock. */
  private static final long MOST_LOST_ENTRIES = 1L << 32;

  /** Returns the base in the results of {@link LockRule#acquire}. */
  public static TokenBase of(List<StepResult> results) {
    return new TokenBase(Counters.decode(results.get(1).value()), results.get(1).version());
  }

  public static boolean isOffset(long counter) {
    return counter >= LEAST_OFFSET;
  }

  long tokenOf(long lockVersion) {
    return lockVersion + distance();
  }

  /** Returns 0, which no lock has, for a token that is too low. */
  long versionOf(long token) {
    return Math.max(0, token - distance());
  }

  private long distance() {
    return isOffset(counter) ? counter - version : counter << LockRule.VERSION_BITS;
  }

  /** Returns a number above all tokens that a log with this counter had given up to an index. */
  public static long aboveTokens(long counter, long index) {
    return isOffset(counter) ? counter + index : (counter + 1) << LockRule.VERSION_BITS;
  }

  /**
   * Returns the transactions that make new tokens exceed those of lost entries. The survivor cannot
   * read its state first, so each case has a condition. The key is written in any case, since sagas
   * tell by its version that they are from before a recovery.
   *
   * @param index of the last entry that has survived
   * @param mayBeginOffset the format allows to replace a generation by an offset
   */
  public static List<Transaction> afterRecovery(
      long wallMillis, long index, boolean mayBeginOffset) {
    long now = Math.max(VersionRule.baseAt(wallMillis), LEAST_OFFSET);
    List<Transaction> all = new ArrayList<>();
    // An offset that is ahead of the clock stays ahead.
    all.add(
        new Transaction(
            List.of(counterIs(Relation.GE, Math.max(now - index, LEAST_OFFSET))),
            List.of(new Step.Increment(LockRule.GENERATION, index + MOST_LOST_ENTRIES)),
            List.of(new Step.Increment(LockRule.GENERATION, 1)),
            0));
    all.add(storeIf(now, counterIs(Relation.GE, LEAST_OFFSET), counterIs(Relation.LT, now)));
    if (mayBeginOffset)
      all.add(storeIf(now, counterIs(Relation.LE, now >>> LockRule.VERSION_BITS)));
    return all;
  }

  private static Transaction storeIf(long offset, Comparison... conditions) {
    Step store = new Step.Put(LockRule.GENERATION, Counters.encode(offset));
    return new Transaction(List.of(conditions), List.of(store), List.of(), 0);
  }

  private static Comparison counterIs(Relation relation, long value) {
    return Comparison.ofValue(LockRule.GENERATION, relation, Counters.encode(value));
  }
}
