package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A call that is cancelled during an outage makes no further attempt. */
@Timeout(600)
class CancelTest {
  private static final class Outage implements Transport {
    final BlockingQueue<CompletableFuture<Response>> attempts = new LinkedBlockingQueue<>();

    @Override
    public int nodes() {
      return 1;
    }

    @Override
    public CompletableFuture<Response> send(int node, Request request) {
      CompletableFuture<Response> answer = new CompletableFuture<>();
      attempts.add(answer);
      return answer;
    }

    @Override
    public CompletableFuture<Feed> open(int node, Request request) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  @ParameterizedTest
  @ValueSource(strings = {"put", "get", "range", "trim", "append", "lock", "session", "scan"})
  void noAttemptFollows(String call) throws InterruptedException {
    Outage outage = new Outage();
    // A scan begins and ends in callbacks. This thread runs them, so that their order is known.
    boolean isScan = call.equals("scan");
    BlockingQueue<Runnable> callbacks = new LinkedBlockingQueue<>();
    Threads threads = new Threads(Optional.of(isScan ? callbacks::add : Runnable::run));
    try (FolkmootClient client =
        DefaultClient.of(outage, threads, Duration.ofHours(1), new ObjectMapper())) {
      List<Future<?>> calls = start(call, client);
      if (isScan) callbacks.take().run();
      CompletableFuture<Response> first = outage.attempts.take();
      calls.forEach(open -> open.cancel(false));
      if (isScan) callbacks.take().run();
      first.completeExceptionally(new Transport.NotSent("refused", null));
      // The timer runs its tasks in order, and the first pause is at most 20 ms.
      CompletableFuture<Void> afterThePause = new CompletableFuture<>();
      threads.after(Duration.ofMillis(21), () -> afterThePause.complete(null));
      afterThePause.join();
      assertThat(outage.attempts).isEmpty();
    }
  }

  private static List<Future<?>> start(String call, FolkmootClient client) {
    KeyspaceClient keys = (call.equals("session") ? client.session() : client).keyspace("default");
    return switch (call) {
      case "put" -> List.of(keys.put("a", 1));
      case "get" -> List.of(keys.get("a", Integer.class));
      case "range" -> List.of(keys.deleteAll(Range.prefix("a")));
      case "trim" -> List.of(keys.stream("a").trim(5));
      case "append" -> List.of(keys.stream("a").appendUnique(0, List.of(new NewEvent("t", 1))));
      case "lock" -> List.of(client.lock("a", "ann", Duration.ofMinutes(1)));
      case "scan" -> List.of(Drain.of(keys.scan("a", Integer.class)));
      default -> List.of(keys.put("a", 1), keys.put("b", 1));
    };
  }
}
