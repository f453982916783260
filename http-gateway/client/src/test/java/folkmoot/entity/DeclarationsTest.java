package folkmoot.entity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeclarationsTest {
  record Ping() {}

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final EntityType<Ping, String, String> TYPE =
      EntityType.of(
          "bill",
          Ping.class,
          String.class,
          String.class,
          "",
          (context, state, ping) -> Effect.reply(""));
  private static final ActivityWorker<String, String> WORKER =
      Activity.of("mail", String.class, String.class).with((attempt, text) -> text);

  @Test
  void aContradictionNamesTheTypeAndTheCause() {
    Map.of(
            TYPE.version(2).compatibleWith(3),
            "compatible with version 3, since its own is 2",
            TYPE.compatibleWith(1).migrateTo(2, (version, state) -> state),
            "a migration to version 2",
            TYPE.migrateTo(3, (version, state) -> state).compatibleWith(2),
            "a migration to version 3",
            TYPE.retiredBelow(2),
            "below version 2, since its own is 1",
            TYPE.version(3).retiredBelow(2).compatibleWith(1),
            "whose states it has retired")
        .forEach((type, cause) ->
            assertThatThrownBy(type::requireConsistent)
                .hasMessageStartingWith("the entity type bill cannot")
                .hasMessageEndingWith(cause));
  }

  @Test
  void laterDeclarationsKeepEarlierOnes() {
    var type =
        TYPE.expect("full")
            .lenient()
            .events(SECOND)
            .compatibleWith(3)
            .retiredBelow(2)
            .migrateTo(3, (version, state) -> state)
            .version(4)
            .index("all", state -> state);
    type.requireConsistent();
    assertThat(List.of(type.compatibleWith(), type.retiredBelow())).containsExactly(3, 2);
    assertThat(type.eventRetention()).contains(SECOND);
    assertThat(List.of("full", "late")).filteredOn(type::expects).containsExactly("full");
    assertThat(List.of(type.isStrict(), type.strict().isStrict())).containsExactly(false, true);
    var worker =
        WORKER
            .drain(SECOND)
            .attemptTimeout(SECOND.multipliedBy(2))
            .backoff(SECOND.multipliedBy(3), SECOND.multipliedBy(4))
            .concurrency(5);
    assertThat(
            List.of(
                worker.drain(),
                worker.attemptTimeout().orElseThrow(),
                worker.firstPause(),
                worker.longestPause()))
        .map(Duration::toSeconds)
        .containsExactly(1L, 2L, 3L, 4L);
  }

  @Test
  void aValueOutOfRangeIsRefusedAtOnce() {
    assertThatThrownBy(() -> TYPE.compatibleWith(0)).hasMessageContainingAll("bill", "not 0");
    assertThatThrownBy(() -> TYPE.retiredBelow(0)).hasMessageContainingAll("bill", "not 0");
    for (Duration time : List.of(Duration.ofNanos(-1), Duration.ofSeconds(Long.MAX_VALUE))) {
      assertThatThrownBy(() -> TYPE.events(time)).hasMessageContainingAll("bill", "100 years");
      assertThatThrownBy(() -> WORKER.drain(time)).hasMessageContainingAll("mail", "drain");
      assertThatThrownBy(() -> WORKER.backoff(time, time)).hasMessageContaining("first pause");
    }
    assertThatThrownBy(() -> WORKER.attemptTimeout(Duration.ZERO)).hasMessageContaining("1 ms");
    assertThatThrownBy(() -> WORKER.backoff(SECOND, SECOND.dividedBy(2)))
        .hasMessageContainingAll("longest pause", "1000 ms");
  }
}
