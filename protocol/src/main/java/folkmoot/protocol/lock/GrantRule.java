package folkmoot.protocol.lock;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Comparison.Relation;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Stamps;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Lets a call with a stamp take a lock at most once, and not after its answer. The lock forgets the
 * call when it is released, so the call leaves a receipt, which outlasts the window of its stamp.
 */
public interface GrantRule {
  GrantRule STANDARD = new GrantRule() {};

  /** The prefix of the receipts. */
  String RECEIPTS = "q/";

  /** A call may take so long, with its wait and all attempts. */
  Duration KEPT = Duration.ofMinutes(2);

  /** Names one call. The calls of a long wait share their key. */
  record StampedCall(Digest key, long stamp) {
    String receipt() {
      return RECEIPTS + new UUID(key.high(), key.low()) + '/' + stamp;
    }
  }

  /**
   * Adds the receipt to a transaction of {@link QueueRule} that takes a lock. If it is refused, its
   * results are the lock, the generation and the receipt.
   */
  default Transaction once(Transaction acquire, StampedCall call) {
    return new Transaction(
        with(acquire.compare(), Comparison.of(call.receipt(), Relation.ABSENT)),
        with(acquire.then(), receipt(call)),
        with(acquire.otherwise(), new Step.Get(call.receipt())),
        acquire.mostResultBytes(),
        Optional.of(Stamps.window(call.stamp(), KEPT.toMillis())));
  }

  /** Tells from the results of a refusal whether another attempt has ended the call. */
  static boolean hasEnded(List<StepResult> refusal) {
    return refusal.size() > 2 && refusal.get(2).found();
  }

  /**
   * Ends a call that has not got the lock, so that an attempt on its way cannot take it. The
   * results begin with the lock and the generation.
   */
  default Transaction end(String name, StampedCall call) {
    return new Transaction(
        List.of(),
        List.of(new Step.Get(LockRule.key(name)), new Step.Get(LockRule.GENERATION), receipt(call)),
        List.of(),
        LockRule.MAX_HOLDER_BYTES);
  }

  private static Step receipt(StampedCall call) {
    return new Step.PutFor(call.receipt(), new byte[0], KEPT.toMillis());
  }

  private static <T> List<T> with(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }
}
