package folkmoot.node.logging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RepeatedWarningsTest {
  private final RepeatedWarnings<Integer> repeats = new RepeatedWarnings<>();

  @Test
  void aTextIsNewAgainAfterAPeriodWithoutIt() {
    assertThat(repeats.isNew("refused", 1)).isTrue();
    assertThat(repeats.isNew("refused", 2)).isFalse();
    assertThat(repeats.isNew("quarantined", 3)).isTrue();
    assertThat(repeats.isNew("refused", 4)).isFalse();
    assertThat(repeats.endPeriod()).contains(new RepeatedWarnings.Sum<>(2, 4));
    assertThat(repeats.isNew("refused", 5)).isFalse();
    assertThat(repeats.endPeriod()).contains(new RepeatedWarnings.Sum<>(1, 5));
    assertThat(repeats.endPeriod()).isEmpty();
    assertThat(repeats.isEmpty()).isTrue();
    assertThat(repeats.isNew("refused", 6)).isTrue();
  }
}
