package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.TokenBase;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.Outcome.Kind;
import folkmoot.protocol.store.HistoryPage;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.watch.Position;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The steps of transactions that the services need, through the codec and in each store. */
class ServiceStepsOfStoresTest extends BothStores {
  private Outcome run(long millis, Transaction transaction) {
    return applyAt(
            millis,
            StoreCommandCodec.decode(
                StoreCommandCodec.encode(new StoreCommand.Transact(transaction))))
        .get(0);
  }

  private Outcome run(long millis, Step... steps) {
    return run(millis, new Transaction(List.of(), List.of(steps), List.of(), 100));
  }

  @ParameterizedTest
  @EnumSource
  void anImpossibleSumChangesNothing(Ground ground) {
    open(ground);
    assertThat(
            run(
                    0,
                    new Step.Increment("a", -2),
                    new Step.Put("b", json("true")),
                    new Step.Increment("b", 1))
                .kind())
        .isEqualTo(Kind.NOT_AN_INTEGER);
    assertThat(run(0, new Step.Increment("a", Long.MAX_VALUE), new Step.Increment("a", 1)).kind())
        .isEqualTo(Kind.OUT_OF_RANGE);
    assertThat(store.size()).isZero();
    run(0, new Step.Put("a", json("5")), new Step.Increment("a", -7));
    assertThat(text("a")).isEqualTo("-2@3");
  }

  @ParameterizedTest
  @EnumSource
  void anExtensionKeepsTheVersionAndIsNoChange(Ground ground) {
    open(ground);
    run(0, new Step.PutFor("a", json("1"), 100));
    run(50, new Step.Extend("a", 100), new Step.Extend("absent", 100));
    run(149);
    assertThat(text("a")).isEqualTo("1@1");
    assertThat(store.changes(Position.START, 1000).pages())
        .flatMap(page -> HistoryPage.decode(page.first(), page.changes()))
        .hasSize(1);
    run(150, new Step.Extend("a", 100));
    assertThat(store.size()).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void aMarkerIsHiddenSurvivesARestartAndExpires(Ground ground) {
    open(ground);
    Step[] once = {new Step.Marker("a", 0, 1, 0, 100), new Step.Increment("a", 1)};
    run(0, once);
    reopen();
    assertThat(run(99, once).kind()).isEqualTo(Kind.OTHERWISE);
    assertThat(scan("", Optional.empty(), 10, 1000)).isEqualTo("a end");
    run(100);
    assertThat(store.nextExpiry()).isEqualTo(RecordLayout.NEVER);
    assertThat(store.size()).isOne();
    assertThat(text("a")).isEqualTo("1@1");
  }

  /** The clock shows 1.8e15 microseconds, which is in generation 1637. */
  @ParameterizedTest
  @CsvSource({
    "0, false, 1",
    "7, false, 8",
    "0, true, 1800000000000000",
    "1636, true, 1800000000000000",
    "1637, true, 1638",
    "1799000000000000, true, 1800000000000000",
    "1799000000000000, false, 1800000000000000",
    "1799999999999999, true, 1800004294968295",
    "900000000000000000, true, 900000004294968296"
  })
  void aRecoveryEndsOldTokensAndRaisesNewOnes(long before, boolean mayBeginOffset, long after) {
    open(Ground.MEMORY);
    LockRule locks = LockRule.STANDARD;
    if (before > 0) run(0, new Step.Increment(LockRule.GENERATION, before));
    List<StepResult> old = acquire("x");
    long oldToken = LockRule.token(old);
    assertThat(run(0, locks.renew("x", TokenBase.of(old), oldToken, 100)).kind())
        .isEqualTo(Kind.SUCCEEDED);

    for (Transaction raise : TokenBase.afterRecovery(1_800_000_000_000L, 1000, mayBeginOffset))
      run(0, raise);

    List<StepResult> next = acquire("y");
    TokenBase base = TokenBase.of(next);
    long token = LockRule.token(next);
    assertThat(base.counter()).isEqualTo(after);
    assertThat(token).isGreaterThan(oldToken + 1_000_000_000);
    for (TokenBase known : List.of(base, TokenBase.of(old)))
      assertThat(run(0, locks.renew("x", known, oldToken, 100)).kind()).isEqualTo(Kind.OTHERWISE);
    assertThat(run(0, locks.release("y", base, token + 1)).kind()).isEqualTo(Kind.OTHERWISE);
    assertThat(run(0, locks.release("y", base, token)).kind()).isEqualTo(Kind.SUCCEEDED);
  }

  private List<StepResult> acquire(String lock) {
    return run(0, LockRule.STANDARD.acquire(lock, json("{}"), 100)).told().orElseThrow().steps();
  }
}
