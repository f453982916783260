package folkmoot.entity.json;

import static java.math.BigInteger.TEN;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/**
 * Prints a number as Java 17 did, which is not always with the fewest digits (JDK-4511638). Stored
 * nonces and digests depend on these texts, so they never change.
 *
 * <p>The digits are those of Steele and White, "How to Print Floating-Point Numbers Accurately",
 * with the deviations of Java 17 that the comments name.
 */
final class Java17Digits {
  private static final BigInteger FIVE = BigInteger.valueOf(5);

  private Java17Digits() {}

  static String of(double value) {
    return isAlike(value) ? Double.toString(value) : scientific(value, 53, -1074);
  }

  static String of(float value) {
    return isAlike(value) ? Float.toString(value) : scientific(value, 24, -149);
  }

  /** The two Javas differ only in numbers that they print with an exponent. */
  private static boolean isAlike(double value) {
    double size = Math.abs(value);
    return !Double.isFinite(value) || size == 0 || (size >= 1e-3 && size < 1e7);
  }

  /**
   * @param mostBits of the significand of the type
   * @param leastPower of two that the type has
   */
  private static String scientific(double value, int mostBits, int leastPower) {
    if (value < 0) return "-" + scientific(-value, mostBits, leastPower);
    int power =
        value < Double.MIN_NORMAL ? Math.getExponent(value * 0x1p64) - 64 : Math.getExponent(value);
    int halfStep = Math.max(power - mostBits, leastPower - 1);
    return value < 0x1p63 && value == Math.rint(value)
        ? whole((long) value, halfStep)
        : generated(Math.scalb(value, -power), power, halfStep);
  }

  /** A long keeps all its digits, except those that a quarter of a step exceeds. */
  private static String whole(long value, int halfStep) {
    int dropped = halfStep < 1 ? 0 : Long.toString(1L << (halfStep - 1)).length() - 1;
    BigDecimal kept =
        BigDecimal.valueOf(value).setScale(-dropped, RoundingMode.HALF_UP).stripTrailingZeros();
    return text(kept.unscaledValue().toString(), kept.precision() - kept.scale() - 1);
  }

  /**
   * Makes digits until the rest is within the margin, in which all numbers are read as this one.
   *
   * @param significand from 1 to below 2
   * @param halfStep the power of two that is half the distance to the next number
   */
  private static String generated(double significand, int power, int halfStep) {
    // This tangent of the logarithm may be one too high.
    int exponent =
        (int)
            Math.floor((significand - 1.5) * 0.289529654 + 0.176091259 + power * 0.301029995663981);
    BigInteger bits = BigInteger.valueOf((long) Math.scalb(significand, 52));
    BigInteger odd = bits.shiftRight(bits.getLowestSetBit());
    // A power of two has its narrow margin on both sides.
    int marginPower = significand == 1 ? halfStep - 1 : halfStep;
    int common = Math.min(marginPower, exponent);
    int twos = power - odd.bitLength() + 1 - common;
    BigInteger fives = FIVE.pow(Math.max(0, -exponent));
    BigInteger rest = odd.multiply(fives).shiftLeft(twos);
    BigInteger margin = fives.shiftLeft(marginPower - common);
    BigInteger unit = FIVE.pow(Math.max(0, exponent)).shiftLeft(exponent - common);
    BigInteger ten = unit.multiply(TEN);
    Width width =
        Width.of(
            Math.max(
                ten.bitLength(), odd.bitLength() + twos + (exponent < 0 ? fives.bitLength() : 0)));

    long digits = 0;
    int count = 0;
    boolean mayStay = false;
    boolean mayRise = false;
    for (boolean isFirst = true; !mayStay && !mayRise; isFirst = false) {
      BigInteger[] divided = rest.divideAndRemainder(unit);
      digits = digits * 10 + divided[0].longValue();
      rest = divided[1].multiply(TEN);
      margin = width.cut(margin.multiply(TEN));
      boolean hasOverflowed = !isFirst && margin.signum() <= 0;
      int beyond = width.cut(rest.add(margin)).compareTo(ten);
      mayStay = hasOverflowed || rest.compareTo(margin) < 0;
      mayRise = hasOverflowed || beyond > 0 || (beyond == 0 && width == Width.ANY);
      if (isFirst && digits == 0 && !mayRise) exponent--;
      else count++;
      if (isFirst && (exponent < -3 || exponent >= 8)) mayStay = mayRise = false;
    }
    int aboveHalf = width.cut(rest.shiftLeft(1).subtract(ten)).signum();
    if (mayRise && (!mayStay || aboveHalf > 0 || (aboveHalf == 0 && digits % 2 == 1))) digits++;
    String all = Long.toString(digits);
    return all.length() > count
        ? text(all.substring(0, count), exponent + 1)
        : text("0".repeat(count - all.length()) + all, exponent);
  }

  private static String text(String digits, int exponent) {
    return digits.charAt(0)
        + "."
        + (digits.length() == 1 ? "0" : digits.substring(1))
        + "E"
        + exponent;
  }

  /** Java 17 computes in the narrowest type that holds the first values, and lets it overflow. */
  private enum Width {
    INT,
    LONG,
    ANY;

    static Width of(int bits) {
      if (bits < Integer.SIZE) return INT;
      return bits < Long.SIZE ? LONG : ANY;
    }

    BigInteger cut(BigInteger number) {
      return switch (this) {
        case INT -> BigInteger.valueOf(number.intValue());
        case LONG -> BigInteger.valueOf(number.longValue());
        case ANY -> number;
      };
    }
  }
}
