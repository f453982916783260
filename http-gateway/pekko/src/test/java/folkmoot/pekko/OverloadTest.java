package folkmoot.pekko;

import static folkmoot.pekko.Fixture.all;
import static folkmoot.pekko.Fixture.failure;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.Clients;
import folkmoot.client.EventStream;
import folkmoot.client.FolkmootClient;
import folkmoot.client.NewEvent;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("long")
class OverloadTest {
  private final CompletableFuture<Response> answer = new CompletableFuture<>();

  /** It gives all requests the one answer, when that is there. */
  private final Transport node =
      new Transport() {
        @Override
        public int nodes() {
          return 1;
        }

        @Override
        public CompletableFuture<Response> send(int number, Request request) {
          return answer.copy();
        }

        @Override
        public CompletableFuture<Feed> open(int number, Request request) {
          throw new AssertionError(request);
        }

        @Override
        public void close() {}
      };

  @Test
  void writesWaitUntilTheClientHasRoom() {
    // A put that times out gives its room back, so a slow machine would never fill the client.
    try (FolkmootClient client = Clients.over(node, Duration.ofMinutes(10), new ObjectMapper())) {
      String large = "x".repeat(4 << 20);
      CompletableFuture<Long> put;
      do {
        put = client.keyspace("default").put("a", large);
      } while (!put.isDone());
      assertThat(Connection.hasCode(failure(put), "too_many_calls")).isTrue();

      EventStream stream = client.keyspace("pekko").stream("cart");
      List<NewEvent> events = List.of(new NewEvent("t", "x".repeat(2000)));
      Payload state = new Payload(1, "", new byte[2000]);
      List<CompletableFuture<Long>> writes =
          List.of(
              WriteBatch.appendOverGap(stream, 0, 0, events),
              WriteBatch.appendOverGap(stream, 0, 5, events),
              new StoredState(1, Optional.of(state), "", 0).writeTo(stream));
      answer.complete(
          new Response(200, Map.of("X-Served-By", "n1"), "{\"key\":\"state\",\"version\":1}"));
      assertThat(writes.stream().map(write -> within(write))).containsOnly(1L);
    }
  }

  @Test
  void liveQueriesOfIdsRememberOnlySoMuch() {
    ActorSystem system = Fixture.application("overload", "");
    try {
      EmittedNames names = new EmittedNames(250);
      Source<String, ?> distinct = names.distinct(Source.from(List.of("a", "b", "a", "c", "d")));
      assertThat(failure(distinct.runWith(Sink.ignore(), system)))
          .hasMessageContaining("more than 250 bytes");
      // A query that has failed, or is cancelled, gives its bytes back.
      for (int run = 0; run < 2; run++)
        Fixture.eventually(
            system, () -> assertThat(all(distinct.take(3), system)).containsExactly("a", "b", "c"));
    } finally {
      Fixture.stop(system);
    }
  }
}
