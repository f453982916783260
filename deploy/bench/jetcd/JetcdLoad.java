import static java.nio.charset.StandardCharsets.US_ASCII;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import java.util.Scanner;

/** Loads etcd through jetcd with its defaults. It takes the orders of LibraryLoad, and ignores their keyspace. */
@SuppressWarnings("DefaultPackage")
public final class JetcdLoad {
  private JetcdLoad() {}

  /** Takes the URLs of the nodes, the leader first. It uses only that one, since a follower would add a hop. */
  public static void main(String[] urls) throws InterruptedException {
    try (Client client = Client.builder().endpoints(urls[0]).build()) {
      KV store = client.getKVClient();
      for (Scanner orders = new Scanner(System.in, US_ASCII); orders.hasNext(); ) {
        String verb = orders.next();
        orders.next();
        CallLoad load = new CallLoad(verb, orders.nextInt(), orders.nextInt(), (key, value) -> verb.equals("get")
            ? store.get(bytes(key)).thenApply(found -> found.getKvs().get(0).getValue().toString(US_ASCII))
            : store.put(bytes(key), bytes(value)));
        System.out.println("BENCH " + load.run(orders.nextInt(), orders.nextInt()));
      }
    }
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, US_ASCII);
  }
}
