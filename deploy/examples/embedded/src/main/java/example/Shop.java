package example;

import folkmoot.client.FolkmootClient;
import folkmoot.client.HeldLock;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Txn;
import java.time.Duration;

/** Works with an embedded node and with a remote cluster alike. */
final class Shop {
  private Shop() {}

  static boolean sell(KeyspaceClient keys, String buyer) {
    Txn sale =
        Txn.when(Txn.value("stock", Txn.Is.GE, 1))
            .then(Txn.increment("stock", -1), Txn.put("sold/" + buyer, true));
    return keys.transact(sale).join().succeeded();
  }

  static boolean restock(FolkmootClient client) {
    Duration ttl = Duration.ofSeconds(10);
    HeldLock lock =
        client.lock("restock", "shop", ttl, Duration.ofSeconds(30)).join().orElseThrow();
    try {
      // A holder may be paused, so the data refuse the token of an earlier one.
      Txn fenced =
          Txn.when(Txn.value("fence", Txn.Is.LE, lock.fencingToken()))
              .then(Txn.put("fence", lock.fencingToken()), Txn.increment("stock", 1));
      KeyspaceClient keys = client.keyspace("default");
      keys.increment("fence", 0).join();
      return keys.transact(fenced).join().succeeded();
    } finally {
      lock.release().join();
    }
  }
}
