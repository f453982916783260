package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortKeyTest {
  enum Size {
    SMALL,
    LARGE {},
    LARGER
  }

  private record Kind<T>(Function<Random, T> any, Comparator<T> order) {
    @SuppressWarnings("unchecked")
    int compare(Object one, Object other) {
      return order.compare((T) one, (T) other);
    }
  }

  private static final int[] CODE_POINTS = {
    0, 1, ' ', '!', ',', '-', '.', '0', 'a', '|', '}', '~', 0x7f, 0x9f, 0xa0, 0xe5, 0xd7ff, 0xe000,
    0xffff, 0x10000, 0x10ffff
  };

  private static final List<Kind<?>> KINDS =
      List.of(
          new Kind<>(
              SortKeyTest::text,
              (one, other) ->
                  Arrays.compare(one.codePoints().toArray(), other.codePoints().toArray())),
          new Kind<>(SortKeyTest::number, Long::compare),
          new Kind<>(
              random -> BigDecimal.valueOf(number(random), random.nextInt(-5, 20)),
              BigDecimal::compareTo),
          new Kind<>(Random::nextBoolean, Boolean::compare),
          new Kind<>(random -> Size.values()[random.nextInt(3)], Comparator.comparing(Size::name)),
          new Kind<>(
              random -> LocalDate.ofEpochDay(number(random) % LocalDate.MAX.toEpochDay()),
              LocalDate::compareTo),
          new Kind<>(
              random ->
                  Instant.ofEpochSecond(
                      number(random) % Instant.MAX.getEpochSecond(),
                      Math.floorMod(number(random) * 1000, 1_000_000_000)),
              Instant::compareTo));

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(4); length > 0; length--)
      text.appendCodePoint(CODE_POINTS[random.nextInt(CODE_POINTS.length)]);
    return text.toString();
  }

  private static long number(Random random) {
    return random.nextLong() >> random.nextInt(64);
  }

  private static int byBytes(String one, String other) {
    return Arrays.compareUnsigned(one.getBytes(UTF_8), other.getBytes(UTF_8));
  }

  @Test
  void keysSortAsTheirParts() {
    Random random = new Random(1);
    for (int round = 0; round < 50_000; round++) {
      List<Object> one = new ArrayList<>();
      List<Object> other = new ArrayList<>();
      int order = 0;
      boolean startsAlike = false;
      for (int parts = 1 + random.nextInt(3); parts > 0; parts--) {
        Kind<?> kind = KINDS.get(random.nextInt(KINDS.size()));
        Object part = kind.any().apply(random);
        Object rival = random.nextInt(3) == 0 ? part : kind.any().apply(random);
        if (order == 0) order = kind.compare(part, rival);
        if (one.isEmpty()) startsAlike = order == 0;
        one.add(part);
        other.add(rival);
      }
      String key = SortKey.of(one.toArray());
      String otherKey = SortKey.of(other.toArray());
      boolean isSound =
          Integer.signum(byBytes(key, otherKey)) == Integer.signum(order)
              && key.chars().noneMatch(Character::isISOControl)
              && otherKey.startsWith(SortKey.of(one.get(0))) == startsAlike;
      assertThat(isSound).as("%s is %s, and %s is %s", one, key, other, otherKey).isTrue();
    }
  }

  @Test
  void theExtremesSortToo() {
    assertThat(
            Stream.of(
                    Instant.MIN,
                    Instant.parse("-0001-12-31T23:59:59Z"),
                    Instant.parse("0000-01-01T00:00:00Z"),
                    Instant.parse("9999-12-31T23:59:59.999999999Z"),
                    Instant.parse("+10000-01-01T00:00:00Z"),
                    Instant.MAX)
                .map(SortKey::of))
        .isSortedAccordingTo(SortKeyTest::byBytes)
        .doesNotHaveDuplicates();
    assertThat(
            Stream.of(
                    BigInteger.TEN.pow(25).negate(),
                    Long.MIN_VALUE,
                    -10,
                    (short) -9,
                    (byte) 0,
                    9L,
                    10,
                    Long.MAX_VALUE,
                    BigInteger.TEN.pow(25))
                .map(SortKey::of))
        .isSortedAccordingTo(SortKeyTest::byBytes);
  }

  @Test
  void theEncodingIsThatOfTheManual() {
    assertThat(SortKey.of("Oslo S", 42, -42, true, Size.LARGE, "a-b~\u007f"))
        .isEqualTo("Oslo-WS,b42,Y57,1,LARGE,a-jb~0~1,");
    assertThat(SortKey.of(LocalDate.of(2027, 1, 5), Instant.parse("2027-01-05T10:00:00.250Z")))
        .isEqualTo("20270105,20270105T100000.25,");
  }

  @Test
  void aDecimalSortsAmongWholeNumbersWhateverItsScale() {
    assertThat(SortKey.of(new BigDecimal("19.90"), new BigDecimal("-1.25"), new BigDecimal("0.05")))
        .isEqualTo("b19.9,Z7.75,a0.05,");
    assertThat(SortKey.of(new BigDecimal("20.00"), new BigDecimal("2E+1"), new BigDecimal("0E+99")))
        .isEqualTo(SortKey.of(20, 20, 0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1E+26",
        "1E-27",
        "1E+2000000000",
        "1E-2000000000",
        "100E+2147483647",
        "-99999999999999999999999999.5"
      })
  void aDecimalWithTooManyDigitsIsRefused(String number) {
    assertThatThrownBy(() -> SortKey.of(new BigDecimal(number))).hasMessageContaining("26 digits");
  }

  @Test
  void theBeginningOfATextIsAPrefixOfExactlyTheTextsThatBeginSo() {
    assertThat(SortKey.of("US", "New York", 7)).startsWith(SortKey.beginning("US", "New Y"));
    assertThat(SortKey.of("USA", "New York")).doesNotStartWith(SortKey.beginning("US", ""));
    Random random = new Random(1);
    for (int round = 0; round < 20_000; round++) {
      String whole = text(random);
      String start = text(random);
      assertThat(SortKey.of(whole, 1).startsWith(SortKey.beginning(start)))
          .isEqualTo(whole.startsWith(start));
    }
    assertThatThrownBy(() -> SortKey.beginning("US", 4)).hasMessageContaining("must be a text");
    assertThatThrownBy(SortKey::beginning).hasMessageContaining("must be a text");
  }

  @Test
  void aPartWithoutAnOrderIsNamed() {
    assertThatThrownBy(() -> SortKey.of("Oslo", 1.5))
        .hasMessageContainingAll("Part 2", "java.lang.Double", "BigDecimal");
    assertThatThrownBy(() -> SortKey.of("Oslo", null)).hasMessageContainingAll("Part 2", "null");
    assertThatThrownBy(() -> SortKey.of("\ud800")).hasMessageContaining("surrogate");
    assertThatThrownBy(() -> SortKey.of(BigInteger.TEN.pow(26))).hasMessageContaining("26 digits");
  }
}
