package folkmoot.gateway;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;

/** Settings as {@code reference.conf} gives them, but for what a test says. */
public final class TestSettings {
  /** The deadline of every wait. Only a test that fails reaches it, also on a slow machine. */
  public static final Duration PATIENCE = Duration.ofMinutes(3);

  public static final GatewaySettings.Identity SELF =
      new GatewaySettings.Identity("node-1", "eu-west-1", "dc1", Exposure.LOOPBACK);

  private TestSettings() {}

  /** {@code lines} are keys below {@code folkmoot.gateway}, in HOCON. */
  public static GatewaySettings with(String... lines) {
    return GatewaySettings.read(config(lines), SELF);
  }

  /** The same for a node that is on a network, as its settings allow. */
  public static GatewaySettings onNetwork() {
    return GatewaySettings.read(
        config(),
        new GatewaySettings.Identity("node-1", "eu-west-1", "dc1", Exposure.ALLOWED_NETWORK));
  }

  static Config config(String... lines) {
    String block = "folkmoot.gateway {\n" + String.join("\n", lines) + "\n}";
    return ConfigFactory.parseString(block)
        .withFallback(
            ConfigFactory.parseString("folkmoot.gateway { port = 0, interface = \"127.0.0.1\" }"))
        .withFallback(ConfigFactory.load());
  }
}
