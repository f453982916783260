package folkmoot.gateway.routes.backup;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Compares the copies of one group with a log, while it serves. All copies open a snapshot at one
 * index, and each hashes its own a page at a time.
 */
final class GroupVerification {
  /** A copy rests so many times as long as its last page took, so that writes go on. */
  private static final int REST_FACTOR = 7;

  private static final Duration LONGEST_REST = Duration.ofSeconds(5);

  /** A replica closes a snapshot after 30 s without a request, so one such request may be lost. */
  private static final Duration KEEP_OPEN = Duration.ofSeconds(10);

  private static final String BEHIND_ALL_RECORDS = "fe";
  private static final Duration RETRY = Duration.ofMillis(100);

  private final RouteDependencies shared;
  private final Keyspace.Group group;
  private final Duration timeout;
  private final long id = UUID.randomUUID().getLeastSignificantBits();
  private final SortedMap<String, Long> hashes = new ConcurrentSkipListMap<>();
  private volatile long index;
  private volatile boolean hasEnded;

  /**
   * @param timeout for each step
   */
  GroupVerification(RouteDependencies shared, Keyspace.Group group, Duration timeout) {
    this.shared = shared;
    this.group = group;
    this.timeout = timeout;
  }

  /**
   * Collects the hashes of all copies.
   *
   * @param ordersReads is true if all members execute a strong read at the same index
   * @return the answer that has kept the group from opening its snapshots, if there was one
   */
  CompletionStage<Optional<Answer>> run(boolean ordersReads, RequestOptions options) {
    Operation open =
        ordersReads
            ? new Operation.Scan(ExportRequest.first(id).asScan(), ReadLevel.STRONG)
            : new Operation.Checkpoint(id, new WriteConcern.Majority());
    return shared
        .submitter()
        .submit(group.id(), open, options)
        .thenCompose(
            answer -> {
              ClientReply reply = PartitionRequest.reply(answer);
              if (reply instanceof ClientReply.Written written) index = written.at().index();
              else if (reply instanceof ClientReply.Page page)
                index = ExportPage.of(page.items().get(0)).index();
              else return CompletableFuture.completedFuture(Optional.of(answer));
              return CompletableFuture.allOf(
                      group.settledNodes().stream()
                          .map(node -> new Copy(node).start())
                          .toArray(CompletableFuture[]::new))
                  .thenApply(done -> Optional.empty());
            });
  }

  /** Reads the hash of one copy. A copy that makes no progress within the timeout is left out. */
  private final class Copy {
    private final String node;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private String from = ExportRequest.START;
    private long sum;
    private long progressNanos = System.nanoTime();

    Copy(String node) {
      this.node = node;
    }

    CompletableFuture<Void> start() {
      ask();
      return done;
    }

    private void ask() {
      long began = System.nanoTime();
      send(node, from, ExportRequest.Purpose.HASH)
          .thenAccept(answer -> onAnswer(answer, System.nanoTime() - began))
          .exceptionally(
              failure -> {
                done.completeExceptionally(failure);
                return null;
              });
    }

    private void onAnswer(Answer answer, long tookNanos) {
      Optional<ExportPage> page =
          PartitionRequest.reply(answer) instanceof ClientReply.Page scan
              ? scan.items().stream()
                  .findFirst()
                  .map(ExportPage::of)
                  .filter(read -> read.status() == ExportPage.Status.READ)
              : Optional.empty();
      if (page.isEmpty()) {
        // A follower may not have applied the checkpoint yet.
        if (System.nanoTime() - progressNanos < timeout.toNanos()) askAfter(RETRY.toNanos());
        else done.complete(null);
        return;
      }
      sum += page.get().hash();
      from = page.get().next();
      progressNanos = System.nanoTime();
      if (from.equals(ExportRequest.END)) {
        hashes.put(node, sum);
        keepOpen();
        done.complete(null);
      } else {
        askAfter(Math.min(REST_FACTOR * tookNanos, LONGEST_REST.toNanos()));
      }
    }

    /** A replica closes an idle snapshot, and without it takes no order to rebuild. */
    private void keepOpen() {
      after(
          KEEP_OPEN,
          () -> {
            if (hasEnded) return;
            send(node, BEHIND_ALL_RECORDS, ExportRequest.Purpose.HASH);
            keepOpen();
          });
    }

    private void askAfter(long nanos) {
      after(Duration.ofNanos(nanos), this::ask);
    }
  }

  private void after(Duration delay, Runnable step) {
    shared.system().scheduler().scheduleOnce(delay, step, shared.system().executionContext());
  }

  private CompletionStage<Answer> send(String node, String from, ExportRequest.Purpose purpose) {
    ScanRange request = new ExportRequest(id, index, from, purpose).asScan();
    return shared
        .submitter()
        .readAt(group.id(), node, new Operation.Scan(request, ReadLevel.EVENTUAL), timeout);
  }

  boolean isEqual() {
    return hashes.size() == group.settledNodes().size() && !differs();
  }

  boolean differs() {
    return new TreeSet<>(hashes.values()).size() > 1;
  }

  /** Returns the node whose copy differs from all others, if these agree and are a majority. */
  Optional<String> outlier() {
    int members = group.settledNodes().size();
    if (members < 3 || hashes.size() < members) return Optional.empty();
    if (hashes.values().stream()
        .noneMatch(hash -> Collections.frequency(hashes.values(), hash) == members - 1))
      return Optional.empty();
    return hashes.keySet().stream()
        .filter(node -> Collections.frequency(hashes.values(), hashes.get(node)) == 1)
        .findFirst();
  }

  /** Closes the snapshots. The node that is named rebuilds its state instead. */
  void end(Optional<String> rebuilt) {
    hasEnded = true;
    for (String node : group.settledNodes()) {
      if (rebuilt.equals(Optional.of(node)))
        send(node, ExportRequest.START, ExportRequest.Purpose.DISCARD);
      else send(node, ExportRequest.END, ExportRequest.Purpose.EXPORT);
    }
  }

  byte[] json(Optional<String> rebuilt) {
    JsonWriter byNode = new JsonWriter(200);
    for (String node : group.settledNodes())
      byNode.field(
          node, hashes.containsKey(node) ? HexFormat.of().toHexDigits(hashes.get(node)) : null);
    return new JsonWriter(400)
        .field("group", group.id())
        .field("index", index)
        .field("equal", isEqual())
        .raw("hashes", byNode.toBytes())
        .field("rebuilding", rebuilt.orElse(null))
        .toBytes();
  }
}
