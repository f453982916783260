package folkmoot.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import folkmoot.node.logging.Routine;
import folkmoot.node.settings.NodeAddresses;
import folkmoot.node.settings.NodeSettings;
import folkmoot.node.settings.Resources;
import folkmoot.node.transport.RemotingHosts;
import java.util.Map;

/** The configuration of the actor system of a node, which Pekko and the gateway read. */
final class ActorSystemConfig {
  private ActorSystemConfig() {}

  /**
   * Adds what the settings of the node say about remoting and the HTTP server to {@code config}.
   */
  static Config of(Config config, NodeSettings settings) {
    NodeAddresses where = settings.where();
    Resources resources = Resources.read(config);
    String httpInterface = config.getString("folkmoot.gateway.interface");
    if (httpInterface.equals("auto"))
      httpInterface = where.isOnLoopback() ? "127.0.0.1" : NodeAddresses.EVERYWHERE;
    return (settings.faults() ? resource("faults") : ConfigFactory.empty())
        .withFallback(settings.eventLoop() ? resource("event-loop") : ConfigFactory.empty())
        .withFallback(
            config.getBoolean("pekko.jvm-exit-on-fatal-error")
                ? ConfigFactory.empty()
                : resource("thread-pool"))
        .withFallback(resource("node"))
        .withValue("pekko.loglevel", value(Routine.STEP.isQuiet(config) ? "WARNING" : "INFO"))
        .withValue(
            "pekko.actor.default-dispatcher.thread-pool-executor.fixed-pool-size",
            value(resources.threads()))
        .withFallback(resource("slow-start"))
        .withValue(
            "pekko.actor.default-dispatcher.fork-join-executor",
            ConfigValueFactory.fromMap(
                Map.of(
                    "parallelism-min",
                    resources.threads(),
                    "parallelism-max",
                    resources.threads())))
        .withValue(poolSize("state-machine"), value(resources.diskThreads()))
        .withValue(poolSize("pbft"), value(resources.signatureThreads()))
        .withValue("pekko.remote.artery.transport", value(where.tls() ? "tls-tcp" : "tcp"))
        .withValue(
            "pekko.remote.artery.canonical.hostname", value(RemotingHosts.escape(where.host())))
        .withValue(
            "pekko.io.dns.inet-address.provider-object", value(RemotingHosts.class.getName()))
        .withValue("pekko.remote.artery.canonical.port", value(where.remotePort()))
        .withValue("pekko.remote.artery.bind.hostname", value(where.bindHost()))
        .withFallback(
            config
                .withValue("folkmoot.gateway.port", value(where.httpPort()))
                .withValue("folkmoot.gateway.interface", value(httpInterface))
                .withValue("folkmoot.gateway.node-hosts", value(String.join(",", where.hosts())))
                .withValue("folkmoot.gateway.write-quorum", value(settings.writeQuorum()))
                .withValue("folkmoot.gateway.read-quorum", value(settings.readQuorum())))
        .resolve();
  }

  private static Config resource(String name) {
    return ConfigFactory.parseResources(ActorSystemConfig.class, name + ".conf");
  }

  private static String poolSize(String dispatcher) {
    return "folkmoot." + dispatcher + "-dispatcher.thread-pool-executor.fixed-pool-size";
  }

  private static ConfigValue value(Object plain) {
    return ConfigValueFactory.fromAnyRef(plain);
  }
}
