package folkmoot.entity.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Java 17 has printed all expected values. */
class Java17DigitsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "1.9999999999999998E23",
        "-1.9999999999999998E23",
        "9.999999999999999E22",
        "2.82879384806159008E17",
        "5.6843418860808015E-14",
        "1.0E-323",
        "4.9E-324",
        "1.7976931348623157E308",
        "1.0E7",
        "0.001",
        "-0.0",
        "NaN",
        "-Infinity"
      })
  void aDoubleHasItsDigits(String text) {
    assertThat(Java17Digits.of(Double.parseDouble(text))).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.23456794E9", "1.17549435E-38", "1.4E-45", "2.0E23", "0.1"})
  void aFloatHasItsDigits(String text) {
    assertThat(Java17Digits.of(Float.parseFloat(text))).isEqualTo(text);
  }

  @Test
  void soHaveManyOthers() {
    Random random = new Random(17);
    long hash = 0;
    for (int count = 0; count < 10_000; count++) {
      double value =
          Math.scalb((double) (random.nextLong() >> random.nextInt(64)), random.nextInt(200) - 130);
      hash = 31 * hash + (Java17Digits.of(value) + Java17Digits.of((float) value)).hashCode();
    }
    assertThat(hash).isEqualTo(2364674062725749017L);
  }
}
