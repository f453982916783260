package folkmoot.protocol.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.CatalogWriteRule.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows whose turn it is while several queues are never empty. */
class CatalogWriteRuleTest {
  private static final CatalogWriteRule RULE = CatalogWriteRule.STANDARD;

  @Test
  void stepsGoFirstButAnOperatorGetsEverySecondTurn() {
    assertThat(turns(Kind.STEP, Kind.OPERATOR, Kind.SERVICES))
        .containsExactly(Kind.STEP, Kind.OPERATOR, Kind.STEP, Kind.OPERATOR);
  }

  /** On a full disk, each rise of the format fails, and a drop must not wait for all of them. */
  @Test
  void risesOfTheFormatAlternateWithEachOtherKind() {
    assertThat(turns(Kind.OPERATOR, Kind.SERVICES))
        .containsExactly(Kind.SERVICES, Kind.OPERATOR, Kind.SERVICES, Kind.OPERATOR);
    assertThat(turns(Kind.STEP, Kind.SERVICES))
        .containsExactly(Kind.STEP, Kind.SERVICES, Kind.STEP, Kind.SERVICES);
  }

  @Test
  void everyOrderHasAllKinds() {
    for (Kind last : Kind.values())
      assertThat(RULE.order(last)).containsExactlyInAnyOrder(Kind.values());
  }

  @Test
  void aWriteNeedsHalfASecondOrAQuarterOfItsTimeout() {
    assertThat(RULE.hasTimeToWrite(Duration.ofMillis(501), Duration.ofMinutes(1))).isTrue();
    assertThat(RULE.hasTimeToWrite(Duration.ofMillis(500), Duration.ofMinutes(1))).isFalse();
    assertThat(RULE.hasTimeToWrite(Duration.ofMillis(101), Duration.ofMillis(400))).isTrue();
    assertThat(RULE.hasTimeToWrite(Duration.ofMillis(100), Duration.ofMillis(400))).isFalse();
  }

  private static List<Kind> turns(Kind... waiting) {
    List<Kind> turns = new ArrayList<>();
    Kind last = Kind.OPERATOR;
    while (turns.size() < 4) {
      last = RULE.order(last).stream().filter(List.of(waiting)::contains).findFirst().orElseThrow();
      turns.add(last);
    }
    return turns;
  }
}
