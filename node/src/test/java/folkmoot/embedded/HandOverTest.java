package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.entity.Activity;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stops the host of a running activity in each orderly way, while a second node could run it. */
@Tag("slow")
@Tag("long")
class HandOverTest {
  private static final Activity<String, String> WORK =
      Activity.of("work", String.class, String.class);

  record Step(boolean isAnswer) {}

  /** Its state names the node whose attempt has answered. */
  private static final EntityType<Step, String, String> JOB =
      EntityType.of(
          "job",
          Step.class,
          String.class,
          String.class,
          "",
          (context, state, step) -> {
            if (step.isAnswer()) return Effect.persist(context.answer().as(String.class), "");
            context.run(WORK, "", Duration.ofHours(1), new Step(true), new Step(true));
            return Effect.reply("");
          });

  private final List<String> keys = new CopyOnWriteArrayList<>();
  private final Semaphore mayEnd = new Semaphore(0);
  private final int port = FreePorts.row(2);
  private final ActivityWorker<String, String> slow =
      WORK.with((attempt, input) -> {
        keys.add(attempt.idempotencyKey());
        mayEnd.acquire();
        return "first";
      });
  private final ActivityWorker<String, String> quick =
      WORK.with((attempt, input) -> {
        keys.add(attempt.idempotencyKey());
        return "second";
      });

  @TempDir private Path folder;

  private EmbeddedNode.Builder founder(int number) {
    return Nodes.builder(folder.resolve("n" + number), "")
        .nodeId("n" + number)
        .ports(port + number, port + number + FreePorts.REMOTE_OFFSET)
        .peers("127.0.0.1:" + port, "127.0.0.1:" + (port + 1));
  }

  /** The higher version makes the first node the host. */
  private static EntityType<Step, String, String> preferred() {
    return JOB.version(2).compatibleWith(1);
  }

  private void begin(EmbeddedNode first, EmbeddedNode second, String id) {
    keys.clear();
    within(first.client().ensureKeyspace("jobs", Map.of("content", "entities")));
    for (EmbeddedNode node : List.of(first, second))
      Poll.until(
          "both offers are known",
          () ->
              within(node.client().call("GET", "/v1/keyspaces/jobs/entity-types", ""))
                      .at("/types/0/nodes")
                      .size()
                  == 2);
    within(first.client().keyspace("jobs").entity(JOB, id).ask(new Step(false)));
    Poll.until("the attempt runs", mayEnd::hasQueuedThreads);
  }

  private static String answer(EmbeddedNode node, String id) {
    return within(node.client().keyspace("jobs").entity(JOB, id).await(any -> true, PATIENCE));
  }

  private void assertDrains(Callable<Boolean> stop) throws Exception {
    FutureTask<Boolean> stopping = new FutureTask<>(stop);
    new Thread(stopping).start();
    Poll.until(
        "the stop waits or has ended",
        () ->
            stopping.isDone()
                || Thread.getAllStackTraces().values().stream()
                    .flatMap(Stream::of)
                    .anyMatch(frame -> frame.getMethodName().equals("drainActivities")));
    assertThat(stopping).isNotDone();
    mayEnd.release();
    assertThat(stopping.get(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void aDrainedAttemptCommitsAndAnyOtherIsRepeatedWithItsKey() throws Exception {
    var patient = slow.drain(PATIENCE);
    try (EmbeddedNode second = founder(1).entities(JOB).activities(quick).start()) {
      try (EmbeddedNode first = founder(0).start()) {
        first.offer(List.of(preferred()), List.of(patient));
        begin(first, second, "handed-over");
        assertDrains(() -> first.handOver(Duration.ZERO));
        assertThat(answer(second, "handed-over")).isEqualTo("first");
        assertThat(keys).hasSize(1);

        first.offer(List.of(), List.of());
        begin(first, second, "withdrawn");
        assertDrains(() -> first.withdraw(PATIENCE));
        assertThat(answer(second, "withdrawn")).isEqualTo("first");
        assertThat(keys).hasSize(1);
      }
      EmbeddedNode closing = founder(0).entities(preferred()).activities(patient).start();
      try {
        begin(closing, second, "closed");
        assertDrains(() -> {
          closing.close();
          return true;
        });
      } finally {
        closing.close();
      }
      for (Duration tooShort : List.of(Duration.ZERO, Duration.ofMillis(50)))
        try (EmbeddedNode first = founder(0).start()) {
          assertThat(answer(second, "closed")).isEqualTo("first");
          first.offer(List.of(preferred()), List.of(slow.drain(tooShort)));
          begin(first, second, "cut-" + tooShort);
          assertThat(first.handOver(PATIENCE)).isTrue();
          assertThat(answer(second, "cut-" + tooShort)).isEqualTo("second");
          assertThat(keys).hasSizeGreaterThan(1).containsOnly(keys.get(0));
        }
    }
  }

  @Test
  void aContradictionStopsTheStart() {
    assertThatThrownBy(() -> founder(0).entities(JOB.compatibleWith(2)))
        .hasMessage("the entity type job cannot be compatible with version 2, since its own is 1");
  }
}
