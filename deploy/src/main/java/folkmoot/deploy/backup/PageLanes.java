package folkmoot.deploy.backup;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.RetryingClient;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Sends the pages of a load to all copies, each in a lane with a thread of its own. Without an
 * address of each copy, there is one lane, and its node passes the pages on.
 */
final class PageLanes implements AutoCloseable {
  /** The fastest lane is at most so many pages ahead of the slowest. */
  private static final int WINDOW = 6;

  /** A copy has not taken a step, so the partition must go through the log. */
  static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    Refused(String reason) {
      super(reason);
    }
  }

  private static final class Lane {
    final ExecutorService thread = Executors.newSingleThreadExecutor();
    final RetryingClient client;
    final String path;

    /** It ends with the number of pages that the copies have. */
    CompletableFuture<Long> last = CompletableFuture.completedFuture(0L);

    Lane(RetryingClient client, String path) {
      this.client = client;
      this.path = path;
    }

    /** Skips the pages that an interrupted restore has brought. */
    void add(long number, byte[] page) {
      last =
          last.thenApplyAsync(
              present ->
                  number < present
                      ? present
                      : post(client, path + "&page=" + number, page).path("pages").asLong(),
              thread);
    }
  }

  private final List<Lane> lanes = new ArrayList<>();
  private final Deque<CompletableFuture<Void>> open = new ArrayDeque<>();
  private long pages;

  /** The path has all parameters except for the page and the node. */
  PageLanes(ClusterAccess cluster, String path, List<String> copies) {
    if (!cluster.reaches(copies))
      lanes.add(new Lane(cluster.impatientClient(Optional.empty()), path));
    else
      for (String node : copies)
        lanes.add(
            new Lane(
                cluster.impatientClient(Optional.of(node)),
                path + "&" + KeyPath.query("node", node)));
  }

  /** Returns the answer to a step, or throws {@link Refused}. */
  static JsonNode post(RetryingClient client, String path, byte[] body) {
    RetryingClient.Delivery delivery = client.deliver("POST", path, body);
    if (!delivery.settled()) throw new Refused(delivery.reason().orElseThrow());
    HttpAnswer answer = delivery.last().orElseThrow().answer();
    if (!answer.ok()) throw new Refused(answer.error());
    return answer.json();
  }

  /** Starts to send the next page, or throws the failure of an earlier one. */
  void send(byte[] page) {
    for (Lane lane : lanes) lane.add(pages, page);
    pages++;
    open.add(
        CompletableFuture.allOf(
            lanes.stream().map(lane -> lane.last).toArray(CompletableFuture<?>[]::new)));
    if (open.size() > WINDOW) awaitOldest();
  }

  /** Waits until all copies have all pages. */
  void finish() {
    while (!open.isEmpty()) awaitOldest();
  }

  private void awaitOldest() {
    try {
      open.remove().join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  @Override
  public void close() {
    for (Lane lane : lanes) {
      lane.last.exceptionally(failed -> 0L).join();
      lane.thread.shutdown();
      lane.client.close();
    }
  }
}
