package folkmoot.protocol.lock;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Comparison.Relation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the transactions of the queue of a lock.
 *
 * <p>Each waiter is a key with a lease, and the versions of these keys are the order of arrival. So
 * waiters never compete for a write. One more key lives as long as the latest lease: while it is
 * there, newcomers must look at the queue. Only the key of the lock itself decides who holds it.
 */
public interface QueueRule {
  QueueRule STANDARD = new QueueRule() {};

  /** The standard lease of a waiter, which is also the shortest. */
  long LEASE_MILLIS = 3000;

  static QueueRule withLease(Duration lease) {
    return new QueueRule() {
      @Override
      public long leaseMillis() {
        return lease.toMillis();
      }
    };
  }

  default long leaseMillis() {
    return LEASE_MILLIS;
  }

  /** Returns the prefix of the keys of waiters. No name has this character. */
  static String waiters(String name) {
    return LockRule.key(name) + '\1';
  }

  static boolean isWaiter(String key) {
    return key.startsWith(LockRule.key("")) && key.indexOf('\1') >= 0;
  }

  private static String marker(String name) {
    return LockRule.key(name) + '\2';
  }

  /** Returns the key of the lock to which a key of a lock or of its queue belongs. */
  static String lockOf(String key) {
    return key.split("[\1\2]", 2)[0];
  }

  /**
   * Takes a lock that is free and has no queue. Otherwise the results are the lock and the
   * generation.
   */
  default Transaction acquireAlone(String name, byte[] holder, long ttlMillis) {
    return acquire(
        name, holder, ttlMillis, List.of(Comparison.of(marker(name), Relation.ABSENT)), List.of());
  }

  /**
   * Takes a free lock for the first in the queue, with the same results.
   *
   * @param waiter its key; empty for a newcomer that has found the queue empty
   */
  default Transaction acquireInTurn(
      String name, byte[] holder, long ttlMillis, Optional<String> waiter) {
    return acquire(
        name,
        holder,
        ttlMillis,
        waiter.map(key -> Comparison.of(key, Relation.EXISTS)).stream().toList(),
        waiter.<Step>map(Step.Delete::new).stream().toList());
  }

  private static Transaction acquire(
      String name, byte[] holder, long ttlMillis, List<Comparison> conditions, List<Step> steps) {
    Transaction plain = LockRule.STANDARD.acquire(name, holder, ttlMillis);
    return new Transaction(
        Stream.concat(plain.compare().stream(), conditions.stream()).toList(),
        Stream.concat(plain.then().stream(), steps.stream()).toList(),
        List.of(new Step.Get(LockRule.key(name)), new Step.Get(LockRule.GENERATION)),
        plain.mostResultBytes());
  }

  /**
   * Joins the queue, or renews the lease of a waiter. The version of the first result is its place.
   */
  default Transaction join(String name, String waiter) {
    Step marker = new Step.PutFor(marker(name), new byte[0], leaseMillis());
    return new Transaction(
        List.of(Comparison.of(waiter, Relation.ABSENT)),
        List.of(new Step.PutFor(waiter, new byte[0], leaseMillis()), marker),
        List.of(
            new Step.Extend(waiter, leaseMillis()), new Step.Extend(marker(name), leaseMillis())),
        0);
  }

  /** Leaves the queue. A waiter that may return keeps its place for two thirds of a lease. */
  default Transaction leave(String name, String waiter, boolean mayReturn) {
    List<Step> steps =
        mayReturn
            ? List.of(
                new Step.Extend(waiter, leaseMillis() * 2 / 3),
                new Step.Extend(marker(name), leaseMillis()))
            : List.of(new Step.Delete(waiter));
    return new Transaction(List.of(), steps, List.of(), 0);
  }

  /** Returns the key of the waiter just before this place. */
  default Optional<String> predecessor(List<ScanRange.Item> waiters, long place) {
    return waiters.stream()
        .filter(waiter -> waiter.version() < place)
        .max(Comparator.comparingLong(ScanRange.Item::version))
        .map(ScanRange.Item::key);
  }

  /** Frees a lock whoever holds it. The first result says whether somebody did. */
  default Transaction force(String name) {
    return new Transaction(List.of(), List.of(new Step.Delete(LockRule.key(name))), List.of(), 0);
  }
}
