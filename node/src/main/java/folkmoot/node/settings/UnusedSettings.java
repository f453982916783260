package folkmoot.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * This class finds the settings that are given and have no effect. An unknown key stops the start,
 * since it may be a misspelled one that protects the node. The others get a warning. Both name the
 * key and not the value, which may be secret.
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
  private final Config defaults;

  /** Both have the whole configuration. The other methods take keys without the prefix. */
  private UnusedSettings(Config given, Config defaults) {
    this.given = given.getConfig("folkmoot");
    this.defaults = defaults.getConfig("folkmoot");
  }

  /** Throws an {@link IllegalArgumentException} that names all unknown keys of the node's block. */
  static void requireKnown(Config config) {
    UnusedSettings settings = new UnusedSettings(config, DEFAULTS);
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
  }

  /**
   * Returns the warnings that any node logs when it starts.
   *
   * @param ofActorSystem the configuration with all that the node has set itself
   */
  public static List<String> of(Config config, Config ofActorSystem) {
    UnusedSettings settings = new UnusedSettings(config, DEFAULTS);
    Config inUse = ofActorSystem.getConfig("folkmoot");
    List<String> warnings = new ArrayList<>();
    for (String key : keys(settings.given))
      settings
          .reason(key, inUse)
          .ifPresent(why -> warnings.add(PREFIX + key + " has no effect: " + why));
    return warnings;
  }

  /**
   * Returns the further warnings of an embedded node. It logs them before it starts, since a key
   * without its prefix may be why it does not.
   *
   * @param built the values of the builder, which win over the {@code settings}
   * @param references all files named {@code reference.conf}, not yet resolved
   */
  public static List<String> ofEmbedded(Config built, Config settings, Config references) {
    // The settings may refer to the values of the builder.
    Config given =
        settings
            .withFallback(built)
            .withFallback(references)
            .resolve(ConfigResolveOptions.noSystem());
    Config defaults = references.resolve(ConfigResolveOptions.noSystem());
    UnusedSettings unused = new UnusedSettings(given, defaults);
    List<String> warnings = new ArrayList<>();
    for (String path : keys(given)) {
      Optional<String> reason = Optional.empty();
      if (path.startsWith(PREFIX))
        reason = unused.reasonIfEmbedded(path.substring(PREFIX.length()), built);
      else if (!defaults.hasPath(path) && unused.exists(path))
        reason = Optional.of("it lacks the prefix folkmoot");
      reason.ifPresent(why -> warnings.add("the setting " + path + " is not used: " + why));
    }
    return warnings;
  }

  private static List<String> keys(Config config) {
    return config.entrySet().stream().map(Map.Entry::getKey).sorted().toList();
  }

  /** Returns whether a node knows the key. */
  private boolean exists(String key) {
    return defaults.hasPath(key) || OPEN.matcher(key).matches();
  }

  private Optional<String> reasonIfEmbedded(String key, Config built) {
    if (OF_PEKKO.matcher(key).matches()) return Optional.empty();
    if (built.hasPath(PREFIX + key) && isSet(key) && differs(key, built.getConfig("folkmoot")))
      return Optional.of("the builder has another value");
    return key.equals("log-format") && isSet(key)
        ? Optional.of("the application sets up the log")
        : Optional.empty();
  }

  private Optional<String> reason(String key, Config inUse) {
    if (OPEN.matcher(key).matches()) return Optional.empty();
    if (OF_PEKKO.matcher(key).matches())
      return differs(key, inUse) ? Optional.of("the node sets it itself") : Optional.empty();
    if (!isSet(key)) return Optional.empty();
    if (source(key).isPresent())
      return source(key).map(name -> "the node takes it from folkmoot." + name);
    if (switchOf(key).isPresent())
      return switchOf(key).filter(name -> !isSet(name)).map(name -> "it needs folkmoot." + name);
    if (key.equals("peers") && isSet("join"))
      return Optional.of("JOIN (folkmoot.join) is used instead");
    boolean isThreshold = key.startsWith("monitor.") && !key.equals("monitor.enabled");
    return isThreshold && isSet("monitor.enabled")
        ? Optional.of("folkmoot.monitor.enabled is false")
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
