package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.deploy.endtoend.FiveClients.Kind;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clients reach a real node through nginx. */
@Tag("long")
class NginxIT {
  private static final FiveClients CLIENTS = new FiveClients();
  private static EmbeddedNode node;

  @TempDir Path folder;

  @BeforeAll
  static void start(@TempDir Path data) {
    node = EmbeddedNode.builder(data).timeout(Poll.PATIENCE).start();
    Poll.until("the node is ready", node.ready()::isDone);
  }

  @AfterAll
  static void stop() {
    CLIENTS.close();
    node.close();
  }

  @Test
  void theDocumentedServerPassesKeysLargeValuesAndWatches() throws IOException {
    try (Nginx nginx = new Nginx(folder, List.of(node.httpPort()), server -> server);
        FolkmootClient client =
            FolkmootClient.builder(nginx.urls()).timeout(Poll.PATIENCE).build()) {
      for (Kind kind : Kind.values()) {
        FiveClients.Caller caller = CLIENTS.connect(kind, nginx.urls(), true);
        for (String verb : List.of("put", "increment", "get", "delete"))
          assertThat(caller.call(verb, "x/../y+%ß")).as(kind + " " + verb).isEqualTo("ok");
      }
      for (ClientProcess.Language language : ClientProcess.Language.values())
        CLIENTS
            .process(language)
            .send("watch", "x/", "0")
            .expect("x/../y+%ß=1", "x/../y+%ß=2", "ended");
      KeyspaceClient keys = client.keyspace("default");
      String large = "v".repeat((1 << 20) - 2);
      keys.put("large", large).join();
      assertThat(keys.get("large", String.class).join().orElseThrow().value()).isEqualTo(large);
      assertThat(client.call("GET", "/v1/conflicts", "").join().has("lastMinute")).isTrue();
    }
  }

  @Test
  void aPathInProxyPassIsNoticed() throws IOException {
    try (Nginx nginx =
        new Nginx(folder, List.of(node.httpPort()), server -> server.replace(":4001", ":4001/"))) {
      for (Kind kind : Kind.values()) {
        FiveClients.Caller caller = CLIENTS.connect(kind, nginx.urls(), true);
        assertThat(caller.call("put", "x/../y"))
            .as(kind.name())
            .isEqualTo("invalid_answer unknown");
        for (String key : List.of("../../default", "x/y"))
          assertThat(caller.call("get", key))
              .as(kind + " " + key)
              .isEqualTo("invalid_answer not_applied");
      }
    }
  }
}
