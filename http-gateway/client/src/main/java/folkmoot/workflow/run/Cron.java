package folkmoot.workflow.run;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the instants of a cron expression of five fields in a time zone. A time that summer time
 * skips is moved on by the gap, and one that it doubles counts once.
 */
public final class Cron {
  private enum Part {
    MINUTE(0, 59, ""),
    HOUR(0, 23, ""),
    DAY(1, 31, ""),
    MONTH(1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
    WEEKDAY(0, 7, "SUN MON TUE WED THU FRI SAT");

    private final int least;
    private final int most;
    private final String names;

    Part(int least, int most, String names) {
      this.least = least;
      this.most = most;
      this.names = names;
    }

    BitSet parse(String list) {
      BitSet chosen = new BitSet();
      for (String item : list.split(",", -1)) {
        Matcher range = RANGE.matcher(item);
        if (!range.matches()) throw wrong(item);
        int first = range.group(1) == null ? least : number(range.group(1));
        boolean isSingle = range.group(1) != null && range.group(3) == null;
        int last = range.group(2) != null ? number(range.group(2)) : isSingle ? first : most;
        int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
        // Sunday is both 0 and 7, as in MON-SUN.
        if (this == WEEKDAY && last == 0 && first > 0) last = most;
        if (first > last)
          throw new IllegalArgumentException(
              "The range "
                  + item
                  + " of the "
                  + name().toLowerCase(Locale.ROOT)
                  + " goes backwards: write two ranges, as in 22-23,0-2");
        if (step < 1 || step > most) throw wrong(item);
        for (int value = first; value <= last; value += step) chosen.set(value);
      }
      return chosen;
    }

    private int number(String text) {
      int named = List.of(names.split(" ", -1)).indexOf(text.toUpperCase(Locale.ROOT));
      int value = text.matches("[0-9]+") ? Integer.parseInt(text) : named < 0 ? -1 : least + named;
      if (value < least || value > most) throw wrong(text);
      return value;
    }

    private IllegalArgumentException wrong(String item) {
      return new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The %s of a cron expression cannot be \"%s\": allowed are %d to %d, *, and lists, ranges and steps such as 1,2 and 1-5 and */2",
              name().toLowerCase(Locale.ROOT),
              item,
              least,
              most));
    }
  }

  private static final Pattern RANGE =
      Pattern.compile("(?:\\*|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/([0-9]{1,2}))?");
  private static final int MOST_CHARACTERS = 500;

  /** 29 February may be eight years away, and 40 if it must be a certain weekday. */
  private static final int MOST_YEARS = 41;

  private final Map<Part, BitSet> chosen = new EnumMap<>(Part.class);
  private final boolean takesEitherDay;
  private final ZoneId zone;

  /**
   * Reads an expression and a zone.
   *
   * @throws IllegalArgumentException with the cause if one is wrong, or the date does not exist
   */
  public Cron(String expression, String zone) {
    String[] fields = expression.strip().split("\\s+", -1);
    if (expression.length() > MOST_CHARACTERS)
      throw new IllegalArgumentException(
          "A cron expression has at most " + MOST_CHARACTERS + " characters");
    if (fields.length != Part.values().length)
      throw new IllegalArgumentException(
          "A cron expression has five fields: minute, hour, day, month and weekday, as in \"0 2 * * *\"");
    Map<Part, String> texts = new EnumMap<>(Part.class);
    for (Part part : Part.values()) texts.put(part, fields[texts.size()]);
    texts.forEach((part, text) -> chosen.put(part, part.parse(text)));
    // That is the rule of crontab(5).
    takesEitherDay =
        !texts.get(Part.DAY).startsWith("*") && !texts.get(Part.WEEKDAY).startsWith("*");
    try {
      this.zone = ZoneId.of(zone);
    } catch (DateTimeException unknown) {
      throw new IllegalArgumentException(
          "The time zone is unknown: name one such as Europe/Oslo or UTC", unknown);
    }
    if (daysFrom(LocalDate.EPOCH).findFirst().isEmpty())
      throw new IllegalArgumentException(
          "The cron expression names a day that its months do not have");
  }

  /** Returns the first of its instants after another one. */
  public Instant after(Instant before) {
    // A gap at midnight can move a time into the next day, so the neighbouring days count, too.
    return daysFrom(LocalDate.ofInstant(before, zone).minusDays(1))
        .flatMap(
            day -> instantsOf(day).filter(before::isBefore).min(Comparator.naturalOrder()).stream())
        .limit(2)
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private Stream<LocalDate> daysFrom(LocalDate first) {
    return first.datesUntil(first.plusYears(MOST_YEARS)).filter(this::has);
  }

  private boolean has(LocalDate day) {
    int weekday = day.getDayOfWeek().getValue();
    boolean hasDay = chosen.get(Part.DAY).get(day.getDayOfMonth());
    boolean hasWeekday =
        chosen.get(Part.WEEKDAY).get(weekday) || chosen.get(Part.WEEKDAY).get(weekday % 7);
    return chosen.get(Part.MONTH).get(day.getMonthValue())
        && (takesEitherDay ? hasDay || hasWeekday : hasDay && hasWeekday);
  }

  private Stream<Instant> instantsOf(LocalDate day) {
    return chosen.get(Part.HOUR).stream()
        .boxed()
        .flatMap(hour ->
            chosen.get(Part.MINUTE).stream()
                .mapToObj(minute -> day.atTime(hour, minute).atZone(zone).toInstant()));
  }
}
