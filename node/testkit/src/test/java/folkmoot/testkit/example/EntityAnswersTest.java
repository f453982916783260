package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.FolkmootException;
import folkmoot.entity.Answer;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import folkmoot.testkit.EntityCluster.HttpAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shop asks a stock and calls participants, and writes down each answer. */
class EntityAnswersTest {
  sealed interface Command {}

  record Reserve(String sku, int count) implements Command {}

  record Post(String participant, String path, int times, long deadlineSeconds)
      implements Command {}

  record Remind(int days) implements Command {}

  record Tag(Set<String> tags, Map<String, Integer> counts, List<String> steps)
      implements Command {}

  sealed interface Result extends Command {}

  record Done(boolean readsBody) implements Result {}

  record NotDone() implements Result {}

  record Reminded(int days) implements Result {}

  record Receipt(String id) {}

  record Log(List<String> lines) {}

  record Take(int count) {}

  sealed interface Taken {}

  record All(String id) implements Taken {}

  record Some(int count) implements Taken {}

  private static final EntityType<Take, Integer, Taken> STOCK =
      EntityType.of(
          "stock",
          Take.class,
          Integer.class,
          Taken.class,
          5,
          (context, left, take) ->
              left == 0
                  ? Effect.reject("sold_out", "Nothing is left")
                  : Effect.persist(
                      Math.max(0, left - take.count()),
                      take.count() <= left ? new All(context.id()) : new Some(left)));

  private static final EntityType<Command, Log, Integer> SHOP =
      EntityType.of(
              "shop",
              Command.class,
              Log.class,
              Integer.class,
              new Log(List.of()),
              EntityAnswersTest::handle)
          .internal(Result.class)
          .alias("Paid", Done.class);

  private static Effect<Log, Integer> handle(
      EntityContext<Command> context, Log log, Command command) {
    if (command instanceof Reserve reserve)
      context.ask(STOCK, reserve.sku(), new Take(reserve.count()), new Done(false), new NotDone());
    if (command instanceof Remind remind)
      context.schedule(
          "in " + remind.days(), Duration.ofDays(remind.days()), new Reminded(remind.days()));
    if (command instanceof Post post) post(context, post);
    if (!(command instanceof Result) && !(command instanceof Tag)) return Effect.reply(0);
    List<String> lines = new ArrayList<>(log.lines());
    lines.add(line(context, command));
    return Effect.persist(new Log(lines), lines.size());
  }

  private static void post(EntityContext<Command> context, Post post) {
    Done done = new Done(!post.path().equals("/unread"));
    for (int time = 0; time < post.times(); time++) {
      if (post.deadlineSeconds() == 0)
        context.call(post.participant(), post.path(), 1, done, new NotDone());
      else
        context.call(
            post.participant(),
            post.path(),
            1,
            Duration.ofSeconds(post.deadlineSeconds()),
            done,
            new NotDone());
    }
  }

  private static String line(EntityContext<Command> context, Command command) {
    if (command instanceof Tag) return "tagged";
    if (command instanceof Reminded reminded)
      return reminded.days() + " at " + context.now().getEpochSecond() / 86_400;
    Answer answer = context.answer();
    String head = answer.kind() + " " + answer.status();
    if (command instanceof Done done)
      return head
          + (done.readsBody()
              ? " " + answer.as(Receipt.class)
              : answer.status() == 200 ? " " + answer.as(Taken.class) : "");
    return head + " " + answer.reason();
  }

  private static HttpAnswer pay(String path, String json) {
    return switch (path) {
      case "/charges" -> new HttpAnswer(201, "{\"id\":\"ch_1\",\"fee\":3}");
      case "/numbers" -> new HttpAnswer(201, "{\"id\":1}");
      case "/unread" -> new HttpAnswer(202, "<html>" + "x".repeat(10_000));
      case "/broken" -> new HttpAnswer(500, "");
      default -> new HttpAnswer(402, "{\"id\":\"declined\"}");
    };
  }

  private static EntityCluster.Builder cluster(int nodes) {
    return EntityCluster.of(nodes)
        .types(SHOP, STOCK)
        .httpParticipant("pay", EntityAnswersTest::pay)
        .httpParticipant("mail", (path, json) -> new HttpAnswer(503, ""));
  }

  private static List<String> lines(
      EntityCluster cluster, EntityRef<Command, Log, Integer> shop, int count) {
    return cluster
        .await(shop.await(log -> log.lines().size() >= count, Duration.ofSeconds(50)))
        .lines();
  }

  @ParameterizedTest
  @CsvSource({"raft, 3, 4", "pbft, 4, 1"})
  void anAskGetsTheReplyOrTheRejection(String strategy, int nodes, int partitions) {
    try (EntityCluster cluster = cluster(nodes).strategy(strategy).partitions(partitions).start()) {
      var shop = cluster.entity(SHOP, "1");
      for (int time = 0; time < 3; time++) cluster.await(shop.ask(new Reserve("tea", 3)));
      cluster.crash(cluster.hostOf(shop));
      assertThat(lines(cluster, shop, 3))
          .containsExactly(
              "SUCCEEDED 200 All[id=tea]", "SUCCEEDED 200 Some[count=2]", "REJECTED 409 sold_out");
      cluster.verify();
    }
  }

  @Test
  void aCallTellsWhatTheParticipantHasAnswered() {
    try (EntityCluster cluster = cluster(1).start()) {
      var shop = cluster.entity(SHOP, "1");
      for (String path : List.of("/charges", "/unread", "/other", "/broken", "/numbers"))
        cluster.await(shop.ask(new Post("pay", path, 1, 0)));
      cluster.skip(Duration.ofMinutes(10));
      assertThat(lines(cluster, shop, 4))
          .containsExactlyInAnyOrder(
              "SUCCEEDED 201 Receipt[id=ch_1]",
              "SUCCEEDED 202",
              "REJECTED 402 status 402: {\"id\":\"declined\"}",
              "UNKNOWN 0 the repetitions are used up; last failure: status 500");
      assertThat(cluster.parked())
          .singleElement()
          .asString()
          .contains("The answer to shop does not fit Receipt: at id");
      cluster.verify();
    }
  }

  @Test
  @org.junit.jupiter.api.Tag("slow")
  @org.junit.jupiter.api.Tag("long")
  void aDeadParticipantHoldsBackNoOtherAndNoDeadline() {
    AtomicBoolean isDown = new AtomicBoolean(true);
    try (EntityCluster cluster =
        cluster(1)
            .httpParticipant("mail", (path, json) -> new HttpAnswer(isDown.get() ? 503 : 202, ""))
            .start()) {
      for (int sender = 0; sender < 200; sender++)
        cluster.await(
            cluster.entity(SHOP, "sender " + sender).ask(new Post("mail", "/unread", 50, 0)));
      cluster.run(Duration.ofSeconds(20));
      var shop = cluster.entity(SHOP, "1");
      cluster.await(shop.ask(new Post("pay", "/charges", 1, 0)));
      cluster.await(shop.ask(new Post("mail", "/unread", 1, 3)));
      cluster.run(Duration.ofMillis(500));
      assertThat(lines(cluster, shop, 0)).containsExactly("SUCCEEDED 201 Receipt[id=ch_1]");
      cluster.run(Duration.ofSeconds(3));
      assertThat(lines(cluster, shop, 0))
          .hasSize(2)
          .last()
          .asString()
          .startsWith("UNKNOWN 0 the deadline has passed");
      isDown.set(false);
      cluster.run(Duration.ofMinutes(2));
      cluster.verify();
      assertThat(lines(cluster, cluster.entity(SHOP, "sender 199"), 50))
          .containsOnly("SUCCEEDED 202");
    }
  }

  @Test
  void aClientCannotSendAnInternalCommand() {
    try (EntityCluster cluster = cluster(1).start()) {
      assertThatThrownBy(() -> cluster.await(cluster.entity(SHOP, "1").ask(new Done(true))))
          .isInstanceOfSatisfying(
              FolkmootException.class, refusal -> assertThat(refusal.status()).isEqualTo(403))
          .hasMessageContaining("internal_command");
      assertThat(SHOP.isInternal("Paid")).isTrue();
    }
  }

  @Test
  void aRepetitionMayHaveItsSetsAndMapsInAnotherOrderButNotItsLists() {
    try (EntityCluster cluster = cluster(3).start()) {
      var shop = cluster.entity(SHOP, "1");
      List<String> forward = List.of("a", "b");
      List<String> backward = List.of("b", "a");
      var first = shop.ask(tag(forward, forward), "key");
      assertThat(cluster.await(shop.ask(tag(backward, forward), "key")))
          .isEqualTo(cluster.await(first))
          .isOne();
      assertThat(cluster.await(shop.ask(tag(backward, forward), "key"))).isOne();
      assertThatThrownBy(() -> cluster.await(shop.ask(tag(forward, backward), "key")))
          .hasMessageContaining("idempotency_key_reused");
      assertThatThrownBy(() -> cluster.await(shop.ask(tag(forward, forward), "")))
          .hasMessageContaining("invalid_idempotency_key");
      cluster.verify();
    }
  }

  private static Tag tag(List<String> names, List<String> steps) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    names.forEach(name -> counts.put(name, 1));
    return new Tag(new LinkedHashSet<>(names), counts, steps);
  }

  @ParameterizedTest
  @CsvSource({"raft, 3, 2", "pbft, 4, 1"})
  void timersFireInTheirOrderWhenTimeIsSkipped(String strategy, int nodes, int partitions) {
    try (EntityCluster cluster = cluster(nodes).strategy(strategy).partitions(partitions).start()) {
      var shop = cluster.entity(SHOP, "1");
      for (int days : List.of(14, 1, 30, 7)) cluster.await(shop.ask(new Remind(days)));
      cluster.skip(Duration.ofDays(14));
      assertThat(lines(cluster, shop, 0)).containsExactly("1 at 1", "7 at 7", "14 at 14");
      cluster.await(shop.ask(new Reserve("tea", 1)));
      assertThat(lines(cluster, shop, 4)).hasSize(4);
      cluster.verify();
    }
  }

  @Test
  void resultsThatNoHostCanTakeHoldBackNoLaterCall() {
    AtomicBoolean isDown = new AtomicBoolean(true);
    try (EntityCluster cluster =
        cluster(1)
            .httpParticipant("mail", (path, json) -> new HttpAnswer(isDown.get() ? 503 : 202, ""))
            .start()) {
      cluster.upgrade("node-1", SHOP.version(2));
      for (int sender = 0; sender < 8; sender++)
        cluster.await(
            cluster.entity(SHOP, "newer " + sender).ask(new Post("mail", "/unread", 50, 0)));
      cluster.upgrade("node-1", SHOP);
      isDown.set(false);

      var shop = cluster.entity(SHOP, "1");
      cluster.await(shop.ask(new Post("mail", "/unread", 1, 0)));
      assertThat(lines(cluster, shop, 1)).containsExactly("SUCCEEDED 202");
    }
  }
}
