package shop;

import com.typesafe.config.ConfigFactory;
import folkmoot.embedded.EmbeddedNode;
import java.nio.file.Path;

/**
 * Runs one of three Folkmoot nodes. Its arguments are its folder, the first port, and its number.
 */
final class StoreNode {
  private StoreNode() {}

  public static void main(String[] arguments) {
    int first = Integer.parseInt(arguments[1]);
    int port = first + Integer.parseInt(arguments[2]);
    EmbeddedNode.builder(Path.of(arguments[0]))
        .nodeId("n" + arguments[2])
        .ports(port, port + 10_000)
        .peers("127.0.0.1:" + first, "127.0.0.1:" + (first + 1), "127.0.0.1:" + (first + 2))
        // Six JVMs share the cores, so heartbeats and elections are three times as slow as usual.
        .settings(
            ConfigFactory.parseString(
                """
                folkmoot.raft {
                  heartbeat-interval = 150ms
                  election-timeout-min = 450ms
                  election-timeout-max = 900ms
                  check-quorum-window = 1800ms
                  slow-disk-timeout = 3600ms
                }
                """))
        .start()
        .ended()
        .join();
  }
}
