package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import folkmoot.embedded.EmbeddedNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TeamsTest {
  @Test
  void aListHasTheTypeOfItsElements(@TempDir Path folder) {
    try (EmbeddedNode node = EmbeddedNode.builder(folder).timeout(Duration.ofMinutes(1)).start()) {
      node.ready().join();
      assertEquals("Oslo", Teams.firstMember(node.client().keyspace("default")).city());
    }
  }
}
