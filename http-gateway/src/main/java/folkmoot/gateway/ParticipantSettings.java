package folkmoot.gateway;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import folkmoot.client.transport.Urls;
import folkmoot.protocol.TextRule;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes one service that sagas and entities may call. No error repeats a URL or a header, since
 * either may contain a secret.
 *
 * @param url has no slash at its end
 * @param timeout of one attempt
 */
public record ParticipantSettings(
    String name,
    URI url,
    int maxInFlight,
    SortedMap<String, String> headers,
    Optional<Duration> timeout) {
  private static final String PATH = "folkmoot.participants";
  private static final TextRule NAME = new TextRule("[A-Za-z0-9_-]", "[A-Za-z0-9_-]", 64);
  private static final TextRule HEADER = new TextRule("[ -~]", "[ -~]", 8192);
  private static final String NAMES =
      "a block whose names have 1 to 64 letters, digits, '_' and '-'";
  private static final List<String> KEYS = List.of("url", "max-in-flight", "headers", "timeout");
  private static final int DEFAULT_IN_FLIGHT = 32;

  /** These describe the call or its connection. */
  private static final List<String> RESERVED_HEADERS =
      List.of(
          "connection",
          "content-length",
          "content-type",
          "expect",
          "host",
          "idempotency-key",
          "saga-step",
          "transfer-encoding",
          "upgrade",
          "user-agent");

  public ParticipantSettings(
      String name, URI url, int maxInFlight, SortedMap<String, String> headers) {
    this(name, url, maxInFlight, headers, Optional.empty());
  }

  @Override
  public String toString() {
    return "participant " + name;
  }

  /**
   * @throws IllegalArgumentException naming the key and what is allowed
   */
  public static SortedMap<String, ParticipantSettings> readAll(Config root) {
    SortedMap<String, ParticipantSettings> all = new TreeMap<>();
    for (String name : block(root, PATH, NAMES).keySet()) all.put(name, read(root, name));
    return Collections.unmodifiableSortedMap(all);
  }

  private static ParticipantSettings read(Config root, String name) {
    String path = PATH + "." + name;
    String allowed = "a block with the keys " + String.join(", ", KEYS);
    ConfigObject block = block(root, path, allowed);
    for (String key : block.keySet())
      if (!KEYS.contains(key)) throw refusal(path, allowed + ", but it has the key " + key);
    return new ParticipantSettings(
        name,
        url(text(block.get("url")), path + ".url"),
        block.containsKey("max-in-flight")
            ? key(root, name, "max-in-flight").wholeNumber(1, 256)
            : DEFAULT_IN_FLIGHT,
        headers(root, path + ".headers"),
        block.containsKey("timeout")
            ? Optional.of(
                key(root, name, "timeout").duration(Duration.ofMillis(1), Duration.ofDays(1)))
            : Optional.empty());
  }

  private static Setting key(Config root, String name, String key) {
    return Setting.of(root.getConfig("folkmoot"), "participants." + name + "." + key);
  }

  private static URI url(String text, String path) {
    String allowed =
        "http:// or https:// with a host, and optionally a port and a path (put credentials into headers), but ";
    URI url = parse(text).orElseThrow(() -> refusal(path, allowed + Urls.fault(text, true)));
    if ((url.getPath() + "/").matches(".*/\\.{0,2}/.*"))
      throw refusal(path, allowed + "its path has //, /./ or /../");
    return url;
  }

  private static Optional<URI> parse(String text) {
    try {
      return Optional.of(new URI(text.replaceFirst("/$", "")))
          .filter(url -> text.matches("https?://[!-~&&[^@?#]]+") && Urls.host(url) != null)
          .filter(url -> Urls.port(url) != 0 && Urls.port(url) <= 65535);
    } catch (URISyntaxException malformed) {
      return Optional.empty();
    }
  }

  private static SortedMap<String, String> headers(Config root, String path) {
    SortedMap<String, String> headers = new TreeMap<>();
    block(root, path, NAMES)
        .forEach((name, value) -> {
          if (RESERVED_HEADERS.contains(name.toLowerCase(Locale.ROOT)))
            throw refusal(
                path + "." + name, "any header but " + String.join(", ", RESERVED_HEADERS));
          String text = text(value).strip();
          Optional<String> fault = HEADER.fault(text);
          if (fault.isPresent())
            throw refusal(
                path + "." + name,
                "one line of 1 to 8192 ASCII characters, but it "
                    + (value instanceof Collection || value instanceof ConfigObject
                        ? "is no text"
                        : fault.get()));
          headers.put(name, text);
        });
    return Collections.unmodifiableSortedMap(headers);
  }

  private static ConfigObject block(Config root, String path, String allowed) {
    if (!root.hasPath(path)) return ConfigFactory.empty().root();
    if (!(root.getValue(path) instanceof ConfigObject block))
      throw refusal(path, allowed + ", but it is no block");
    for (String key : block.keySet()) {
      Optional<String> fault = NAME.fault(key);
      if (fault.isPresent()) throw refusal(path, allowed + ", but a name " + fault.get());
    }
    return block;
  }

  /** Returns the empty text for anything but a single value. */
  private static String text(ConfigValue value) {
    if (value == null) return "";
    return switch (value.valueType()) {
      case STRING, NUMBER, BOOLEAN -> value.atKey("value").getString("value");
      default -> "";
    };
  }

  private static IllegalArgumentException refusal(String path, String allowed) {
    return new IllegalArgumentException(path + " is refused: allowed is " + allowed);
  }
}
