package folkmoot.embedded;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the settings of an embedded node that have no effect. They are not refused, since an
 * application may pass all its configuration.
 */
final class UnusedSettings {
  private static final Logger LOG = LoggerFactory.getLogger(UnusedSettings.class);

  /** The user chooses the names in these blocks. */
  private static final List<String> OPEN = List.of("folkmoot.participants.", "folkmoot.engines.");

  private UnusedSettings() {}

  /** Compares the settings with the values of the builder, and with the keys that exist. */
  static void warn(Config built, Config settings, Config references) {
    Config defaults = references.resolve(ConfigResolveOptions.noSystem());
    // The settings may refer to the values of the builder.
    Config given =
        settings
            .withFallback(built)
            .withFallback(references)
            .resolve(ConfigResolveOptions.noSystem());
    for (Map.Entry<String, ConfigValue> setting : given.entrySet()) {
      String key = setting.getKey();
      if (defaults.hasPath(key)) {
        if (built.hasPath(key) && differs(setting, built) && differs(setting, defaults))
          warn(key, "the builder has another value");
      } else if (defaults.hasPath("folkmoot." + key)) warn(key, "it lacks the prefix folkmoot");
      else if (key.startsWith("folkmoot.") && OPEN.stream().noneMatch(key::startsWith))
        warn(key, "a node has no such setting");
    }
  }

  private static boolean differs(Map.Entry<String, ConfigValue> setting, Config other) {
    return !String.valueOf(setting.getValue().unwrapped())
        .equals(String.valueOf(other.getAnyRef(setting.getKey())));
  }

  private static void warn(String key, String why) {
    LOG.warn("the setting {} is not used: {}", key, why);
  }
}
