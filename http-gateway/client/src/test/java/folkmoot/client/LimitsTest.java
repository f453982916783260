package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the limits that do not depend on the heap. */
@Timeout(600)
class LimitsTest {
  private static final Request LARGE =
      new Request("PUT", "/key/a", Map.of(), "1".repeat(100_000), true);

  private final Threads.Permits permits =
      new Threads.Permits(new Semaphore(2), new Semaphore(1), 0);
  private final Threads threads = new Threads(Optional.empty(), permits);
  private final HeldNode node = new HeldNode(Transport.Bundling.NEVER);

  @AfterEach
  void close() {
    threads.close();
  }

  @Test
  void aCallThatHasNeverLeftItsQueueIsNotSent() {
    Batcher batcher = new Batcher(node, 0, threads, Duration.ofHours(1));
    List<CompletableFuture<Response>> calls =
        Stream.generate(() -> batcher.send(LARGE)).limit(65).toList();
    calls.get(64).completeExceptionally(new TimeoutException());
    calls.get(0).completeExceptionally(new TimeoutException());
    assertThatThrownBy(calls.get(64)::join).hasCauseInstanceOf(Transport.NotSent.class);
    assertThatThrownBy(calls.get(0)::join).hasCauseInstanceOf(TimeoutException.class);
    assertThat(node.requests).hasSize(64);
  }

  @Test
  void aCallThatHasWaitedTooLongIsNotSent() {
    Batcher batcher = new Batcher(node, 0, threads, Duration.ofMillis(20));
    while (node.requests.size() < 64) {
      var _ = batcher.send(LARGE);
    }
    CompletableFuture<Response> late = batcher.send(LARGE);
    threads.after(
        Duration.ofMillis(21), () -> node.requests.remove().answer().complete(HeldNode.ok("{}")));
    assertThatThrownBy(late::join).hasCauseInstanceOf(Transport.NotSent.class);
  }

  @Test
  void aMultiRequestDoesNotKeepTheAnswersThatItHasGiven() {
    List<MultiRequest.Line> lines =
        Stream.generate(() -> new MultiRequest.Line(LARGE, new MultiRequest.Answer(), 0))
            .limit(2)
            .collect(Collectors.toCollection(ArrayList::new));
    new MultiRequest(List.copyOf(lines), () -> {}, none -> {}).send(node, 0, threads);
    WeakReference<Response> given = answer(lines.remove(0));
    System.gc();
    assertThat(given.get()).isNull();
    assertThat(lines.get(0).answer()).isNotDone();
  }

  private static WeakReference<Response> answer(MultiRequest.Line line) {
    Response response = HeldNode.ok("{}");
    line.answer().complete(response);
    return new WeakReference<>(response);
  }

  /** Each callback waits for a call of its own, so the last thread must not do the same. */
  @Test
  void callbacksThatBlockGetOnlySoManyThreads() throws InterruptedException {
    try (FolkmootClient client =
        DefaultClient.of(node, threads, Duration.ofHours(1), new ObjectMapper())) {
      List<CompletableFuture<String>> results = new ArrayList<>();
      for (int callback = 0; callback < 8; callback++)
        results.add(
            CompletableFuture.supplyAsync(
                () ->
                    client
                        .keyspace("default")
                        .increment("a", 1)
                        .handle((sum, failure) -> failure == null ? "ok" : failure.getMessage())
                        .join(),
                threads::callBack));
      Object first = CompletableFuture.anyOf(results.toArray(CompletableFuture<?>[]::new)).join();
      assertThat(first.toString()).contains("callbacks block", "too_many_calls");
      assertThat(node.requests).hasSizeLessThanOrEqualTo(3);
    }
    permits.blocked().acquire(2);
  }

  @Test
  void requestsGetOnlySoManyThreads() throws InterruptedException {
    CompletableFuture<Void> answer = new CompletableFuture<>();
    threads.runRequest(answer::join);
    assertThatThrownBy(() -> threads.runRequest(() -> {}))
        .isInstanceOf(RejectedExecutionException.class)
        .hasMessageContaining("open requests");
    answer.complete(null);
    permits.requests().acquire();
  }

  @Test
  void sharedWatchesAreForgottenBeyondTheirLimit() {
    Cluster cluster = new Cluster(node, threads, Duration.ofHours(1));
    SharedWatch first = cluster.sharedWatch("/first");
    assertThat(cluster.sharedWatch("/first")).isSameAs(first);
    for (int other = 0; other < 5000; other++) cluster.sharedWatch("/" + other);
    assertThat(cluster.sharedWatch("/first")).isNotSameAs(first);
  }
}
