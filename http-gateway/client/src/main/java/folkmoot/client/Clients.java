package folkmoot.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Transport;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lets the embedded node make its client. It is no published API. */
public final class Clients {
  private Clients() {}

  public static FolkmootClient over(Transport transport, Duration timeout, ObjectMapper mapper) {
    return DefaultClient.of(transport, new Threads(Optional.empty()), timeout, mapper);
  }

  /** Completes a future, as a callback of such a client, when its node is ready. */
  public static void awaitReady(FolkmootClient client, CompletableFuture<Void> ready) {
    ((DefaultClient) client).awaitReady(ready);
  }
}
