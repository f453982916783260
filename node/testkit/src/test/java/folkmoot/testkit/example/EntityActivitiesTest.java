package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.entity.Activity;
import folkmoot.entity.ActivityRejected;
import folkmoot.entity.Answer;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/** Activities, patient calls and deadlines, as a user of the test kit meets them. */
class EntityActivitiesTest {
  sealed interface Receipt {}

  record Charged(long cents, Instant at) implements Receipt {}

  record Lossy(Object value) implements Receipt {}

  static final Activity<Long, Receipt> CHARGE = Activity.of("charge", Long.class, Receipt.class);

  sealed interface Command {}

  record Do(String what, Duration deadline) implements Command {}

  record Done() implements Command {}

  record Ping(boolean fails) implements Command {}

  static final EntityType<Command, String, String> TYPE =
      EntityType.of(
          "order", Command.class, String.class, String.class, "", EntityActivitiesTest::handle);

  static final EntityType<Command, String, String> ABSENT =
      EntityType.of(
          "absent", Command.class, String.class, String.class, "", EntityActivitiesTest::handle);

  private static Effect<String, String> handle(
      EntityContext<Command> context, String state, Command command) {
    if (command instanceof Ping ping)
      return ping.fails() ? Effect.reject("no", "Not today") : Effect.reply("pong");
    if (!(command instanceof Do task)) return Effect.persist(state + told(context.answer()), "");
    Done done = new Done();
    switch (task.what()) {
      case "charge" -> context.run(CHARGE, 5L, task.deadline(), done, done);
      case "notify" -> context.run(CHARGE, 5L, task.deadline());
      case "ask" -> context.ask(TYPE, "other", new Ping(false), task.deadline(), done, done);
      case "askAbsent" -> context.ask(ABSENT, "x", new Ping(false), task.deadline(), done, done);
      case "remind" ->
          context.scheduleAt("at", context.now().plus(task.deadline()), new Do("ask", MINUTE));
      case "delete" -> {
        return Effect.delete("");
      }
      default -> context.call("pay", task.what(), 5, task.deadline(), done, done);
    }
    return Effect.reply(MDC.get("entityType") + "/" + MDC.get("entityId"));
  }

  private static String told(Answer answer) {
    String text;
    try {
      text = answer.text().contains("@type") ? answer.as(Receipt.class).toString() : answer.text();
    } catch (IllegalArgumentException lost) {
      text = lost.getMessage();
    }
    return "[" + answer.kind() + " " + answer.reason() + " " + text + "]";
  }

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Charged RECEIPT = new Charged(5, Instant.EPOCH);

  private final List<Activity.Attempt> attempts = new ArrayList<>();

  private EntityCluster.Builder with(Activity.Code<Long, Receipt> code) {
    return EntityCluster.of(1)
        .types(TYPE)
        .activities(
            CHARGE.with((attempt, cents) -> {
              attempts.add(attempt);
              return code.run(attempt, cents);
            }));
  }

  private static String send(EntityCluster cluster, String what, Duration deadline) {
    return cluster.await(cluster.entity(TYPE, "1").ask(new Do(what, deadline)));
  }

  private static String answers(EntityCluster cluster) {
    cluster.verify();
    return cluster.await(cluster.entity(TYPE, "1").state()).orElse("");
  }

  @Test
  void anActivityIsRetriedWithOneKeyAndItsEntityGetsOneResult() {
    Activity.Code<Long, Receipt> code =
        (attempt, cents) -> {
          if (attempt.number() < 3) throw new IOException("down");
          return new Charged(cents, Instant.EPOCH);
        };
    try (EntityCluster cluster = with(code).start()) {
      send(cluster, "charge", MINUTE);

      assertThat(answers(cluster)).isEqualTo("[SUCCEEDED  " + RECEIPT + "]");
      assertThat(attempts).extracting(Activity.Attempt::number).containsExactly(1, 2, 3, 3);
      assertThat(attempts).extracting(Activity.Attempt::entityId).containsOnly("1");
      assertThat(attempts)
          .extracting(Activity.Attempt::idempotencyKey)
          .containsOnly(attempts.get(0).idempotencyKey());
    }
  }

  @Test
  void aRejectionEndsTheAttemptsAndParksAnActivityWithoutResultCommands() {
    Activity.Code<Long, Receipt> code =
        (attempt, cents) -> {
          throw new ActivityRejected("declined", "The card is blocked");
        };
    try (EntityCluster cluster = with(code).start()) {
      send(cluster, "charge", MINUTE);
      send(cluster, "notify", MINUTE);

      assertThat(answers(cluster)).isEqualTo("[REJECTED declined The card is blocked]");
      assertThat(attempts).hasSize(2);
      assertThat(cluster.parked())
          .containsExactly(
              "@charge of order|1: The activity charge was rejected: declined: The card is blocked");
    }
  }

  @Test
  void aRejectionCountsInsideAFutureAndWithoutAText() {
    Activity.Code<Long, Receipt> code =
        (attempt, cents) ->
            CompletableFuture.<Receipt>failedFuture(new ActivityRejected("declined", null)).join();
    try (EntityCluster cluster = with(code).start()) {
      send(cluster, "charge", MINUTE);

      assertThat(answers(cluster)).isEqualTo("[REJECTED declined ]");
    }
  }

  @Test
  void anExceptionThatCannotDescribeItselfIsRetriedAndLeavesNoLogContext() {
    Activity.Code<Long, Receipt> code =
        (attempt, cents) -> {
          if (attempt.number() > 1 && MDC.get("user") == null) return RECEIPT;
          MDC.put("user", "ann");
          throw new IllegalStateException() {
            private static final long serialVersionUID = 1;

            @Override
            public String getMessage() {
              throw new UnsupportedOperationException();
            }
          };
        };
    try (EntityCluster cluster = with(code).start()) {
      send(cluster, "charge", MINUTE);

      assertThat(answers(cluster)).startsWith("[SUCCEEDED");
    }
  }

  @Test
  void aResultThatDoesNotFitIsNamedAtTheDeadline() {
    try (EntityCluster cluster = with((attempt, cents) -> new Lossy(5L)).start()) {
      send(cluster, "charge", Duration.ofSeconds(3));

      assertThat(answers(cluster))
          .startsWith(
              "[UNKNOWN the deadline has passed; last failure: The result of the activity charge")
          .contains("value");
    }
  }

  @Test
  void anActivityWithoutAWorkerFailsItsCommand() {
    try (EntityCluster cluster = EntityCluster.of(1).types(TYPE).start()) {
      assertThatThrownBy(() -> send(cluster, "charge", MINUTE))
          .hasMessageContaining("The host of order has no worker for the activity charge");
    }
  }

  @Test
  void aCallWithADeadlineOutlastsTenRetries() {
    AtomicInteger requests = new AtomicInteger();
    try (EntityCluster cluster =
        EntityCluster.of(1)
            .types(TYPE)
            .httpParticipant(
                "pay",
                (path, json) ->
                    new EntityCluster.HttpAnswer(requests.incrementAndGet() < 14 ? 500 : 200, "ok"))
            .start()) {
      send(cluster, "/charges", Duration.ofDays(1));

      assertThat(answers(cluster)).isEqualTo("[SUCCEEDED  ok]");
    }
  }

  @Test
  void anAnswerIsKeptUpToTheSizeOfAMessage() {
    try (EntityCluster cluster =
        EntityCluster.of(1)
            .types(TYPE)
            .httpParticipant(
                "pay",
                (path, json) ->
                    new EntityCluster.HttpAnswer(
                        200, "x".repeat(Integer.parseInt(path.substring(1)))))
            .start()) {
      send(cluster, "/32768", MINUTE);
      send(cluster, "/32769", MINUTE);

      assertThat(answers(cluster))
          .contains("x".repeat(32_768), "it has 32769 bytes, and the limit is 32768");
    }
  }

  @Test
  void aPathThatFailsHoldsBackNoFirstAttempt() {
    try (EntityCluster cluster =
        EntityCluster.of(1)
            .types(TYPE)
            .httpParticipant(
                "pay",
                (path, json) -> new EntityCluster.HttpAnswer(path.equals("/bad") ? 500 : 200, "ok"))
            .start()) {
      for (int id = 2; id < 202; id++) {
        var _ = cluster.entity(TYPE, "" + id).ask(new Do("/bad", Duration.ofDays(1)));
      }
      cluster.run(Duration.ofSeconds(3));
      send(cluster, "/good", Duration.ofDays(1));

      assertThat(
              cluster.await(cluster.entity(TYPE, "1").await(any -> true, Duration.ofMillis(500))))
          .isEqualTo("[SUCCEEDED  ok]");
    }
  }

  @Test
  void anAskHasOnlyTheFirstOfItsReplyAndItsDeadline() {
    var type = TYPE.expect("entity_deleted");
    try (EntityCluster cluster = EntityCluster.of(1).types(type).start()) {
      send(cluster, "ask", Duration.ofSeconds(2));
      cluster.run(Duration.ofSeconds(3));
      assertThat(answers(cluster)).isEqualTo("[SUCCEEDED  \"pong\"]");

      send(cluster, "askAbsent", Duration.ofSeconds(2));
      send(cluster, "delete", MINUTE);
      cluster.run(Duration.ofSeconds(3));
      cluster.upgrade("node-1", type, ABSENT);

      assertThat(answers(cluster)).isEqualTo("[UNKNOWN the deadline has passed ]");
    }
  }

  @Test
  void aTimerCanBeSetToATime() {
    try (EntityCluster cluster = EntityCluster.of(1).types(TYPE).start()) {
      send(cluster, "remind", Duration.ofDays(2));
      cluster.skip(Duration.ofDays(1));
      assertThat(answers(cluster)).isEmpty();
      cluster.skip(Duration.ofDays(1));
      assertThat(answers(cluster)).contains("pong");
    }
  }

  @Test
  void aHandlerAndAnActivityHaveTheirEntityInTheLogContext() {
    List<String> ids = new ArrayList<>();
    Activity.Code<Long, Receipt> code =
        (attempt, cents) -> {
          ids.add(MDC.get("entityType") + "/" + MDC.get("entityId"));
          return RECEIPT;
        };
    try (EntityCluster cluster = with(code).start()) {
      assertThat(send(cluster, "notify", MINUTE)).isEqualTo("order/1");
      cluster.verify();
      assertThat(ids).containsOnly("order/1");
      assertThat(MDC.get("entityId")).isNull();
    }
  }

  @Test
  void anActivityOutlivesItsHostOnPbft() {
    try (EntityCluster cluster =
        EntityCluster.of(4)
            .strategy("pbft")
            .types(TYPE)
            .activities(CHARGE.with((attempt, cents) -> RECEIPT))
            .start()) {
      String host = cluster.hostOf(cluster.entity(TYPE, "1"));
      send(cluster, "charge", MINUTE);
      cluster.crash(host);

      assertThat(cluster.await(cluster.entity(TYPE, "1").await(any -> true, MINUTE)))
          .isEqualTo("[SUCCEEDED  " + RECEIPT + "]");
    }
  }
}
