package folkmoot.embedded;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import folkmoot.node.logging.Routine;
import folkmoot.node.settings.UnusedSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Makes the configuration of an embedded node, without that of the application and its environment.
 */
final class EmbeddedConfig {
  private static final Config DEFAULTS =
      ConfigFactory.parseMap(
          Map.of(
              "pekko.jvm-exit-on-fatal-error", false, Routine.QUIET, List.of(Routine.STEP.name())));

  private EmbeddedConfig() {}

  /** Joins the values of the builder with its further settings. */
  static Config of(Config built, Config settings) {
    Config references =
        ConfigFactory.parseResources(EmbeddedConfig.class.getClassLoader(), "reference.conf");
    requireMerged(references);
    Config config =
        built
            .withFallback(settings)
            .withFallback(DEFAULTS)
            .withFallback(references)
            .resolve(ConfigResolveOptions.noSystem());
    // The settings may refer to the values of the builder.
    Config given =
        settings
            .withFallback(built)
            .withFallback(references)
            .resolve(ConfigResolveOptions.noSystem());
    UnusedSettings.requireUsedIfEmbedded(given, built);
    boolean isAlone =
        Stream.of("peers", "join", "http-port")
            .allMatch(key -> config.getString("folkmoot." + key).isBlank());
    return isAlone ? withFreePorts(config) : config;
  }

  /** A tool that packs all classes into one jar keeps only one file of each name by default. */
  static void requireMerged(Config references) {
    for (String setting :
        List.of("folkmoot.raft", "folkmoot.gateway", "pekko.cluster.gossip-interval"))
      if (!references.hasPath(setting))
        throw new IllegalStateException(
            "the class path lacks the defaults of "
                + setting
                + ": a shaded jar must merge all files named reference.conf, as docs/library.md shows");
  }

  private static Config withFreePorts(Config config) {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket http = new ServerSocket(0, 1, loopback);
        ServerSocket remote = new ServerSocket(0, 1, loopback)) {
      String given = config.getString("folkmoot.remote-port");
      return ConfigFactory.parseMap(
              Map.of(
                  "folkmoot.http-port",
                  http.getLocalPort(),
                  "folkmoot.remote-port",
                  given.isBlank() ? Integer.toString(remote.getLocalPort()) : given))
          .withFallback(config);
    } catch (IOException none) {
      throw new UncheckedIOException("there is no free port: " + none.getMessage(), none);
    }
  }
}
