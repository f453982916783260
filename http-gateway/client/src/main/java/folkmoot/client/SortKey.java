package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;

/**
 * Makes texts whose UTF-8 bytes sort as their parts do: by the first part, then by the second, and
 * so on. They serve as the values of a {@linkplain folkmoot.entity.EntityType#sortedIndex sorted
 * index}, as keys, and as the bounds of a {@link Range}.
 *
 * <p>Each part ends with a comma, which sorts below all characters within parts. So the key of some
 * parts is a prefix of exactly those keys that begin with the same parts. The encoding is stored
 * data, and never changes.
 */
public final class SortKey {
  private static final char END = ',';

  /** Begins a character up to itself. */
  private static final char LOW = '-';

  /** Begins itself, or one of the control characters that follow it. */
  private static final char HIGH = '~';

  private static final char LAST_CONTROL = 0x9f;
  private static final String ESCAPED = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghij";
  private static final int MAX_DIGITS = 26;
  private static final long FIRST_PLAIN_DAY = LocalDate.of(0, 1, 1).toEpochDay();
  private static final long LAST_PLAIN_DAY = LocalDate.of(9999, 12, 31).toEpochDay();
  private static final int DAY_SECONDS = 86_400;

  private SortKey() {}

  /**
   * Returns the key of some parts. Keys compare rightly if they have the same kind of part at each
   * place.
   *
   * @param parts texts, which sort by their code points; whole numbers and {@link BigDecimal},
   *     which sort by their values, and count as one kind; {@link Instant}; {@link LocalDate};
   *     booleans; and constants of enums, which sort by their names
   * @throws IllegalArgumentException if a part is null, or of another kind
   */
  public static String of(Object... parts) {
    if (parts == null) throw refused(0, "is null");
    StringBuilder key = new StringBuilder();
    for (int place = 0; place < parts.length; place++)
      key.append(encoded(parts[place], place)).append(END);
    return key.toString();
  }

  /**
   * Returns the prefix of all keys that have these parts, of which the last is only the beginning
   * of a text. {@code Range.prefix(SortKey.beginning("New Y"))} has the key of {@code "New York"}.
   *
   * @throws IllegalArgumentException as {@link #of} does, and if the last part is no text
   */
  public static String beginning(Object... parts) {
    String key = of(parts);
    if (parts.length == 0 || !(parts[parts.length - 1] instanceof CharSequence))
      throw new IllegalArgumentException(
          "The last part of the beginning of a SortKey must be a text");
    return key.substring(0, key.length() - 1);
  }

  private static String encoded(Object part, int place) {
    if (part instanceof CharSequence text) return text(text.toString(), place);
    if (part instanceof Enum<?> constant) return text(constant.name(), place);
    if (part instanceof Boolean flag) return flag ? "1" : "0";
    if (part instanceof LocalDate date) return day(date.toEpochDay());
    if (part instanceof Instant time) return time(time);
    if (part instanceof Long
        || part instanceof Integer
        || part instanceof Short
        || part instanceof Byte
        || part instanceof BigInteger) return whole(part.toString(), place);
    if (part instanceof BigDecimal number) return decimal(number, place);
    throw refused(place, part == null ? "is null" : "is a " + part.getClass().getName());
  }

  private static IllegalArgumentException refused(int place, String why) {
    return new IllegalArgumentException(
        "Part "
            + (place + 1)
            + " of a SortKey "
            + why
            + ": allowed are texts, whole numbers, BigDecimal, Instant, LocalDate, booleans and enums");
  }

  private static String text(String text, int place) {
    if (!UTF_8.newEncoder().canEncode(text)) throw refused(place, "has half of a surrogate pair");
    StringBuilder encoded = new StringBuilder(text.length());
    for (int index = 0; index < text.length(); index++) {
      char next = text.charAt(index);
      if (next <= LOW) encoded.append(LOW).append(ESCAPED.charAt(next));
      else if (next >= HIGH && next <= LAST_CONTROL)
        encoded.append(HIGH).append(ESCAPED.charAt(next - HIGH));
      else encoded.append(next);
    }
    return encoded.toString();
  }

  private static String whole(String decimal, int place) {
    if (decimal.replace("-", "").length() > MAX_DIGITS) throw tooLong(place, "before");
    return number(decimal);
  }

  /** The fraction counts upward from the next lower whole number: -1.25 is -2 and .75. */
  private static String decimal(BigDecimal number, int place) {
    if (number.signum() != 0 && (long) number.precision() - number.scale() > MAX_DIGITS)
      throw tooLong(place, "before");
    BigDecimal shortest = number.stripTrailingZeros();
    if (shortest.scale() > MAX_DIGITS) throw tooLong(place, "after");
    BigDecimal floor = shortest.setScale(0, RoundingMode.FLOOR);
    return whole(floor.toPlainString(), place)
        + shortest.subtract(floor).toPlainString().substring(1);
  }

  private static IllegalArgumentException tooLong(int place, String side) {
    return refused(place, "has more than " + MAX_DIGITS + " digits " + side + " the point");
  }

  /**
   * A letter counts the digits: 42 is b42. Below zero, letter and digits count down: -42 is Y57.
   */
  private static String number(String decimal) {
    if (!decimal.startsWith("-")) return (char) ('a' + decimal.length() - 1) + decimal;
    StringBuilder encoded = new StringBuilder().append((char) ('Z' - (decimal.length() - 2)));
    for (int index = 1; index < decimal.length(); index++)
      encoded.append('9' - decimal.charAt(index));
    return encoded.toString();
  }

  /** The two marks of other years sort before and after the digits. */
  private static String day(long epochDay) {
    if (epochDay < FIRST_PLAIN_DAY) return "/" + number(Long.toString(epochDay));
    if (epochDay > LAST_PLAIN_DAY) return ":" + number(Long.toString(epochDay));
    return LocalDate.ofEpochDay(epochDay).format(DateTimeFormatter.BASIC_ISO_DATE);
  }

  private static String time(Instant time) {
    LocalTime ofDay =
        LocalTime.ofSecondOfDay(Math.floorMod(time.getEpochSecond(), DAY_SECONDS))
            .withNano(time.getNano());
    // The standard format has as few digits of the fraction as it needs.
    return day(Math.floorDiv(time.getEpochSecond(), DAY_SECONDS))
        + "T"
        + ofDay.format(DateTimeFormatter.ISO_LOCAL_TIME).replace(":", "");
  }
}
