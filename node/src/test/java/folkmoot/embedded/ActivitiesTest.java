package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Publishers;
import folkmoot.entity.Activity;
import folkmoot.entity.Answer;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Activities and calls on a real node: their threads and their connections. */
@Tag("slow")
@Tag("long")
class ActivitiesTest {
  record Step(String what, long millis) {}

  private static final Activity<String, String> BLOCK =
      Activity.of("block", String.class, String.class);

  private static final EntityType<Step, String, String> TYPE =
      EntityType.of("job", Step.class, String.class, String.class, "", ActivitiesTest::handle);

  private static final Step DONE = new Step("done", 0);
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static Effect<String, String> handle(
      EntityContext<Step> context, String state, Step step) {
    Duration deadline = Duration.ofMillis(step.millis());
    if (step.equals(DONE)) {
      Answer answer = context.answer();
      return Effect.persist(answer.kind() + " " + answer.reason() + answer.text(), "");
    }
    if (step.what().startsWith("/")) context.call("pay", step.what(), 1, deadline, DONE, DONE);
    else if (step.millis() > 0) context.run(BLOCK, step.what(), deadline, DONE, DONE);
    return Effect.reply(Long.toString(context.random().nextLong()));
  }

  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final Semaphore gate = new Semaphore(0);
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger mostRunning = new AtomicInteger();

  private String block(Activity.Attempt attempt, String name) throws InterruptedException {
    mostRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
    events.add(name + " on " + Thread.currentThread().getName().replaceAll("-\\d+", ""));
    try {
      gate.acquire();
      return name;
    } catch (InterruptedException interrupted) {
      events.add(name + " is interrupted");
      throw interrupted;
    } finally {
      running.decrementAndGet();
    }
  }

  private String nextEvent() throws InterruptedException {
    return events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private static String outcome(KeyspaceClient jobs, String id) {
    return within(jobs.entity(TYPE, id).await(state -> true, PATIENCE));
  }

  /** The first request gets no answer, and the second a text of 12 KiB. */
  private static HttpServer participant() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    AtomicInteger requests = new AtomicInteger();
    server.createContext(
        "/",
        exchange -> {
          if (requests.incrementAndGet() == 1) return;
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write("x".repeat(12 << 10).getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    return server;
  }

  @Test
  void attemptsAreLimitedInNumberAndInTime(@TempDir Path folder) throws Exception {
    HttpServer participant = participant();
    String settings =
        "folkmoot.participants.pay { timeout = 1s, url = \"%s\" }"
            .formatted(Nodes.url(participant.getAddress().getPort()));
    try (EmbeddedNode node =
        Nodes.builder(folder, settings)
            .entities(TYPE)
            .activities(BLOCK.with(this::block).concurrency(2))
            .start()) {
      within(node.ready());
      within(node.client().createKeyspace("jobs", Map.of("content", "entities", "partitions", 3)));
      KeyspaceClient jobs = node.client().keyspace("jobs");
      long day = Duration.ofDays(1).toMillis();

      // Without the setting, the first attempt would take five minutes.
      within(jobs.entity(TYPE, "call").ask(new Step("/charges", day)));
      assertThat(outcome(jobs, "call")).isEqualTo("SUCCEEDED " + "x".repeat(12 << 10));

      for (int id = 0; id < 6; id++) within(jobs.entity(TYPE, "" + id).ask(new Step("six", day)));
      assertThat(List.of(nextEvent(), nextEvent())).containsOnly("six on activity-block");
      gate.release(6);
      for (int id = 0; id < 6; id++)
        assertThat(outcome(jobs, "" + id)).isEqualTo("SUCCEEDED \"six\"");
      assertThat(mostRunning).hasValue(2);
      assertThat(Nodes.metric(node, "folkmoot_activity_calls_total", "succeeded")).isEqualTo(6);

      events.clear();
      // On a slow machine the deadline may pass before the attempt begins.
      for (long millis = 500; events.isEmpty(); millis *= 2) {
        within(jobs.entity(TYPE, "late" + millis).ask(new Step("late", millis)));
        assertThat(outcome(jobs, "late" + millis)).isEqualTo("UNKNOWN the deadline has passed");
      }
      assertThat(List.of(nextEvent(), nextEvent())).endsWith("late is interrupted");

      EntityRef<Step, String, String> keyed = jobs.entity(TYPE, "keyed");
      Step query = new Step("query", 0);
      assertThat(within(keyed.ask(query, "key", Duration.ofHours(2))))
          .isEqualTo(within(keyed.ask(query, "key", Duration.ofHours(2))));
      assertThat(failure(keyed.ask(query, "other", Duration.ofDays(2))))
          .hasMessageContaining("remember");
      assertThat(within(Publishers.list(jobs.entities(TYPE, "c")))).hasSize(1);

      within(jobs.entity(TYPE, "open").ask(new Step("open", day)));
      assertThat(nextEvent()).startsWith("open on");
    } finally {
      participant.stop(0);
    }
    assertThat(nextEvent()).isEqualTo("open is interrupted");
  }
}
