package folkmoot.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Refuses the settings that are given and would have no effect, since such a one may be meant to
 * protect the node or its data. Each method throws an {@link IllegalArgumentException} that names
 * the keys and not their values, which may be secret.
 */
public final class UnusedSettings {
  private static final String PREFIX = "folkmoot.";

  /** The user chooses the names in these blocks. */
  private static final Pattern OPEN = Pattern.compile("(engines|participants)\\..*");

  /** Pekko reads these: the settings of the Pekko module, and those of dispatchers. */
  private static final Pattern OF_PEKKO = Pattern.compile("(pekko|[a-z-]+-dispatcher)(\\..*)?");

  private static final Config DEFAULTS =
      ConfigFactory.parseResources(UnusedSettings.class.getClassLoader(), "reference.conf")
          .resolve(ConfigResolveOptions.noSystem());

  private final Config given;
  private final Config defaults = DEFAULTS.getConfig("folkmoot");

  /** Takes the whole configuration. The other methods take keys without the prefix. */
  private UnusedSettings(Config given) {
    this.given = given.getConfig("folkmoot");
  }

  /** Refuses unknown keys in the node's block, and keys of a node outside of it. */
  static void requireKnown(Config config) {
    UnusedSettings settings = new UnusedSettings(config);
    List<String> unknown =
        keys(settings.given).stream()
            .filter(key -> !settings.exists(key) && !OF_PEKKO.matcher(key).matches())
            .map(PREFIX::concat)
            .toList();
    if (!unknown.isEmpty())
      throw new IllegalArgumentException(
          String.join(", ", unknown)
              + ": a node has no such setting; docs/configuration.md lists the keys, and"
              + " docs/changelog.md the renamed ones");
    refuse(config, path -> settings.reasonIfOutside(path, config));
  }

  /**
   * Refuses the keys that other settings leave without effect.
   *
   * @param ofActorSystem the configuration with all that the node has set itself
   */
  public static void requireUsed(Config config, Config ofActorSystem) {
    UnusedSettings settings = new UnusedSettings(config);
    Config inUse = ofActorSystem.getConfig("folkmoot");
    refuseInBlock(config, key -> settings.reason(key, inUse));
  }

  /**
   * Refuses the keys that have no effect only because the node is embedded.
   *
   * @param given the further settings of the builder, resolved
   * @param built the values of the builder's methods
   */
  public static void requireUsedIfEmbedded(Config given, Config built) {
    UnusedSettings settings = new UnusedSettings(given);
    refuseInBlock(given, key -> settings.reasonIfEmbedded(key, built.getConfig("folkmoot")));
  }

  private static void refuseInBlock(Config config, Function<String, Optional<String>> reason) {
    refuse(config.withOnlyPath("folkmoot"), path -> reason.apply(path.substring(PREFIX.length())));
  }

  private static void refuse(Config config, Function<String, Optional<String>> reason) {
    String all =
        keys(config).stream()
            .flatMap(
                path -> reason.apply(path).map(why -> path + " has no effect: " + why).stream())
            .collect(Collectors.joining("; "));
    if (!all.isEmpty()) throw new IllegalArgumentException(all);
  }

  private static List<String> keys(Config config) {
    return config.entrySet().stream().map(Map.Entry::getKey).sorted().toList();
  }

  /** Returns whether a node knows the key. */
  private boolean exists(String key) {
    return defaults.hasPath(key) || OPEN.matcher(key).matches();
  }

  /** A value outside the block takes effect if the block refers to it. */
  private Optional<String> reasonIfOutside(String path, Config config) {
    if (path.startsWith(PREFIX) || DEFAULTS.hasPath(path)) return Optional.empty();
    String[] parts = path.split("\\.", 2);
    String key = parts.length == 2 && Misspellings.areClose(parts[0], "folkmoot") ? parts[1] : path;
    if (OF_PEKKO.matcher(key).matches() || !exists(key)) return Optional.empty();
    return given.hasPath(key) && text(given.getValue(key)).equals(text(config.getValue(path)))
        ? Optional.empty()
        : Optional.of("its prefix is not folkmoot, so add that, or keep the key from the node");
  }

  private Optional<String> reasonIfEmbedded(String key, Config built) {
    if (!isSet(key)) return Optional.empty();
    if (built.hasPath(key) && differs(key, built))
      return Optional.of("the builder has another value, so remove one of them");
    return key.equals("log-format")
        ? Optional.of("the application sets up the log, so remove it")
        : Optional.empty();
  }

  private Optional<String> reason(String key, Config inUse) {
    if (OPEN.matcher(key).matches()) return Optional.empty();
    if (OF_PEKKO.matcher(key).matches())
      return differs(key, inUse)
          ? Optional.of("the node sets it itself, so remove it")
          : Optional.empty();
    if (!isSet(key)) return Optional.empty();
    if (source(key).isPresent())
      return source(key)
          .filter(name -> differs(key, inUse))
          .map(name -> "set folkmoot." + name + " in its place");
    if (switchOf(key).isPresent())
      return switchOf(key)
          .filter(name -> !isSet(name))
          .map(name -> "also set folkmoot." + name + ", or remove it");
    if (key.equals("peers") && isSet("join"))
      return Optional.of("JOIN (folkmoot.join) replaces PEERS, so remove one of them");
    boolean isThreshold = key.startsWith("monitor.") && !key.equals("monitor.enabled");
    return isThreshold && isSet("monitor.enabled")
        ? Optional.of("folkmoot.monitor.enabled is false, so remove one of them")
        : Optional.empty();
  }

  /** Returns the key from which the node sets this one. */
  private static Optional<String> source(String key) {
    return Optional.ofNullable(
        switch (key) {
          case "gateway.port" -> "http-port";
          case "gateway.node-hosts" -> "peers";
          case "gateway.write-quorum" -> "write-quorum";
          case "gateway.read-quorum" -> "read-quorum";
          default -> null;
        });
  }

  /** Returns the key that turns on the feature that this one tunes. */
  private static Optional<String> switchOf(String key) {
    return Optional.ofNullable(
        switch (key) {
          case "tls.peer-name", "tls.reload-interval" -> "tls.dir";
          case "archive.every", "archive.keep", "archive.max-log-bytes" -> "archive.target";
          case "gateway.access.reload" -> "gateway.access.file";
          case "gateway.client-burst", "gateway.client-rate-clients" -> "gateway.client-rate";
          default -> null;
        });
  }

  /** Returns whether a key differs from its default. */
  private boolean isSet(String key) {
    return given.hasPath(key) && differs(key, defaults);
  }

  private boolean differs(String key, Config other) {
    return !other.hasPath(key) || !text(given.getValue(key)).equals(text(other.getValue(key)));
  }

  private static String text(ConfigValue value) {
    return value.unwrapped().toString().strip();
  }
}
