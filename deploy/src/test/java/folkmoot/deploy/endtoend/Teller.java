package folkmoot.deploy.endtoend;

import folkmoot.client.FolkmootClient;
import folkmoot.client.Txn;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Moves money in the keyspace {@code bank}. It needs nothing but a client, of any release. */
public final class Teller implements Runnable, AutoCloseable {
  static final int ACCOUNTS = 8;

  private final FolkmootClient client;

  public Teller(String[] urls, Duration timeout) {
    client = FolkmootClient.builder(urls).timeout(timeout).build();
  }

  /** Moves 1 from each payer to its payee, all at once. */
  @Override
  public void run() {
    IntStream.range(0, ACCOUNTS)
        .mapToObj(number ->
            Txn.when()
                .then(Txn.increment("payer-" + number, -1), Txn.increment("payee-" + number, 1)))
        .map(client.keyspace("bank")::transact)
        .toList()
        .forEach(CompletableFuture::join);
  }

  @Override
  public void close() {
    client.close();
  }
}
