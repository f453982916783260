package folkmoot.spring;

import java.io.FileNotFoundException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Set;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.ResourceUtils;
import org.springframework.util.unit.DataSize;

/** Translates a setting from the forms that Spring takes for its type to the form of a node. */
enum PropertyType {
  BOOLEAN,
  INTEGER,
  DURATION,
  SIZE,
  PATH,
  LIST,
  TEXT;

  /** The defaults of these do not show their types. */
  private static final Set<String> BOOLEANS = Set.of("insecure", "event-loop", "faults.enabled");

  private static final Set<String> INTEGERS =
      Set.of("http-port", "remote-port", "max-format", "read-quorum");

  private static final Set<String> PATHS =
      Set.of(
          "data-dir",
          "plugins-dir",
          "archive.target",
          "tls.dir",
          "gateway.access.file",
          "entities.example-jar");

  /** Returns the type of a setting of a node, by its key and its default. */
  static PropertyType of(String key, String usual) {
    if (FolkmootProperties.LISTS.contains(key)) return LIST;
    if (PATHS.contains(key)) return PATH;
    if (BOOLEANS.contains(key) || usual.matches("true|false")) return BOOLEAN;
    if (usual.matches("\\d+ ?(ms|s|m|h|d)|off")) return DURATION;
    if (key.endsWith("-bytes") || usual.matches("\\d+ ?[KMG]iB")) return SIZE;
    boolean isCount = usual.matches("\\d+|auto") && !key.equals("gateway.interface");
    return isCount || INTEGERS.contains(key) ? INTEGER : TEXT;
  }

  /** Leaves all that Spring does not take to the node, which reads it or says what is allowed. */
  String translate(String value) {
    if (value.isBlank()) return value;
    try {
      return switch (this) {
        case BOOLEAN -> convert(value, Boolean.class).toString();
        case INTEGER -> convert(value, Integer.class).toString();
        case DURATION -> duration(value);
        case SIZE -> Long.toString(convert(value, DataSize.class).toBytes());
        case PATH -> path(value);
        case LIST, TEXT -> value;
      };
    } catch (ConversionException | ArithmeticException otherForm) {
      return value;
    }
  }

  private static <T> T convert(String value, Class<T> type) {
    return ApplicationConversionService.getSharedInstance().convert(value, type);
  }

  /** YAML reads {@code off} as false. A refusal should quote the usual forms as they are. */
  private static String duration(String value) {
    if (value.equals("false")) return "off";
    if (value.matches("\\d+(ms|s|m|h|d)")) return value;
    Duration time = convert(value, Duration.class);
    return time.toNanosPart() % 1_000_000 == 0 ? time.toMillis() + "ms" : time.toNanos() + "ns";
  }

  /** Spring would look for a relative path on the class path first, and so might move the data. */
  private static String path(String value) {
    if (!value.startsWith("file:") && !value.startsWith("classpath:")) return value;
    try {
      return ResourceUtils.getFile(value).getPath();
    } catch (FileNotFoundException missing) {
      throw new UncheckedIOException(missing.getMessage(), missing);
    }
  }
}
