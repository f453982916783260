package folkmoot.gateway;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads keys of one block; a value that is refused names the key, the value and what is allowed.
 */
final class SettingsReader {
  private final Config block;
  private final String path;
  private final Consumer<String> warnings;

  SettingsReader(Config root, String path, Consumer<String> warnings) {
    this.path = path;
    this.warnings = warnings;
    this.block = root.getConfig(path);
  }

  /** The name under which a renamed key was set. */
  String given(String key, String oldKey) {
    return RenamedKey.given(block, key, oldKey);
  }

  int integer(String key, int least, int most) {
    String allowed = String.format(Locale.ROOT, "a whole number from %d to %d", least, most);
    int value = read(key, block::getInt, allowed);
    require(key, value, value >= least && value <= most, allowed);
    return rounded(key, value, "a whole number");
  }

  int bytes(String key, int least, int most) {
    String allowed = String.format(Locale.ROOT, "a size from %d to %d bytes", least, most);
    long value = read(key, block::getBytes, allowed);
    require(key, value, value >= least && value <= most, allowed);
    return rounded(key, (int) value, "a whole number of bytes");
  }

  /**
   * Warns of a fraction, and does not refuse it, since nodes that have one work. It is rounded
   * down, but not to 0, which may mean no limit: 2.9 gives 2, and 0.5 gives 1.
   *
   * @param truncated the value without its fraction
   */
  private int rounded(String key, int truncated, String expected) {
    double given;
    try {
      given = block.getDouble(key);
    } catch (ConfigException.WrongType hasUnit) {
      return truncated;
    }
    if (given == truncated) return truncated;
    int used = given > 0 ? Math.max(1, truncated) : truncated;
    warnings.accept(
        String.format(
            Locale.ROOT,
            "%s.%s = %s is not %s: the node uses %d",
            path,
            key,
            block.getString(key).strip(),
            expected,
            used));
    return used;
  }

  Duration duration(String key, Duration least, Duration most) {
    String allowed =
        String.format(
            Locale.ROOT, "a duration from %d to %d ms", least.toMillis(), most.toMillis());
    Duration value = read(key, block::getDuration, allowed);
    boolean within = value.compareTo(least) >= 0 && value.compareTo(most) <= 0;
    return require(key, value, within, allowed);
  }

  /** Text that {@code meaning} understands; it throws IllegalArgumentException if it does not. */
  <T> T text(String key, String allowed, Function<String, T> meaning) {
    String value = read(key, block::getString, allowed);
    try {
      return meaning.apply(value);
    } catch (IllegalArgumentException refused) {
      throw refusal(key, value, allowed);
    }
  }

  /** Texts with commas between, without the spaces around them. */
  List<String> texts(String key) {
    return Stream.of(read(key, block::getString, "texts with commas between").split(","))
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  <T> T require(String key, T value, boolean holds, String allowed) {
    if (!holds) throw refusal(key, value, allowed);
    return value;
  }

  private <T> T read(String key, Function<String, T> getter, String allowed) {
    try {
      return getter.apply(key);
    } catch (ConfigException.Missing missing) {
      throw refusal(key, "(nothing)", allowed);
    } catch (ConfigException wrong) {
      throw refusal(key, block.getAnyRef(key), allowed);
    }
  }

  IllegalArgumentException refusal(String key, Object value, String allowed) {
    return new IllegalArgumentException(
        String.format(
            Locale.ROOT, "%s.%s = %s is refused: allowed is %s", path, key, value, allowed));
  }
}
