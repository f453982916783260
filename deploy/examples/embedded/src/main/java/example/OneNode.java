package example;

import folkmoot.client.KeyspaceClient;
import folkmoot.embedded.EmbeddedNode;
import java.nio.file.Path;

/** Stores a value in a node of this JVM. */
public final class OneNode {
  record User(String city) {}

  private OneNode() {}

  public static void main(String[] arguments) {
    run(Path.of("data"));
  }

  static void run(Path folder) {
    try (EmbeddedNode node = EmbeddedNode.builder(folder).start()) {
      node.ready().join();
      KeyspaceClient keys = node.client().keyspace("default");
      keys.put("ann", new User("Oslo")).join();
      System.out.println(keys.get("ann", User.class).join().orElseThrow().value());
    }
  }
}
