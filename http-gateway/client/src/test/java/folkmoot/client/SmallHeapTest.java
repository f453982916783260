package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Transport.Bundling;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Overloads the clients of an application that has a heap of 48 MiB. */
@Tag("slow")
@Tag("long")
@Timeout(600)
class SmallHeapTest {
  private static final long HEAP = Runtime.getRuntime().maxMemory();
  private static final String LARGE = "x".repeat(100_000);

  @Test
  void theExcessIsRefusedAndAllElseGoesOn() throws IOException, InterruptedException {
    Process application =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx48m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                SmallHeapTest.class.getName())
            .redirectErrorStream(true)
            .start();
    try {
      String output = new String(application.getInputStream().readAllBytes(), UTF_8);
      assertThat(application.waitFor()).as(output).isZero();
    } finally {
      application.destroyForcibly();
    }
  }

  public static void main(String[] arguments) throws InterruptedException {
    Function<FolkmootClient, KeyspaceClient> keys = client -> client.keyspace("default");
    List<NewEvent> events = List.of(new NewEvent("t", LARGE));
    String medium = "x".repeat(10_000);
    largeCalls(100_000, keys.andThen(of -> of.put("a", LARGE)));
    largeCalls(10_000, keys.andThen(of -> of.put("a", medium)));
    largeCalls(100_000, keys.andThen(of -> of.transact(Txn.when().then(Txn.put("a", LARGE)))));
    largeCalls(100_000, keys.andThen(of -> of.stream("s").appendUnique(0, events)));
    largeCalls(100_000, keys.andThen(of -> of.set("s", String.class).add(LARGE)));
    largeCalls(100_000, client -> client.call("POST", "/v1/multi", LARGE + " "));
    largeCalls(100_000, client -> client.session().keyspace("default").put("a", LARGE));
    aSessionQueuesNoMore();
    endedCallsMakeRoom();
    smallCalls();
    largeAnswers(Bundling.NEVER);
    largeAnswers(Bundling.ALWAYS);
  }

  private static FolkmootClient client(HeldNode node) {
    return Clients.over(node, Duration.ofHours(1), new ObjectMapper());
  }

  /** Calls until it is refused, and returns the calls before. */
  private static List<CompletableFuture<?>> fill(
      Supplier<CompletableFuture<?>> call, String limit) {
    List<CompletableFuture<?>> admitted = new ArrayList<>();
    CompletableFuture<?> last = call.get();
    for (; !last.isDone(); last = call.get()) admitted.add(last);
    FolkmootException refusal =
        (FolkmootException) Calls.cause(last.handle((value, failure) -> failure).join());
    assertThat(refusal.code()).isEqualTo("too_many_calls");
    assertThat(refusal.outcome()).isEqualTo(FolkmootException.Outcome.NOT_APPLIED);
    assertThat(refusal).hasMessageContaining(limit);
    return admitted;
  }

  /** Each run also shows that the clients of the run before have returned their share. */
  private static void largeCalls(int bytes, Function<FolkmootClient, CompletableFuture<?>> call) {
    try (FolkmootClient first = client(new HeldNode(Bundling.ALWAYS));
        FolkmootClient second = client(new HeldNode(Bundling.ALWAYS))) {
      long admitted = fill(() -> call.apply(first), "a sixteenth of the heap").size();
      assertThat(admitted * bytes).isBetween(HEAP / 17, HEAP / 15);
      assertThat(fill(() -> call.apply(second), "a sixteenth of the heap")).isEmpty();
      assertThat(first.keyspace("default").put("small", 1)).isNotDone();
    }
  }

  private static void aSessionQueuesNoMore() {
    try (FolkmootClient client = client(new HeldNode(Bundling.NEVER))) {
      KeyspaceClient keys = client.session().keyspace("default");
      assertThat(fill(() -> keys.put("a", LARGE), "a sixteenth of the heap")).isNotEmpty();
    }
  }

  private static void endedCallsMakeRoom() throws InterruptedException {
    HeldNode node = new HeldNode(Bundling.NEVER);
    try (FolkmootClient client = client(node)) {
      for (FolkmootClient view : List.of(client, client.session(), client)) {
        List<CompletableFuture<?>> puts =
            fill(() -> view.keyspace("default").put("a", LARGE), "a sixteenth of the heap");
        assertThat(puts).hasSizeGreaterThan((int) (HEAP / 17 / LARGE.length()));
        for (CompletableFuture<?> put : puts) {
          node.requests.take().answer().complete(HeldNode.ok("{\"key\":\"a\",\"version\":1}"));
          assertThat(put.join()).isEqualTo(1L);
        }
      }
    }
  }

  private static void smallCalls() {
    try (FolkmootClient first = client(new HeldNode(Bundling.ALWAYS));
        FolkmootClient second = client(new HeldNode(Bundling.NEVER))) {
      String limit = "one for each 8 KiB of the heap";
      assertThat(fill(() -> first.keyspace("default").put("a", 1), limit))
          .hasSizeGreaterThan((int) (HEAP / 10_000));
      assertThat(fill(() -> second.keyspace("default").get("a", Long.class), limit)).isEmpty();
    }
  }

  /** The callbacks begin only when the node has answered more than the heap can hold. */
  private static void largeAnswers(Bundling bundling) throws InterruptedException {
    HeldNode node = new HeldNode(bundling);
    BlockingQueue<Runnable> callbacks = new LinkedBlockingQueue<>();
    Threads threads = new Threads(Optional.of(callbacks::add));
    try (FolkmootClient client =
        DefaultClient.of(node, threads, Duration.ofHours(1), new ObjectMapper())) {
      KeyspaceClient keys = client.keyspace("default");
      List<CompletableFuture<Integer>> lengths = new ArrayList<>();
      CompletableFuture<?> once = client.call("POST", "/v1/once", "{}");
      HeldNode.Asked askedOnce = node.requests.take();
      // A node puts few large values into one bundle, and each keyspace has its own bundles.
      for (int get = 0; get < 500; get++)
        lengths.add(
            client
                .keyspace("k" + get)
                .get("a", String.class)
                .thenApply(found -> found.orElseThrow().value().length()));
      for (int answered = 0; answered < lengths.size(); ) answered += answerNext(node);
      assertThat(fill(() -> keys.put("a", LARGE), "wait for their callbacks")).isEmpty();
      askedOnce.answer().complete(HeldNode.ok("{\"value\":\"" + LARGE + "\"}"));
      while (!once.isDone() || !lengths.stream().allMatch(CompletableFuture::isDone)) {
        Runnable callback = callbacks.poll();
        if (callback == null) answerNext(node);
        else callback.run();
      }
      assertThat(lengths.stream().map(CompletableFuture::join)).containsOnly(LARGE.length());
      assertThat(once).isCompleted();
    }
  }

  /** Returns how many gets it has answered. */
  private static int answerNext(HeldNode node) throws InterruptedException {
    if (node.bundles.isEmpty()) {
      HeldNode.Asked get = node.requests.poll(5, TimeUnit.MILLISECONDS);
      if (get == null) return 0;
      get.answer()
          .complete(HeldNode.ok("{\"key\":\"a\",\"version\":1,\"value\":\"" + LARGE + "\"}"));
      return 1;
    }
    HeldNode.Bundled gets = node.bundles.remove();
    int size = gets.attempt().bundle().items().size();
    byte[] value = ('"' + LARGE + '"').getBytes(UTF_8);
    for (int at = 0; at < size; at++)
      if (!gets.attempt().done().get(at))
        gets.onResults()
            .accept(new Bundle.Results("", List.of(new Bundle.Result(at, 200, 1, value.clone()))));
    gets.end().complete(HeldNode.ok(""));
    return size - gets.attempt().done().cardinality();
  }
}
