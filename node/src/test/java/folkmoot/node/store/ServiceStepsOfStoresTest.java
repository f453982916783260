package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.Outcome.Kind;
import folkmoot.protocol.store.HistoryPage;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.watch.Position;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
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

  @ParameterizedTest
  @EnumSource
  void aNewGenerationEndsOldTokensAndRaisesNewOnes(Ground ground) {
    open(ground);
    LockRule locks = LockRule.STANDARD;
    long old =
        LockRule.token(run(0, locks.acquire("x", json("{}"), 100)).told().orElseThrow().steps());
    run(0, new Step.Increment(LockRule.GENERATION, 1));
    assertThat(run(1, locks.renew("x", old, 100)).kind()).isEqualTo(Kind.OTHERWISE);
    long next =
        LockRule.token(run(100, locks.acquire("x", json("{}"), 100)).told().orElseThrow().steps());
    assertThat(next).isEqualTo((1L << 40) + 4);
    assertThat(run(101, locks.release("x", next)).kind()).isEqualTo(Kind.SUCCEEDED);
  }
}
