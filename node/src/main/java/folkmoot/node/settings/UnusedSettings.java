package folkmoot.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the settings that are given and have no effect. They get a warning and no refusal, since
 * nodes that have them work.
 */
public final class UnusedSettings {
  /** Plug-ins, participants, the Pekko module and dispatchers have keys of their own. */
  private static final Pattern OF_OTHERS =
      Pattern.compile("(engines|participants|pekko|[a-z-]+-dispatcher)(\\..*)?");

  private final Config given;
  private final Config defaults;

  private UnusedSettings(Config given, Config defaults) {
    this.given = given;
    this.defaults = defaults;
  }

  /**
   * Returns a warning for each of them. It names the key and not the value, which may be secret.
   */
  public static List<String> of(Config config) {
    Config defaults =
        ConfigFactory.parseResources(UnusedSettings.class.getClassLoader(), "reference.conf")
            .resolve(ConfigResolveOptions.noSystem());
    UnusedSettings settings =
        new UnusedSettings(config.getConfig("folkmoot"), defaults.getConfig("folkmoot"));
    return settings.given.entrySet().stream()
        .map(Map.Entry::getKey)
        .sorted()
        .flatMap(
            key ->
                settings
                    .reason(key)
                    .map(why -> "folkmoot." + key + " has no effect: " + why)
                    .stream())
        .toList();
  }

  private Optional<String> reason(String key) {
    if (OF_OTHERS.matcher(key).matches()) return Optional.empty();
    if (newName(key).isPresent())
      return newName(key)
          .filter(name -> !given.getValue(name).equals(given.getValue(key)))
          .map(name -> "its new name folkmoot." + name + " is set, too");
    if (!defaults.hasPath(key)) return Optional.of("there is no such setting");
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

  /** Returns the new name of a key that was renamed. */
  private static Optional<String> newName(String key) {
    return Optional.ofNullable(
        switch (key) {
          case "raft.disk-patience" -> "raft.slow-disk-timeout";
          case "raft.log-spare-entries" -> "raft.log-retained-entries";
          case "raft.log-held-bytes" -> "raft.snapshot-log-retention";
          case "watch.patience" -> "watch.idle-client-timeout";
          case "watch.held-bytes" -> "watch.buffer-bytes";
          case "crdt.open-texts" -> "crdt.text-cache-size";
          case "crdt.notice-interval" -> "crdt.notify-interval";
          case "gateway.read-patience" -> "gateway.read-retry-after";
          case "gateway.write-patience" -> "gateway.write-retry-after";
          default -> null;
        });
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
    return given.hasPath(key) && !text(given.getValue(key)).equals(text(defaults.getValue(key)));
  }

  private static String text(ConfigValue value) {
    return value.unwrapped().toString().strip();
  }
}
