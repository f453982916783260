package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.KeyspaceClient;
import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Times out, cancels and pauses attempts that run on real threads. */
@Tag("slow")
@Tag("long")
class ActivityControlTest {
  record Do(String what) {}

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Activity<Void, Integer> HANG =
      Activity.of("hang", Void.class, Integer.class);
  private static final Activity<Void, Integer> WAIT =
      Activity.of("wait", Void.class, Integer.class);

  private static final Do DONE = new Do("done");
  private static final EntityType<Do, String, Void> TYPE =
      EntityType.of("job", Do.class, String.class, Void.class, "", ActivityControlTest::handle);

  private static Effect<String, Void> handle(EntityContext<Do> context, String state, Do task) {
    if (task.equals(DONE)) return Effect.persist(context.answer().kind().name(), null);
    if (task.what().equals("cancel")) context.cancelActivity("work");
    else
      context.run(
          "work", task.what().equals("hang") ? HANG : WAIT, null, Duration.ofDays(1), DONE, DONE);
    return Effect.reply(null);
  }

  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final Semaphore gate = new Semaphore(0);

  private int hangAtFirst(Activity.Attempt attempt) {
    if (attempt.number() > 1) return 0;
    gate.acquireUninterruptibly();
    events.add(Thread.interrupted() ? "interrupted" : "undisturbed");
    return 0;
  }

  private int awaitGate() throws InterruptedException {
    events.add("begun");
    try {
      gate.acquire();
      return 0;
    } finally {
      events.add("ended");
    }
  }

  private String nextEvent() throws InterruptedException {
    return events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private static String send(EmbeddedNode node, String method, String route) {
    return Nodes.send(node, method, "/v1/keyspaces/jobs/" + route, "").body();
  }

  @Test
  void eachActivityHasOneAnswer(@TempDir Path folder) throws Exception {
    try (EmbeddedNode node =
        Nodes.builder(folder, "")
            .entities(TYPE)
            .activities(
                HANG.with((attempt, none) -> hangAtFirst(attempt))
                    .attemptTimeout(Duration.ofMillis(300)),
                WAIT.with((attempt, none) -> awaitGate()))
            .start()) {
      within(node.ready());
      within(node.client().createKeyspace("jobs", Map.of("content", "entities")));
      KeyspaceClient jobs = node.client().keyspace("jobs");

      var hanging = jobs.entity(TYPE, "hanging");
      within(hanging.ask(new Do("hang")));
      assertThat(within(hanging.await(any -> true, PATIENCE))).isEqualTo("SUCCEEDED");
      gate.release();
      assertThat(nextEvent()).isEqualTo("interrupted");

      var cancelled = jobs.entity(TYPE, "cancelled");
      within(cancelled.ask(new Do("wait")));
      assertThat(nextEvent()).isEqualTo("begun");
      within(cancelled.ask(new Do("cancel")));
      assertThat(nextEvent()).isEqualTo("ended");
      assertThat(within(cancelled.await(any -> true, PATIENCE))).isEqualTo("UNKNOWN");

      var paused = jobs.entity(TYPE, "paused");
      within(paused.ask(new Do("wait")));
      assertThat(nextEvent()).isEqualTo("begun");
      assertThat(send(node, "POST", "entity-pause")).contains("success");
      gate.release();
      Poll.until(
          "the answer waits in the inbox",
          () -> send(node, "GET", "calls").contains("\"calls\":[]"));
      assertThat(within(paused.state())).isEmpty();
      assertThat(send(node, "DELETE", "entity-pause")).contains("success");
      assertThat(within(paused.await(any -> true, PATIENCE))).isEqualTo("SUCCEEDED");
      assertThat(events).containsExactly("ended");
    }
  }
}
