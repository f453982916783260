package example;

import folkmoot.client.FolkmootClient;
import folkmoot.embedded.EmbeddedNode;
import java.nio.file.Path;
import java.time.Duration;

/** Runs a cluster in one JVM, and goes on without one of its nodes. */
public final class ThreeNodes {
  private ThreeNodes() {}

  public static void main(String[] arguments) {
    run(Path.of("cluster"), 4001);
  }

  static EmbeddedNode start(Path folder, int first, int number) {
    return EmbeddedNode.builder(folder.resolve("n" + number))
        .nodeId("n" + number)
        .ports(first + number, first + number + 10_000)
        .peers("127.0.0.1:" + first, "127.0.0.1:" + (first + 1), "127.0.0.1:" + (first + 2))
        .timeout(Duration.ofSeconds(30))
        .start();
  }

  static void run(Path folder, int first) {
    try (EmbeddedNode one = start(folder, first, 0);
        EmbeddedNode two = start(folder, first, 1);
        EmbeddedNode three = start(folder, first, 2);
        FolkmootClient remote =
            FolkmootClient.builder(
                    "http://127.0.0.1:" + one.httpPort(), "http://127.0.0.1:" + two.httpPort())
                .timeout(Duration.ofSeconds(30))
                .build()) {
      one.ready().join();
      three.ready().join();
      Shop.restock(one.client());
      one.close();
      System.out.println("Ann buys: " + Shop.sell(remote.keyspace("default"), "ann"));
      System.out.println("Bob buys: " + Shop.sell(three.client().keyspace("default"), "bob"));
    }
  }
}
