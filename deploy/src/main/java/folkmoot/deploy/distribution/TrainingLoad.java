package folkmoot.deploy.distribution;

import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.cluster.ClusterNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Loads nodes with the usual requests, so that their JVMs find the code that is worth compiling.
 */
final class TrainingLoad {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int CONNECTIONS = 32;
  private static final int KEYS = 10_000;

  /** Each node leads some of the partitions, and follows in the others. */
  private static final String KEYSPACE = "{\"name\":\"training\",\"partitions\":2,\"replicas\":2}";

  private static final String VALUE = '"' + "v".repeat(256) + '"';

  private TrainingLoad() {}

  /** A slow machine serves fewer requests in this time, so its cache has fewer profiles. */
  static void run(List<ClusterNode> nodes, Duration length)
      throws IOException, InterruptedException, TrainingFailed {
    try (HttpConnection connection = HttpConnection.open(nodes.get(0).port(), PATIENCE)) {
      send(connection, "POST", "/v1/keyspaces?timeout=30000", KEYSPACE);
    }
    long deadline = System.nanoTime() + length.toNanos();
    List<Callable<Integer>> clients = new ArrayList<>();
    for (int client = 0; client < CONNECTIONS; client++) {
      ClusterNode node = nodes.get(client % nodes.size());
      clients.add(() -> load(node, deadline));
    }
    ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
    try {
      int done = 0;
      for (Future<Integer> client : threads.invokeAll(clients)) done += client.get();
      if (done == 0) throw new TrainingFailed("no request of the load has succeeded");
    } catch (ExecutionException failed) {
      throw new TrainingFailed("the load has failed: " + failed.getCause());
    } finally {
      threads.shutdownNow();
    }
  }

  /** Returns how many requests have succeeded. */
  private static int load(ClusterNode node, long deadline) throws IOException {
    int done = 0;
    ThreadLocalRandom random = ThreadLocalRandom.current();
    try (HttpConnection connection = HttpConnection.open(node.port(), PATIENCE)) {
      do {
        String path =
            (random.nextBoolean() ? "/key/k" : "/v1/keyspaces/training/keys/k")
                + random.nextInt(KEYS);
        boolean isDone =
            random.nextInt(4) > 0
                ? send(connection, "PUT", path, VALUE)
                : send(connection, "GET", path + "?consistency=strong", "");
        if (isDone) done++;
      } while (System.nanoTime() - deadline < 0);
    }
    return done;
  }

  private static boolean send(HttpConnection connection, String method, String path, String body)
      throws IOException {
    return connection.exchange(method, path, body.getBytes(StandardCharsets.UTF_8), PATIENCE).ok();
  }
}
