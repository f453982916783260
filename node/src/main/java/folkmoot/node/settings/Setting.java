package folkmoot.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import folkmoot.client.transport.Urls;
import folkmoot.gateway.RenamedKey;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** One key of the {@code folkmoot} block: reads it, and refuses what is not allowed. */
final class Setting {
  static final String NAMES =
      "allowed are letters, digits, '.', '_' and '-', at most 64, beginning with a letter or a digit";

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  private final String title;
  private final String text;

  private Setting(String title, String text) {
    this.title = title;
    this.text = text;
  }

  /** A key that has no environment variable. */
  static Setting of(Config folkmoot, String key) {
    return new Setting("folkmoot." + key, text(folkmoot, key));
  }

  static Setting of(Config folkmoot, String key, String environmentName) {
    String title = String.format(Locale.ROOT, "%s (folkmoot.%s)", environmentName, key);
    return new Setting(title, text(folkmoot, key));
  }

  /** A key with a clearer name than it had before; an error names the one that was set. */
  static Setting renamed(Config folkmoot, String key, String oldKey) {
    return of(folkmoot, RenamedKey.given(folkmoot, key, oldKey));
  }

  boolean isGiven() {
    return !text.isEmpty();
  }

  /** As it was given, without the spaces around it. */
  String text() {
    return text;
  }

  Optional<String> optionalName() {
    return isGiven() ? Optional.of(name()) : Optional.empty();
  }

  static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  String name() {
    if (isName(text)) return text;
    throw refused(NAMES);
  }

  /** Not given is no. */
  boolean flag() {
    return switch (text) {
      case "true" -> true;
      case "false", "" -> false;
      default -> throw refused("allowed are true and false");
    };
  }

  int port() {
    return (int) number(1, 65535, "a port, a whole number from 1 to 65535");
  }

  int count(int least, int most) {
    return (int)
        number(
            least, most, String.format(Locale.ROOT, "a whole number from %d to %d", least, most));
  }

  int count(int least, int most, String allowed) {
    return (int) number(least, most, allowed);
  }

  /** A number of bytes, with a unit or without one. */
  int bytes(long least, long most) {
    return Math.toIntExact(bytes(least, most, ""));
  }

  /** Returns {@code automatic} for {@code auto}. */
  long bytesOrAuto(long least, long most, long automatic) {
    return isAuto() ? automatic : bytes(least, most, "auto, or ");
  }

  /** Returns {@code automatic} for {@code auto}. */
  int countOrAuto(int least, int most, int automatic) {
    if (isAuto()) return automatic;
    return count(
        least,
        most,
        String.format(Locale.ROOT, "auto, or a whole number from %d to %d", least, most));
  }

  private boolean isAuto() {
    return text.equals("auto") || !isGiven();
  }

  long bytes(long least, long most, String alternative) {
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
  Optional<Duration> durationOrOff(Duration least, Duration most) {
    return text.equals("off") ? Optional.empty() : Optional.of(duration(least, most, "off, or "));
  }

  Duration duration(Duration least, Duration most) {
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

  RefusedSetting refused(String allowed) {
    return new RefusedSetting(title, text, allowed);
  }

  RefusedSetting refused(String allowed, Exception cause) {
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

  private static String size(long bytes) {
    if (bytes > 1 << 30 && bytes % (1 << 30) == 0) return (bytes >> 30) + " GiB";
    if (bytes % (1 << 20) == 0) return (bytes >> 20) + " MiB";
    return bytes % (1 << 10) == 0 ? (bytes >> 10) + " KiB" : bytes + " bytes";
  }

  private static String time(Duration duration) {
    return duration.toMillis() % 1000 == 0
        ? duration.toSeconds() + "s"
        : duration.toMillis() + "ms";
  }

  /** Returns the setting as a refusal may show it, if it holds URLs. */
  Setting withoutSecret() {
    return new Setting(title, Urls.withoutSecret(text));
  }
}
