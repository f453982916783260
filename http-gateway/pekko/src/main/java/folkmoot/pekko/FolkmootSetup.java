package folkmoot.pekko;

import folkmoot.client.FolkmootClient;
import java.util.Objects;
import org.apache.pekko.actor.setup.Setup;

/**
 * Gives the plug-ins of an actor system their client, for example that of an embedded node. They do
 * not close it.
 */
public final class FolkmootSetup extends Setup {
  private final FolkmootClient client;

  private FolkmootSetup(FolkmootClient client) {
    this.client = Objects.requireNonNull(client, "client");
  }

  public static FolkmootSetup create(FolkmootClient client) {
    return new FolkmootSetup(client);
  }

  FolkmootClient client() {
    return client;
  }
}
