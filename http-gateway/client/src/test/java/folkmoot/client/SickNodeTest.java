package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The first of three nodes is live, but cannot serve. */
@Timeout(600)
class SickNodeTest {
  enum Illness {
    /** It answers with 504, and calls itself ready. */
    TIMES_OUT,
    /** It answers with 503, and is not ready. */
    REFUSES
  }

  /** Plays three nodes that answer at once. */
  private static final class Nodes implements Transport {
    final List<Integer> asked = new CopyOnWriteArrayList<>();
    private final Illness illness;
    private final Bundling bundling;
    boolean isSilent;

    Nodes(Illness illness, Bundling bundling) {
      this.illness = illness;
      this.bundling = bundling;
    }

    @Override
    public int nodes() {
      return 3;
    }

    @Override
    public Bundling bundling() {
      return bundling;
    }

    private static Response answer(int node, int status, String body) {
      return new Response(status, Map.of("X-Served-By", "n" + node), body);
    }

    private Response refusal() {
      return illness == Illness.TIMES_OUT
          ? answer(0, 504, "{\"code\":\"timeout\",\"outcome\":\"unknown\"}")
          : answer(0, 503, "{\"code\":\"unavailable\",\"outcome\":\"not_applied\"}");
    }

    @Override
    public CompletableFuture<Response> send(int node, Request request) {
      boolean isData = !request.path().matches("/health/.*|/v1/keyspaces/default");
      boolean isReadiness = request.path().equals("/health/ready");
      if (isData) asked.add(node);
      if (node == 0 && isData && isSilent) return new CompletableFuture<>();
      boolean refuses = node == 0 && (isData || (isReadiness && illness == Illness.REFUSES));
      // The client does without the description of the keyspace.
      int status = request.path().equals("/v1/keyspaces/default") ? 403 : 200;
      return CompletableFuture.completedFuture(
          refuses ? refusal() : answer(node, status, "{\"value\":1,\"version\":1}"));
    }

    @Override
    public CompletableFuture<Response> send(
        int node, Bundle.Attempt attempt, Consumer<Bundle.Results> onResults) {
      asked.add(node);
      Bundle.Result result =
          node == 0
              ? new Bundle.Result(0, refusal().status(), 0, refusal().body().getBytes(UTF_8))
              : new Bundle.Result(0, 200, 1, new byte[0]);
      onResults.accept(new Bundle.Results("", List.of(result)));
      return CompletableFuture.completedFuture(answer(node, 200, ""));
    }

    @Override
    public CompletableFuture<Feed> open(int node, Request request) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}

    FolkmootClient client() {
      return Clients.over(this, Duration.ofMinutes(10), new ObjectMapper());
    }
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheFirstCallGoesThere(Illness illness) {
    for (Transport.Bundling way : List.of(Transport.Bundling.NEVER, Transport.Bundling.ALWAYS)) {
      Nodes nodes = new Nodes(illness, way);
      try (FolkmootClient client = nodes.client()) {
        for (int call = 0; call < 3; call++) client.keyspace("default").put("a", 1).join();
      }
      assertThat(nodes.asked).as("bundles: %s", way).containsExactly(0, 1, 1, 1);
    }
  }

  @Test
  void aWriteWithoutAKeyEndsAsUnknownAndTheNextGoesElsewhere() {
    Nodes nodes = new Nodes(Illness.TIMES_OUT, Transport.Bundling.NEVER);
    try (FolkmootClient client = nodes.client()) {
      Crdt.Counter counter = client.keyspace("default").counter("a");
      assertThat(counter.increment(1).handle((sum, failure) -> failure).join())
          .hasMessageEndingWith("(timeout, outcome unknown)");
      counter.increment(1).join();
    }
    assertThat(nodes.asked).containsExactly(0, 1);
  }

  @Test
  void newCallsLeaveANodeThatIsNotReadyWhileAnOldOneStillWaits() {
    Nodes nodes = new Nodes(Illness.REFUSES, Transport.Bundling.NEVER);
    nodes.isSilent = true;
    Cluster cluster = new Cluster(nodes, new Threads(Optional.empty()), Duration.ofDays(1));
    try {
      CompletableFuture<Response> waiting = cluster.run(Call.admin("POST", "/v1/any", ""));
      while (cluster.nodes().choose("") == 0) LockSupport.parkNanos(1_000_000);
      assertThat(waiting).isNotDone();
    } finally {
      cluster.close();
    }
  }
}
