package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.hold.Branch;
import folkmoot.protocol.hold.Decision;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.hold.Rehearsal;
import folkmoot.protocol.once.BundleOutcomes;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.Outcome.Kind;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.HistoryPage;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommand.Holding;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.watch.Position;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Holds, decisions and freezes, in each store. */
class HoldsTest extends BothStores {
  private static final HoldRef OTHER = new HoldRef("shop.2.1", new HoldId(1, 9, 9));

  private static Holding hold(Step... steps) {
    return new Holding(
        new HoldCommand.Hold(
            7,
            new Transaction(List.of(), List.of(steps), List.of(), 100),
            Optional.empty(),
            "node-1",
            1000,
            true));
  }

  private static Rehearsal rehearsal(Outcome held) {
    return HoldReplies.rehearsal(held.told().orElseThrow().steps());
  }

  private static Holding decide(HoldId id) {
    return new Holding(
        new HoldCommand.Decide(
            id, Branch.THEN, List.of(OTHER), HoldReplies.encode(Outcome.done(0, 5)), List.of()));
  }

  private static Holding end(HoldId id, Branch branch) {
    return new Holding(new HoldCommand.EndHold(id, branch));
  }

  private Optional<Decision> resolve(HoldId home, HoldRef asking) {
    return HoldReplies.decision(
        apply(new Holding(new HoldCommand.Resolve(home, asking))).told().orElseThrow().steps());
  }

  private List<String> events() {
    return store.changes(Position.START, 1 << 20).pages().stream()
        .flatMap(page -> HistoryPage.decode(page.first(), page.changes()).stream())
        .map(event -> event.kind() + " " + event.key() + "@" + event.version())
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void aShareComesToWhatItWouldInOnePartitionAlsoAfterARestart(Ground ground) {
    open(ground);
    Step[] steps = {
      new Step.Get("a"),
      new Step.Increment("a", 2),
      new Step.Extend("a", 500),
      new Step.Delete("b"),
      new Step.Get("b"),
      new Step.PutFor("b", json("7"), 500),
      new Step.Increment("b", 1),
      new Step.Put("c", json("1")),
      new Step.Extend("d", 1)
    };
    applyAll(put("a", "1"), put("b", "1"));
    Outcome alone;
    try (StateStore plain = SortedMapStateStore.open(new SortedMapStateStore.Medium())) {
      long index = 0;
      alone = null;
      for (StoreCommand command :
          List.of(
              put("a", "1"),
              put("b", "1"),
              new StoreCommand.Transact(
                  new Transaction(List.of(), List.of(steps), List.of(), 100))))
        alone =
            plain.apply(List.of(new StateStore.Change(++index, 1, 0, Optional.of(command)))).get(0);
    }

    Rehearsal held = rehearsal(apply(hold(steps)));
    assertThat(held.then().told()).isEqualTo(alone.told());
    reopen();
    assertThat(text("a")).isEqualTo("1@1");
    assertThat(apply(put("d", "1")).kind()).isEqualTo(Kind.HELD);
    apply(decide(held.id()));
    reopen();

    assertThat(List.of(text("a"), text("b"), text("c"))).containsExactly("3@3", "8@3", "1@3");
    assertThat(events()).endsWith("PUT a@3", "DELETE b@5", "PUT b@3", "PUT b@3", "PUT c@3");
    assertThat(resolve(held.id(), OTHER)).map(Decision::branch).contains(Branch.THEN);
    assertThat(resolve(held.id(), new HoldRef(OTHER.group(), new HoldId(1, 10, 9)))).isEmpty();
    apply(new Holding(new HoldCommand.Forget(List.of(held.id()))));
    reopen();
    assertThat(store.holds().isEmpty()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aRefusalIsNotRememberedEvictsNothingAndHidesNothing(Ground ground) {
    open(ground);
    apply(keyed(0, put("a", "1")));
    HoldId id = rehearsal(apply(keyed(1, hold(new Step.Put("a", json("2")))))).id();
    for (int name = 2; name < 30; name++)
      assertThat(apply(keyed(name, put("a", "3"))).kind()).isEqualTo(Kind.HELD);

    assertThat(apply(keyed(0, put("a", "1"))).first()).isPresent();
    assertThat(resolve(id, OTHER)).isEmpty();
    assertThat(apply(keyed(1, decide(id))).kind()).isEqualTo(Kind.ABORTED);
    assertThat(apply(keyed(2, put("a", "3"))).kind()).isEqualTo(Kind.DONE);
    id = rehearsal(apply(keyed(1, hold(new Step.Put("a", json("2")))))).id();
    apply(keyed(1, decide(id)));
    assertThat(apply(keyed(1, hold(new Step.Put("a", json("2"))))).count())
        .as("the stored answer")
        .isEqualTo(5);
    assertThat(store.holds().holds()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void timeStandsStillForAHeldKey(Ground ground) {
    open(ground);
    applyAt(1000, putFor("kept", "1", 100), putFor("dropped", "1", 100), putFor("other", "1", 200));
    HoldId id =
        rehearsal(
                applyAt(1050, hold(new Step.Extend("kept", 1000), new Step.Get("dropped"))).get(0))
            .id();
    applyAt(1500, Optional.empty());
    assertThat(scan("", Optional.empty(), 9, 1000)).isEqualTo("dropped kept end");
    reopen();

    applyAt(1600, end(id, Branch.THEN));
    assertThat(scan("", Optional.empty(), 9, 1000)).isEqualTo("kept end");
    applyAt(2050, Optional.empty());
    assertThat(events()).endsWith("EXPIRE other@5", "EXPIRE dropped@6", "EXPIRE kept@7");
    assertThat(store.size()).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void aBundleRunsAroundAHoldAndWaitsWholeForAFreeze(Ground ground) {
    open(ground);
    HoldId id = rehearsal(apply(hold(new Step.Put("a", json("1"))))).id();
    StoreCommand.Bundle bundle = new StoreCommand.Bundle(List.of(put("a", "2"), put("b", "2")));
    assertThat(apply(bundle).told().orElseThrow().steps())
        .extracting(step -> BundleOutcomes.of(step, 2).kind())
        .containsExactly(Kind.HELD, Kind.DONE);

    Holding freeze = new Holding(new HoldCommand.Freeze(1, 1000));
    HoldId frozen = HoldReplies.frozen(apply(freeze).told().orElseThrow().steps()).id();
    reopen();
    assertThat(
            applyAll(
                bundle, new StoreCommand.Delete("b"), end(id, Branch.ABORT), decide(id), freeze))
        .allMatch(outcome -> outcome.kind() == Kind.HELD);
    Holding thaw =
        new Holding(
            new HoldCommand.Thaw(
                frozen, List.of(new HoldCommand.EndHold(id, Branch.THEN)), Optional.of(-1L)));
    assertThat(StoreCommandCodec.checkpoint(StoreCommandCodec.encode(turn(1, thaw)))).hasValue(-1);
    assertThat(applyAll(thaw, thaw))
        .extracting(Outcome::kind)
        .containsExactly(Kind.DONE, Kind.ABORTED);
    assertThat(text("a")).isEqualTo("1@1");
  }

  @ParameterizedTest
  @EnumSource
  void holdsHaveALimitAndOnlyTheyNeedRoomOnTheDisk(Ground ground) {
    open(ground);
    List<Outcome> outcomes =
        applyAll(
            IntStream.rangeClosed(0, HoldTable.MOST)
                .mapToObj(key -> hold(new Step.Get("k" + key)))
                .toArray(StoreCommand[]::new));
    assertThat(outcomes.get(HoldTable.MOST).kind()).isEqualTo(Kind.TOO_MANY_HOLDS);
    HoldId first = rehearsal(outcomes.get(0)).id();
    apply(end(first, Branch.ABORT));
    Holding large = hold(new Step.Put("large", new byte[(int) HoldTable.MOST_BYTES]));
    assertThat(apply(large).kind()).isEqualTo(Kind.HOLD_REPLY);
    apply(end(rehearsal(outcomes.get(1)).id(), Branch.ABORT));
    assertThat(apply(hold(new Step.Get("k0"))).kind()).isEqualTo(Kind.TOO_MANY_HOLDS);

    assertThat(Growth.addsData(large)).isTrue();
    assertThat(
            List.of(
                decide(first),
                end(first, Branch.THEN),
                new Holding(HoldCommand.Thaw.withoutCut(first))))
        .noneMatch(Growth::addsData);
  }
}
