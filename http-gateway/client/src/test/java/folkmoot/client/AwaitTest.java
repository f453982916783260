package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Waits for states at a node whose watch the test controls. All its entities have one count. */
@Timeout(600)
class AwaitTest {
  record Add() {}

  private static final Duration PATIENCE = Duration.ofHours(1);
  private static final Map<String, String> OF_A_NODE = Map.of("X-Served-By", "n1");
  private static final EntityType<Add, Integer, Integer> TYPE =
      EntityType.of(
          "counter",
          Add.class,
          Integer.class,
          Integer.class,
          0,
          (context, count, add) -> Effect.reply(count));

  /** Each of its reads waits for the test. */
  private record Watch(int status, BlockingQueue<CompletableFuture<Optional<byte[]>>> reads)
      implements Transport.Feed {
    @Override
    public Map<String, String> headers() {
      return OF_A_NODE;
    }

    @Override
    public CompletableFuture<Optional<byte[]>> next() {
      if (status != 200) return CompletableFuture.completedFuture(Optional.empty());
      CompletableFuture<Optional<byte[]>> chunk = new CompletableFuture<>();
      reads.add(chunk);
      return chunk;
    }

    @Override
    public void close() {}
  }

  private final BlockingQueue<CompletableFuture<Optional<byte[]>>> chunks =
      new LinkedBlockingQueue<>();
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicInteger watchStatus = new AtomicInteger(200);
  private final Semaphore reads = new Semaphore(0);
  private final FolkmootClient client =
      Clients.over(
          new Transport() {
            @Override
            public int nodes() {
              return 1;
            }

            @Override
            public CompletableFuture<Response> send(int node, Request request) {
              Response state = new Response(200, OF_A_NODE, state("", count.get()));
              if (request.path().contains("/entities/")) reads.release();
              return CompletableFuture.completedFuture(state);
            }

            @Override
            public CompletableFuture<Feed> open(int node, Request request) {
              return CompletableFuture.completedFuture(new Watch(watchStatus.get(), chunks));
            }

            @Override
            public void close() {}
          },
          PATIENCE,
          new ObjectMapper());

  private static String state(String id, int count) {
    return "{\"id\":\"%s\",\"state\":%d,\"stateVersion\":1,\"version\":%d}"
        .formatted(id, count, count);
  }

  private void tell(String type, String data) throws InterruptedException {
    chunks
        .take()
        .complete(
            Optional.of(("id: 1\nevent: " + type + "\ndata: " + data + "\n\n").getBytes(UTF_8)));
  }

  private CompletableFuture<Integer> awaitOne(String id) {
    return client.keyspace("counters").entity(TYPE, id).await(state -> state == 1, PATIENCE);
  }

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void aCallbackThatBlocksHoldsBackNoOtherWait() throws Exception {
    CompletableFuture<Integer> second = awaitOne("b");
    CompletableFuture<Integer> first = awaitOne("a").thenApply(state -> second.join());
    tell("progress", "{}");
    reads.acquire(2);
    tell("put", state("a", 1));
    tell("put", state("b", 1));
    assertThat(first.get()).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 429, 503})
  void whileTheWatchIsRefusedTheStateIsPolled(int status) throws Exception {
    CompletableFuture<Integer> wait = awaitOne("a");
    tell("progress", "{}");
    reads.acquire();
    watchStatus.set(status);
    chunks.take().complete(Optional.empty());
    count.set(1);
    assertThat(wait.get()).isOne();
  }

  @Test
  void anUnreadableStateNamesItsEntity() throws Exception {
    EntityType<Add, Add, Integer> other =
        EntityType.of(
            "counter",
            Add.class,
            Add.class,
            Integer.class,
            new Add(),
            (context, state, add) -> Effect.reply(0));
    EntityRef<Add, Add, Integer> entity = client.keyspace("counters").entity(other, "ann");
    CompletableFuture<Add> wait = entity.await(state -> true, PATIENCE);
    tell("progress", "{}");
    for (CompletableFuture<?> read : List.of(wait, entity.state()))
      assertThatThrownBy(read::get)
          .cause()
          .hasMessageContaining("Key \"ann\": The state")
          .isInstanceOfSatisfying(
              FolkmootException.class, failure -> assertThat(failure.key()).isEqualTo("ann"));
  }
}
