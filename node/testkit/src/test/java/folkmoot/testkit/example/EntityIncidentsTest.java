package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.FolkmootException;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityRejected;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes a subscription service through restores, pauses, cancellations and erasures. */
@Tag("slow")
@Tag("long")
class EntityIncidentsTest {
  record Do(String what, String text) {}

  record Noted(String text) {}

  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration POLLS = Duration.ofSeconds(12);
  private static final Do ANSWERED = new Do("answered", "");
  private static final Activity<String, Void> CHARGE =
      Activity.of("charge", String.class, Void.class);
  private static final EntityType<Do, String, Void> TYPE =
      EntityType.of("customer", Do.class, String.class, Void.class, "", EntityIncidentsTest::handle)
          .events(Duration.ofHours(1))
          .expect("other");

  private static final EntityType<Do, String, Void> ADVISER =
      EntityType.of(
          "adviser",
          Do.class,
          String.class,
          Void.class,
          "",
          (context, state, task) -> Effect.reply(null));

  private static Effect<String, Void> handle(EntityContext<Do> context, String state, Do task) {
    String text = task.text();
    switch (task.what()) {
      case "bill" -> {
        int next = Integer.parseInt(text) + 1;
        context.run(CHARGE, "day " + text, DAY);
        context.emit(new Noted(text));
        context.scheduleAt(
            "bill", Instant.EPOCH.plus(DAY.multipliedBy(next)), new Do("bill", "" + next));
      }
      case "charge" -> context.run("payment", CHARGE, text, DAY, ANSWERED, ANSWERED);
      case "cancel" -> {
        context.cancel("bill");
        context.cancelActivity("payment");
      }
      case "replace" -> {
        context.cancelActivity("payment");
        context.run("payment", CHARGE, text, DAY, ANSWERED, ANSWERED);
      }
      case "mail" -> context.run(CHARGE, text, DAY);
      case "note" -> context.emit(new Noted(text));
      case "send" -> context.send(TYPE, "ann", new Do("reject", text));
      case "ask" -> context.ask(TYPE, "ann", new Do(text, "closed"), ANSWERED, ANSWERED);
      case "consult" -> context.ask(ADVISER, "any", task, ANSWERED, ANSWERED);
      case "timer" -> context.schedule("timer", Duration.ZERO, new Do("reject", text));
      case "reject" -> {
        return Effect.reject(text, "No");
      }
      case "answered" -> {
        return Effect.persist(
            state + "[" + context.answer().kind() + " " + context.answer().reason() + "]", null);
      }
      case "erase" -> {
        context.erase();
        if (text.equals("emits")) context.emit(new Noted(text));
        if (!text.equals("persists")) return Effect.delete(null);
      }
      default -> throw new IllegalArgumentException(task.what());
    }
    return Effect.persist(state, null);
  }

  /** The inputs that the provider has got, by their keys. */
  private final Map<String, String> charges = new LinkedHashMap<>();

  private int failures;
  private EntityCluster cluster;

  private Void charge(Activity.Attempt attempt, String input) throws IOException {
    if (input.equals("down")) throw new IOException("failure " + ++failures);
    if (input.equals("refused")) throw new ActivityRejected("refused", "No");
    charges.put(attempt.idempotencyKey(), input);
    return null;
  }

  private void start(String strategy) {
    cluster =
        EntityCluster.of(strategy.equals("pbft") ? 4 : 3)
            .strategy(strategy)
            .partitions(strategy.equals("pbft") ? 1 : 2)
            .types(TYPE, ADVISER)
            .activities(CHARGE.with(this::charge).backoff(Duration.ofHours(1), DAY))
            .start();
  }

  @AfterEach
  void nothingIsLostOrRepeated() {
    try (EntityCluster used = cluster) {
      used.verify();
    }
  }

  private void ask(String id, String what, String text) {
    cluster.await(cluster.entity(TYPE, id).ask(new Do(what, text)));
  }

  private String state(String id) {
    return cluster.await(cluster.entity(TYPE, id).state()).orElse("none");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void aReplayBillsUnderTheOldKeysAndEmitsTheOldIds(String strategy) {
    start(strategy);
    List<String> ids = new ArrayList<>();
    cluster.consume(TYPE, "report", events -> events.forEach(event -> ids.add(event.id())));
    ask("ann", "bill", "0");
    cluster.verify();
    cluster.backup();
    charges.clear();
    ids.clear();
    cluster.skip(DAY.multipliedBy(4));
    cluster.verify();
    Map<String, String> lost = Map.copyOf(charges);
    List<String> lostIds = List.copyOf(ids);
    charges.clear();
    ids.clear();

    cluster.restore();
    cluster.verify();

    assertThat(charges).hasSize(4).isEqualTo(lost);
    assertThat(ids).hasSize(4).isEqualTo(lostIds);
  }

  @Test
  void aPauseLeavesTimeToRepeatALostCancellationThroughManyFailovers() {
    start("raft");
    ask("ann", "bill", "0");
    cluster.backup();
    ask("ann", "cancel", "");
    cluster.skip(DAY.multipliedBy(8));
    cluster.restorePaused();
    ask("bob", "mail", "welcome");
    // Each new host finds this timer, and must not count it as one that ends hosts.
    ask("bob", "timer", "other");
    for (int round = 0; round < 5; round++) {
      String host = cluster.hostOf(cluster.entity(TYPE, "ann"));
      cluster.crash(host);
      cluster.restart(host);
      cluster.run(POLLS);
    }
    assertThat(charges.values()).containsExactly("day 0");

    ask("ann", "cancel", "");
    cluster.verify();

    assertThat(charges.values()).containsExactly("day 0", "welcome");
    assertThat(cluster.parked()).noneMatch(line -> line.startsWith("Do"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void aCancelledActivityIsAnsweredWithoutItsBackoffAndFreesItsName(String strategy) {
    start(strategy);
    ask("ann", "charge", "down");
    cluster.run(POLLS);
    assertThatThrownBy(() -> ask("ann", "charge", "second")).hasMessageContaining("is in use");

    ask("ann", "replace", "second");
    cluster.run(Duration.ofSeconds(4));

    assertThat(failures).isEqualTo(1);
    assertThat(state("ann"))
        .containsOnlyOnce("UNKNOWN the entity has cancelled it")
        .containsOnlyOnce("SUCCEEDED");
    ask("ann", "charge", "third");
  }

  @Test
  void aRejectedMessageOrTimerIsParkedUnlessItsReasonIsExpected() {
    start("raft");
    ask("bob", "send", "closed");
    ask("bob", "send", "other");
    ask("bob", "ask", "reject");
    ask("bob", "timer", "closed");
    cluster.verify();

    assertThat(cluster.parked())
        .containsExactlyInAnyOrder(
            "Do of customer|ann: The message was rejected: closed: No",
            "Do of customer|bob: The message was rejected: closed: No");
    assertThat(cluster.rejected()).singleElement().asString().contains("other");
    assertThat(state("bob")).isEqualTo("[REJECTED closed]");
  }

  @Test
  void anOldEventStaysUntilItsConsumerHasReadIt() throws Exception {
    start("raft");
    cluster.consume(TYPE, "report", events -> {}).close();
    IntStream.range(0, 600)
        .mapToObj(number -> cluster.entity(TYPE, "ann").ask(new Do("note", "old")))
        .toList()
        .forEach(cluster::await);
    cluster.skip(Duration.ofHours(2));
    ask("ann", "note", "young");
    cluster.run(POLLS);
    assertThat(cluster.events(TYPE)).hasSize(601);

    List<EntityEvent> read = new ArrayList<>();
    cluster.consume(TYPE, "report", read::addAll);
    cluster.verify();
    cluster.run(POLLS);

    assertThat(read).hasSize(601);
    assertThat(cluster.events(TYPE)).extracting(EntityEvent::number).containsExactly(601L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void anErasureLeavesOnlyItsOwnEventAndThenNothing(String strategy) {
    start(strategy);
    String longest = "x".repeat(128);
    ask(longest, "note", "other");
    ask("ann", "note", "address");
    ask("ann", "mail", "refused");
    ask("ann", "mail", "down");
    ask("bob", "ask", "throw");
    cluster.run(POLLS);
    assertThat(cluster.parked()).hasSize(2);
    assertThatThrownBy(() -> ask("ann", "erase", "persists")).hasMessageContaining("Effect.delete");
    assertThatThrownBy(() -> ask("ann", "erase", "emits")).hasMessageContaining("may send");

    ask("ann", "erase", "");
    ask("bob", "send", "closed");
    cluster.verify();

    assertThat(cluster.parked()).isEmpty();
    assertThat(state("bob")).isEqualTo("[REJECTED entity_erased]");
    assertThat(cluster.events(TYPE))
        .extracting(event -> event.entityId() + " " + event.kind())
        .containsExactly("ann ERASED", longest + " EMITTED");
    cluster.skip(Duration.ofMinutes(9));
    assertThatThrownBy(() -> ask("ann", "note", "late"))
        .isInstanceOfSatisfying(
            FolkmootException.class,
            refusal -> assertThat(refusal.code()).isEqualTo("entity_erased"));
    cluster.skip(Duration.ofHours(2));
    cluster.run(POLLS);
    ask("ann", "note", "new");
    assertThat(cluster.events(TYPE)).extracting(EntityEvent::number).containsExactly(1L);
    assertThat(failures).isEqualTo(1);
  }

  @Test
  void anAnswerThatAPauseHasHeldBackDoesNotUndoAnErasure() {
    start("raft");
    cluster.pauseEntities();
    ask("ann", "consult", "");
    ask("ann", "erase", "");
    cluster.run(POLLS);
    cluster.skip(Duration.ofMinutes(12));
    cluster.run(POLLS);
    cluster.verify();
    assertThat(state("ann")).isEqualTo("none");
  }
}
