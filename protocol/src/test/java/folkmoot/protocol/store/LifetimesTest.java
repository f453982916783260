package folkmoot.protocol.store;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class LifetimesTest {
  private static final long HOUR = 3_600_000;
  private static final byte[] VALUE = {'1'};

  private static void requireLonger(LongFunction<StoreCommand> withTtl) {
    assertThat(StoreCommandCodec.encode(new Lifetimes(HOUR).of(withTtl.apply(500))))
        .isEqualTo(StoreCommandCodec.encode(withTtl.apply(HOUR + 500)));
  }

  private static StoreCommand.PutFor put(long ttl) {
    return new StoreCommand.PutFor("k", VALUE, ttl);
  }

  private static Transaction transaction(long ttl) {
    return new Transaction(
        List.of(),
        List.of(new Step.PutFor("a", VALUE, ttl), new Step.Put("b", VALUE)),
        List.of(new Step.Extend("a", ttl), new Step.Marker("m", 1, 2, 0, ttl)),
        100);
  }

  @Test
  void keysLiveLongerWhereverTheyArePut() {
    requireLonger(LifetimesTest::put);
    requireLonger(ttl -> new StoreCommand.When(Precondition.absent(), put(ttl)));
    requireLonger(ttl -> new StoreCommand.Bundle(List.of(new StoreCommand.Delete("d"), put(ttl))));
  }

  @Test
  void soDoLocksAndMarkersInATransactionOrAHold() {
    requireLonger(ttl -> new StoreCommand.Transact(transaction(ttl)));
    requireLonger(ttl ->
        new StoreCommand.Holding(
            new HoldCommand.Hold(7, transaction(ttl), Optional.empty(), "node-1", 100, true)));
  }

  /** Otherwise an attempt that is older than the usual lifetime would pass for a new one. */
  @Test
  void anIdempotencyKeyIsKeptLongerAndItsAttemptCountsAsOlder() {
    Digest name = Digest.of(VALUE);
    requireLonger(ttl ->
        new StoreCommand.Once(
            Optional.empty(),
            Optional.of(
                new Keyed(
                    name,
                    name,
                    2,
                    "node-1",
                    new Keeping(9, ttl),
                    Optional.of(ttl + 3),
                    Optional.empty(),
                    false)),
            put(ttl)));
  }

  @Test
  void noTtlGrowsBeyondTheLongest() {
    StoreCommand longest = new StoreCommand.Transact(transaction(Transaction.MAX_TTL_MILLIS));
    assertThat(new Lifetimes(HOUR).of(longest)).isEqualTo(longest);
  }
}
