package folkmoot.gateway;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import folkmoot.client.transport.Urls;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** This class reads one key of the {@code folkmoot} block, and refuses what is not allowed. */
public final class Setting {
  public static final String NAMES =
      "allowed are letters, digits, '.', '_' and '-', at most 64, beginning with a letter or a digit";

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  private final String title;
  private final String text;

  private Setting(String title, String text) {
    this.title = title;
    this.text = text;
  }

  /** A key that has no environment variable. */
  public static Setting of(Config folkmoot, String key) {
    return new Setting("folkmoot." + key, text(folkmoot, key));
  }

  public static Setting of(Config folkmoot, String key, String environmentName) {
    String title = String.format(Locale.ROOT, "%s (folkmoot.%s)", environmentName, key);
    return new Setting(title, text(folkmoot, key));
  }

  public boolean isGiven() {
    return !text.isEmpty();
  }

  /** As it was given, without the spaces around it. */
  public String text() {
    return text;
  }

  public Optional<String> optionalName() {
    return isGiven() ? Optional.of(name()) : Optional.empty();
  }

  public static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  public String name() {
    if (isName(text)) return text;
    throw refused(NAMES);
  }

  /** Not given is no. */
  public boolean flag() {
    return switch (text) {
      case "true" -> true;
      case "false", "" -> false;
      default -> throw refused("allowed are true and false");
    };
  }

  public int port() {
    return (int) number(1, 65535, "a port, a whole number from 1 to 65535");
  }

  public int count(int least, int most) {
    return count(least, most, wholeNumbers(least, most));
  }

  public int count(int least, int most, String allowed) {
    return (int) number(least, most, allowed);
  }

  /** Takes any notation of a whole number, such as 1e3, where {@link #count} takes only digits. */
  int wholeNumber(int least, int most) {
    String allowed = "allowed is " + wholeNumbers(least, most);
    try {
      double given = asConfig().getDouble("it");
      if (given >= least && given <= most && given == Math.rint(given)) return (int) given;
    } catch (ConfigException.WrongType notNumber) {
      throw refused(allowed, notNumber);
    }
    throw refused(allowed);
  }

  /** Also refuses a fraction without a unit, for a size that may be as small as that. */
  int wholeBytes(int least, int most) {
    int bytes = bytes(least, most);
    return Character.isDigit(text.charAt(text.length() - 1)) ? wholeNumber(least, most) : bytes;
  }

  /** Returns what the parser makes of the text. It throws IllegalArgumentException to refuse. */
  <T> T parsed(String allowed, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException malformed) {
      throw refused("allowed is " + allowed, malformed);
    }
  }

  /** Returns the texts between commas, without the spaces around them. */
  List<String> items() {
    return Stream.of(text.split(",")).map(String::strip).filter(item -> !item.isEmpty()).toList();
  }

  /** A number of bytes, with a unit or without one. */
  public int bytes(long least, long most) {
    return Math.toIntExact(bytes(least, most, ""));
  }

  /** Returns {@code automatic} for {@code auto}. */
  public long bytesOrAuto(long least, long most, long automatic) {
    return isAuto() ? automatic : bytes(least, most, "auto, or ");
  }

  /** Returns {@code automatic} for {@code auto}. */
  public int countOrAuto(int least, int most, int automatic) {
    if (isAuto()) return automatic;
    return count(least, most, "auto, or " + wholeNumbers(least, most));
  }

  private boolean isAuto() {
    return text.equals("auto") || !isGiven();
  }

  public long bytes(long least, long most, String alternative) {
    String allowed =
        alternative + String.format(Locale.ROOT, "a size from %s to %s", size(least), size(most));
    try {
      long bytes = asConfig().getBytes("it");
      if (bytes >= least && bytes <= most) return bytes;
    } catch (ConfigException.BadValue | ConfigException.WrongType notBytes) {
      throw refused("allowed is " + allowed, notBytes);
    }
    throw refused("allowed is " + allowed);
  }

  /** Returns nothing for {@code off}. */
  public Optional<Duration> durationOrOff(Duration least, Duration most) {
    return text.equals("off") ? Optional.empty() : Optional.of(duration(least, most, "off, or "));
  }

  public Duration duration(Duration least, Duration most) {
    return duration(least, most, "");
  }

  private Duration duration(Duration least, Duration most, String alternative) {
    String allowed =
        alternative
            + String.format(
                Locale.ROOT,
                "a time from %s to %s, such as %s",
                time(least),
                time(most),
                least.toSeconds() < 30 ? "50ms or 2s" : "90s or 5m");
    try {
      Duration duration = asConfig().getDuration("it");
      if (duration.compareTo(least) >= 0 && duration.compareTo(most) <= 0) return duration;
    } catch (ConfigException.BadValue | ConfigException.WrongType notTime) {
      throw refused("allowed is " + allowed, notTime);
    }
    throw refused("allowed is " + allowed);
  }

  public RefusedSetting refused(String allowed) {
    return new RefusedSetting(title, text, allowed);
  }

  public RefusedSetting refused(String allowed, Exception cause) {
    RefusedSetting refused = refused(allowed);
    refused.initCause(cause);
    return refused;
  }

  private long number(long least, long most, String allowed) {
    // Ten digits fit in a long, and no number that is allowed anywhere has more.
    if (text.matches("\\d{1,10}")) {
      long number = Long.parseLong(text);
      if (number >= least && number <= most) return number;
    }
    throw refused("allowed is " + allowed);
  }

  private Config asConfig() {
    return ConfigValueFactory.fromAnyRef(text).atKey("it");
  }

  private static String text(Config folkmoot, String key) {
    try {
      return folkmoot.getString(key).strip();
    } catch (ConfigException.WrongType notText) {
      RefusedSetting refused =
          new RefusedSetting(
              "folkmoot." + key, folkmoot.getValue(key).render(), "allowed is a single value");
      refused.initCause(notText);
      throw refused;
    }
  }

  private static String wholeNumbers(int least, int most) {
    return String.format(Locale.ROOT, "a whole number from %d to %d", least, most);
  }

  private static String size(long bytes) {
    if (bytes > 1 << 30 && bytes % (1 << 30) == 0) return (bytes >> 30) + " GiB";
    if (bytes == 0) return "0 bytes";
    if (bytes % (1 << 20) == 0) return (bytes >> 20) + " MiB";
    return bytes % (1 << 10) == 0 ? (bytes >> 10) + " KiB" : bytes + " bytes";
  }

  private static String time(Duration duration) {
    return duration.toMillis() % 1000 == 0
        ? duration.toSeconds() + "s"
        : duration.toMillis() + "ms";
  }

  /** Returns the setting as a refusal may show it, if it holds URLs. */
  public Setting withoutSecret() {
    return new Setting(title, Urls.withoutSecret(text));
  }
}
