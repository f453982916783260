package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.Counters;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.stream.SkippedRange;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.StreamRule;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StreamPositionsTest extends BothStores {
  private static final long TIME = 1_798_000_000_000_000L;
  private static final StoreCommand.Change SKIP = new StoreCommand.SkipPositions(TIME);
  private static final StoreCommand APPEND =
      new StoreCommand.Transact(
          StreamRule.STANDARD.append(
              "a", Optional.empty(), List.of(StreamEvent.proposed("t", json("1")))));

  @ParameterizedTest
  @EnumSource
  void aSkipChangesNoKeyUntilTheNextAppendAndSurvivesARestart(Ground ground) {
    open(ground);
    apply(APPEND);
    List<String> keys = store.firstKeys(10);
    apply(SKIP);
    store.flush();
    reopen();
    assertThat(store.firstKeys(10)).isEqualTo(keys);
    assertThat(last()).isEqualTo(1);

    applyAll(APPEND, APPEND);
    assertThat(last()).isEqualTo(TIME + 2);
    assertThat(ranges()).containsExactly(new SkippedRange(1, TIME));
    assertThat(store.get(StreamKeys.event("a", 3))).isPresent();
  }

  @ParameterizedTest
  @EnumSource
  void aClockThatIsBehindSkipsAMillionBeyondAllThatIsKnown(Ground ground) {
    open(ground);
    StoreCommand behind = new StoreCommand.SkipPositions(1000);
    applyAll(SKIP, behind, APPEND, behind, APPEND);
    assertThat(ranges())
        .containsExactly(
            new SkippedRange(0, TIME + 1_000_000),
            new SkippedRange(TIME + 1_000_001, TIME + 2_000_001));
  }

  @ParameterizedTest
  @EnumSource
  void aSkipPassesAFreeze(Ground ground) {
    open(ground);
    apply(new StoreCommand.Holding(new HoldCommand.Freeze(1000, 1000)));
    assertThat(apply(APPEND).kind()).isEqualTo(Outcome.Kind.HELD);
    assertThat(apply(SKIP)).isEqualTo(Outcome.nothing(3));
  }

  private long last() {
    return Counters.decode(store.get(StreamKeys.LAST_POSITION).orElseThrow().value());
  }

  private List<SkippedRange> ranges() {
    return store.scan(SkippedRange.after(0)).items().stream().map(SkippedRange::of).toList();
  }
}
