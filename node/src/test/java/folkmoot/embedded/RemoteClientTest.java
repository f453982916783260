package folkmoot.embedded;

import static folkmoot.node.Poll.PATIENCE;

import folkmoot.client.FolkmootClient;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("long")
class RemoteClientTest extends ClientContract {
  @Override
  FolkmootClient clientOf(EmbeddedNode started) {
    return FolkmootClient.builder(Nodes.url(started.httpPort())).timeout(PATIENCE).build();
  }
}
