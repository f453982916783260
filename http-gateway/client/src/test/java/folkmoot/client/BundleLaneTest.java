package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the lanes of two nodes by a manual clock. */
class BundleLaneTest {
  private final Queue<Map.Entry<Long, Runnable>> timers =
      new PriorityQueue<>(Map.Entry.comparingByKey());
  private final List<Deque<Runnable>> open = List.of(new ArrayDeque<>(), new ArrayDeque<>());
  private final Cluster cluster =
      new Cluster(new Nodes(), new ManualThreads(), Duration.ofMinutes(10));
  private final LaneGroup group = new LaneGroup();
  private final List<BundleLane> lanes = List.of(lane(0), lane(1));
  private long nanos;

  private final class ManualThreads extends Threads {
    ManualThreads() {
      super(Optional.empty());
    }

    @Override
    long nanoTime() {
      return nanos;
    }

    @Override
    void after(Duration delay, Runnable task) {
      timers.add(Map.entry(nanos + delay.toNanos(), task));
    }

    @Override
    void enqueue(Runnable task) {
      after(Duration.ZERO, task);
    }

    @Override
    boolean isInCallback() {
      return true;
    }
  }

  private final class Nodes implements Transport {
    @Override
    public int nodes() {
      return 2;
    }

    @Override
    public Bundling bundling() {
      return Bundling.ALWAYS;
    }

    @Override
    public CompletableFuture<Response> send(int node, Request request) {
      return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Response> send(
        int node, Bundle.Attempt attempt, Consumer<Bundle.Results> onResults) {
      CompletableFuture<Response> end = new CompletableFuture<>();
      List<Bundle.Result> results =
          IntStream.range(0, attempt.bundle().items().size())
              .mapToObj(at -> new Bundle.Result(at, 200, 1, Bundle.Item.NO_VALUE))
              .toList();
      open.get(node)
          .add(() -> {
            onResults.accept(new Bundle.Results("", results));
            end.complete(new Response(200, Map.of(), ""));
          });
      return end;
    }

    @Override
    public CompletableFuture<Feed> open(int node, Request request) {
      throw new AssertionError(request);
    }

    @Override
    public void close() {}
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private BundleLane lane(int node) {
    return new BundleLane(
        cluster, new BundleLane.Address("default", Bundle.Kind.WRITES, node), group, true);
  }

  private void pass(int millis) {
    nanos += Duration.ofMillis(millis).toNanos();
    while (!timers.isEmpty() && timers.element().getKey() <= nanos)
      timers.remove().getValue().run();
  }

  private void call(int node, int count) {
    Calls calls = new Calls(cluster, cluster::run, new Values(new ObjectMapper()));
    var place = Optional.of(new Call.Place("default", Optional.of("k")));
    var item = new Bundle.Item(Bundle.Verb.INCREMENT, "k", Bundle.Item.NO_VALUE, 0, 1);
    var form =
        new BundledCall.Form<Long>(
            Bundle.Result::number, (alone, same) -> new CompletableFuture<>());
    long began = System.nanoTime();
    for (int left = count; left > 0; left--)
      lanes.get(node).add(new BundledCall<>(calls, place, item, form, began, new UserFuture<>()));
    pass(0);
  }

  /** The first node answers after this time, and gets new calls. */
  private void round(int millis, int calls) {
    pass(millis);
    open.get(0).remove().run();
    call(0, calls);
  }

  private int millisUntilOpen(int bundles) {
    int millis = 0;
    for (; millis < 1000 && open.get(0).size() < bundles; millis++) pass(1);
    return millis;
  }

  @Test
  void aLaneLeavesWhenTheOtherNodeHasAnswered() {
    call(0, 20);
    call(1, 20);
    round(5, 20);
    assertThat(open.get(0)).isEmpty();
    open.get(1).remove().run();
    pass(0);
    assertThat(open.get(0)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"20, 5, 5", "20, 90, 20", "1, 5, 0"})
  void aFrozenNodeDelaysTwoBundlesBrieflyAndNoLoneCall(
      int calls, int answerMillis, int waitMillis) {
    call(0, calls);
    call(1, 20);
    for (int round = 0; round < 60; round++) {
      round(answerMillis, calls);
      assertThat(millisUntilOpen(1)).isEqualTo(round < 2 ? waitMillis : 0);
    }
  }
}
