import folkmoot.client.FolkmootClient;
import java.util.Base64;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Puts random texts. The verb of an order is the keyspace, and its argument the size, or else 256
 * bytes.
 */
@SuppressWarnings("DefaultPackage")
public final class SizedPuts {
  private SizedPuts() {}

  /** Takes the URLs of the nodes. */
  public static void main(String[] urls) throws InterruptedException {
    FolkmootClient client = FolkmootClient.builder(urls).build();
    CounterLoad.serve(
        (keyspace, key, bytes) -> {
          byte[] random = new byte[Math.toIntExact(bytes == 0 ? 256 : bytes) * 3 / 4];
          ThreadLocalRandom.current().nextBytes(random);
          return client
              .keyspace(keyspace)
              .put("k" + key, Base64.getEncoder().encodeToString(random));
        });
  }
}
