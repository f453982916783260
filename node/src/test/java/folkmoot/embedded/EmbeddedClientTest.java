package folkmoot.embedded;

import folkmoot.client.FolkmootClient;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class EmbeddedClientTest extends ClientContract {
  @Override
  FolkmootClient clientOf(EmbeddedNode started) {
    return started.client();
  }
}
