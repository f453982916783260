package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.node.InProcessNode;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A repeated request takes effect once, whoever leads and whoever is asked (thesis §6.3). */
@Tag("long")
class ExactlyOnceIT {
  private static final int NODES = 3;
  private static final int WRITERS = 4;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String BATCH = "/v1/keyspaces/default/batch";

  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(NODES, "-Dfolkmoot.gateway.leader-wait=30s");

  private static List<InProcessNode> nodes;

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @BeforeAll
  static void up() {
    nodes = ground.startInThisJvm(3);
  }

  @Test
  void aRepeatedRequestGetsTheFirstAnswerFromWhicheverNode() throws Exception {
    HttpResponse<String> first = send(1, "PUT", "/key/once", "{\"a\": 1}", "order-1");
    assertThat(first.statusCode()).isEqualTo(200);
    assertThat(first.headers().firstValue("Idempotent-Replay")).isEmpty();
    assertThat(send(2, "PUT", "/key/once", "2", "order-2").statusCode()).isEqualTo(200);
    HttpResponse<String> batch = send(2, "POST", BATCH, "{\"updates\":{\"b\":1,\"c\":2}}", "b-1");
    HttpResponse<String> gone = send(3, "DELETE", "/key/never-was", "", "d-1");
    for (int node = 1; node <= NODES; node++) {
      replays(first, send(node, "PUT", "/key/once", "{\"a\": 1}", "order-1"));
      replays(first, send(node, "PUT", "/v1/keyspaces/default/keys/once", "{\"a\": 1}", "order-1"));
      replays(batch, send(node, "POST", BATCH, "{\"updates\":{\"b\":1,\"c\":2}}", "b-1"));
      replays(gone, send(node, "DELETE", "/key/never-was", "", "d-1"));
      HttpResponse<String> other = send(node, "PUT", "/key/once", "3", "order-1");
      assertThat(other.statusCode()).isEqualTo(409);
      assertThat(json(other).get("code").asText()).isEqualTo("idempotency_key_reused");
    }
    assertThat(json(send(1, "GET", "/key/once?consistency=strong", "", "")).get("value").asInt())
        .as("neither the repetitions nor the conflicts changed it")
        .isEqualTo(2);
  }

  private static void replays(HttpResponse<String> first, HttpResponse<String> again) {
    assertThat(again.statusCode()).isEqualTo(first.statusCode());
    assertThat(again.body()).isEqualTo(first.body());
    assertThat(again.headers().firstValue("Idempotent-Replay")).contains("true");
  }

  /** Clients of the other nodes wait a little, and that is all they see of it. */
  @Test
  void aLeaderThatIsKilledIsNotSeenByClientsOfTheOthers() throws Exception {

    Poll.until("all are ready", () -> nodes.stream().allMatch(InProcessNode::isReady));
    InProcessNode leader = InProcessNode.awaitLeader(nodes);
    HttpResponse<String> first = send(1, "PUT", "/key/k", "1", "kill");
    Writers writers = new Writers(leader);
    try {
      writers.work(100);
      leader.crash();
      writers.work(100);
      writers.stop();
      assertThat(writers.refused).as("answers other than 200").isEmpty();

      everyWriterReadsItsLastWrite(writers);
      replays(first, send(number(writers.others.get(0)), "PUT", "/key/k", "1", "kill"));
    } finally {
      writers.stop();
    }
    leader.start().awaitReady();
  }

  private void everyWriterReadsItsLastWrite(Writers writers) throws Exception {
    for (int writer = 0; writer < WRITERS; writer++) {
      int node = number(writers.others.get(writer % writers.others.size()));
      HttpResponse<String> read =
          send(node, "GET", "/key/writer-" + writer + "?consistency=strong", "", "");
      assertThat(json(read).get("value").asInt()).isEqualTo(writers.last.get(writer).get());
    }
  }

  /** Each writes ascending numbers to a key of its own, one after the other. */
  private final class Writers {
    final List<InProcessNode> others;
    final List<String> refused = Collections.synchronizedList(new ArrayList<>());
    final List<AtomicInteger> last = new ArrayList<>();
    final AtomicInteger written = new AtomicInteger();

    private final AtomicBoolean over = new AtomicBoolean();
    private final List<Thread> threads = new ArrayList<>();

    Writers(InProcessNode leader) {
      others = nodes.stream().filter(node -> !node.id().equals(leader.id())).toList();
      for (int writer = 0; writer < WRITERS; writer++) {
        last.add(new AtomicInteger());
        int number = writer;
        Thread thread = new Thread(() -> write(number), "writer-" + writer);
        threads.add(thread);
        thread.start();
      }
    }

    private void write(int writer) {
      int node = number(others.get(writer % others.size()));
      for (int value = 1; !over.get(); value++) {

        try {
          HttpResponse<String> put = send(node, "PUT", "/key/writer-" + writer, "" + value, "");
          if (put.statusCode() == 200) last.get(writer).set(value);
          else refused.add(put.statusCode() + " " + put.body());
        } catch (IOException | InterruptedException failed) {
          refused.add(failed.toString());
        }

        written.incrementAndGet();
      }
    }

    void work(int more) {
      int from = written.get();
      Poll.until("work goes on", () -> written.get() >= from + more);
    }

    void stop() throws InterruptedException {
      over.set(true);
      for (Thread thread : threads) thread.join(PATIENCE.toMillis());
    }
  }

  // ---- nodes

  private static int number(InProcessNode node) {
    return Integer.parseInt(node.id().substring(node.id().indexOf('-') + 1));
  }

  private HttpResponse<String> send(int node, String method, String path, String body, String key)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ground.port(node) + path))
            .timeout(PATIENCE)
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    if (!key.isEmpty()) request.header("Idempotency-Key", key);
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private static JsonNode json(HttpResponse<String> response) throws IOException {
    return JSON.readTree(response.body());
  }
}
