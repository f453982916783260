package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.watch.Position;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Versions, conditions and changes with a base, in each store. */
class VersionBaseTest extends BothStores {
  private static final long BASE = 5_000_000;

  @ParameterizedTest
  @EnumSource
  void aNewBaseAppliesToOldKeysAndSurvivesARestart(Ground ground) {
    open(ground);
    applyAll(put("a", "1"), new StoreCommand.Rebase(BASE), when(Precondition.at(1), put("a", "2")));
    store.flush();
    reopen();

    assertThat(store.get("a").orElseThrow().version()).isEqualTo(BASE + 1);
    assertThat(apply(when(Precondition.at(1), put("a", "3")))).isEqualTo(notMatched(4, BASE + 1));
    assertThat(apply(when(Precondition.at(BASE + 1), put("a", "3"))).withBase(BASE).version())
        .isEqualTo(BASE + 5);
    Outcome read = apply(new StoreCommand.Transact(reading("a")));
    assertThat(read.told().orElseThrow().steps().get(0).version()).isEqualTo(BASE + 5);
  }

  @ParameterizedTest
  @EnumSource
  void aClockThatIsBehindStillRaisesTheBase(Ground ground) {
    open(ground);
    store.startVersionsAt(BASE);
    apply(put("a", "1"));

    apply(new StoreCommand.Rebase(1000));

    assertThat(store.versionBase()).isGreaterThan(BASE + 2);
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheStartIsBelowTheBaseAndStillValid(Ground ground) {
    open(ground);
    store.startVersionsAt(BASE);
    apply(put("a", "1"));

    StateStore.Changes all = store.changes(Position.START, 1000);
    assertThat(all.oldest()).isEqualTo(Position.START);
    assertThat(all.pages().get(0).first()).isEqualTo(new Position(BASE + 1, 1));
    assertThat(all.appliedIndex()).isEqualTo(BASE + 1);
    assertThat(store.changes(Position.behind(1), 1000).oldest()).isEqualTo(Position.behind(BASE));
  }
}
