package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import example.jdk.ApiClient;
import example.jdk.api.DefaultApi;
import example.jdk.api.ServicesApi;
import example.jdk.model.CreateKeyspaceRequest;
import example.jdk.model.MergingType;
import example.jdk.model.NewEvent;
import example.jdk.model.NewEvents;
import example.jdk.model.UpdateMergingRequest;
import folkmoot.embedded.EmbeddedNode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client that OpenAPI Generator makes with the library {@code native} calls a node. */
class NativeClientTest {
  private static final int TIMEOUT = 30_000;

  @Test
  void theNodeAcceptsItsRequestsAndItReadsTheAnswers(@TempDir Path folder) throws Exception {
    try (EmbeddedNode node = EmbeddedNode.builder(folder).start()) {
      node.ready().join();
      String url = "http://127.0.0.1:" + node.httpPort();
      ApiClient client = new ApiClient();
      client.updateBaseUri(url);
      DefaultApi api = new DefaultApi(client);
      ServicesApi services = new ServicesApi(client);

      api.createKeyspace(new CreateKeyspaceRequest().name("users"), TIMEOUT);
      api.putKeyOfKeyspace("users", "ann", Map.of("city", "Oslo"), null, null, null, null, null, null, null, null, TIMEOUT, null, null, null, null, null, null, null, null);
      var ann = api.readKeyOfKeyspace("users", "ann", null, null, null, null, null, null, null, TIMEOUT, null, null, null, null, null, null, null, null);
      assertTrue(ann.toString().contains("Oslo"), ann::toString);

      api.createKeyspace(new CreateKeyspaceRequest().name("tags").strategy("crdt"), TIMEOUT);
      var add = new UpdateMergingRequest().type(MergingType.OR_SET).op(UpdateMergingRequest.OpEnum.ADD).value("red");
      assertEquals("ann", api.updateMerging("tags", "ann", add, null, TIMEOUT, null, null).getKey());

      services.appendEvents("log", new NewEvents().addEventsItem(new NewEvent().type("Began").data(1)), null, null, null, TIMEOUT);
      var page = services.readEvents("log", null, null, null, null, null, null, null, null, TIMEOUT);
      assertEquals("Began", page.getEvents().get(0).getType());
    }
  }
}
