import static java.nio.charset.StandardCharsets.US_ASCII;

import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import java.util.Optional;
import java.util.Scanner;

/** Loads Folkmoot through its Java client. Each line of the input is an order: {@code VERB KEYSPACE KEYS BYTES CALLS SECONDS}. */
@SuppressWarnings("DefaultPackage")
public final class LibraryLoad {
  private LibraryLoad() {}

  /** Takes the URLs of the nodes, the leader first: a plain request goes to that one. */
  public static void main(String[] urls) throws InterruptedException {
    try (FolkmootClient client = FolkmootClient.builder(urls).build()) {
      for (Scanner orders = new Scanner(System.in, US_ASCII); orders.hasNext(); ) {
        String verb = orders.next();
        KeyspaceClient store = client.keyspace(orders.next());
        // The quotation marks of JSON are two bytes of a value. The client never joins the requests of `call`.
        CallLoad load = new CallLoad(verb, orders.nextInt(), orders.nextInt() - 2, (key, value) -> switch (verb) {
          case "put", CallLoad.PACED -> store.put(key, value);
          case "get" -> store.get(key, String.class).thenApply(Optional::orElseThrow);
          case "plain-put" -> client.call("PUT", "/v1/keyspaces/default/keys/" + key, '"' + value + '"');
          default -> client.call("GET", "/v1/keyspaces/default/keys/" + key, "");
        });
        System.out.println("BENCH " + load.run(orders.nextInt(), orders.nextInt()));
      }
    }
  }
}
