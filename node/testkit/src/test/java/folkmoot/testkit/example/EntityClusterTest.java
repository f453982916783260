package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.client.FolkmootException;
import folkmoot.embedded.Accounts;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import folkmoot.testkit.PromiseBroken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntityClusterTest {
  record Act(String what) {}

  record Old(String log) {}

  record New(String log, int migrations) {}

  private static final EntityType<Act, Old, String> FIRST =
      EntityType.of(
          "log", Act.class, Old.class, String.class, new Old(""), EntityClusterTest::handle);
  private static final EntityType<Act, New, String> SECOND =
      EntityType.of(
              "log",
              Act.class,
              New.class,
              String.class,
              new New("", 0),
              (context, state, act) ->
                  Effect.persist(new New(state.log() + act.what(), state.migrations()), "2"))
          .version(2)
          .migrateTo(2, (stored, state) -> ((ObjectNode) state).put("migrations", stored));

  private static Effect<Old, String> handle(EntityContext<Act> context, Old state, Act act) {
    switch (act.what()) {
      case "set" -> context.schedule("t", Duration.ofSeconds(20), new Act("fired"));
      case "cancel" -> context.cancel("t");
      case "call" -> context.call("bank", "/pay", state, new Act("paid"), new Act("refused"));
      case "flood" ->
          IntStream.range(0, 20)
              .forEach(each -> context.send(SECOND, "sink", new Act(Integer.toString(each % 10))));
      case "newer" -> context.send(SECOND, "sink", new Act("x"));
      case "same" -> context.send(FIRST, "near", new Act("x"));
      case "delete" -> {
        return Effect.delete("1");
      }
      default -> {}
    }
    return Effect.persist(new Old(state.log() + act.what() + " "), "1");
  }

  private static void assertFails(EntityCluster cluster, CompletableFuture<?> call, String code) {
    assertThatThrownBy(() -> cluster.await(call))
        .isInstanceOfSatisfying(
            FolkmootException.class, failure -> assertThat(failure.code()).isEqualTo(code));
  }

  @Test
  void theAccountOfTheReadmeNeitherMakesNorLosesMoney() {
    try (EntityCluster cluster = EntityCluster.of(1).types(Accounts.TYPE).start()) {
      var ann = cluster.entity(Accounts.TYPE, "ann");
      cluster.await(ann.ask(new Accounts.Deposit(5)));
      for (long amount : new long[] {-50, -1, 0, Long.MIN_VALUE}) {
        assertFails(cluster, ann.ask(new Accounts.Transfer("bob", amount)), "command_rejected");
        assertFails(cluster, ann.ask(new Accounts.Deposit(amount)), "command_rejected");
      }
      cluster.await(ann.ask(new Accounts.Transfer("ann", 5)));
      cluster.run(Duration.ofSeconds(1));
      assertThat(cluster.await(ann.state())).contains(new Accounts.Account(5));

      cluster.await(cluster.entity(Accounts.TYPE, "bob").ask(new Accounts.Deposit(Long.MAX_VALUE)));
      cluster.await(ann.ask(new Accounts.Transfer("bob", 5)));
      cluster.run(Duration.ofSeconds(30));
      assertThat(cluster.parked()).as("the money that Bob cannot take").hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"raft, 3, 2", "pbft, 4, 1"})
  void aTransferSurvivesItsHost(String strategy, int nodes, int partitions) {
    try (EntityCluster cluster =
        EntityCluster.of(nodes)
            .strategy(strategy)
            .seed(42)
            .partitions(partitions)
            .types(Accounts.TYPE)
            .start()) {
      var ann = cluster.entity(Accounts.TYPE, "ann");
      cluster.await(ann.ask(new Accounts.Deposit(5)));
      var sent = ann.ask(new Accounts.Transfer("bob", 3));
      cluster.run(Duration.ofMillis(2));
      cluster.crash(cluster.hostOf(ann));
      assertThat(cluster.await(sent)).isEqualTo(2);
      assertFails(cluster, ann.ask(new Accounts.Transfer("bob", 3)), "command_rejected");
      cluster.verify();
      assertThat(cluster.await(cluster.entity(Accounts.TYPE, "bob").state()))
          .contains(new Accounts.Account(3));
    }
  }

  @Test
  void aCommandThatWaitsAtAPausedHostDoesNotRunAfterItsReceiptHasExpired() {
    try (EntityCluster cluster = EntityCluster.of(3).types(Accounts.TYPE).start()) {
      var ann = cluster.entity(Accounts.TYPE, "ann");
      cluster.await(ann.ask(new Accounts.Deposit(1)));
      cluster.pause(cluster.hostOf(ann), Duration.ofSeconds(80));
      IntStream.range(0, 9)
          .mapToObj(each -> ann.ask(new Accounts.Deposit(1)))
          .toList()
          .forEach(cluster::await);
      cluster.run(Duration.ofSeconds(80));
      cluster.verify();
      assertThat(cluster.await(ann.state())).contains(new Accounts.Account(10));
    }
  }

  @Test
  void aTimerFiresOnceUnlessItIsReplacedCancelledOrDeleted() {
    try (EntityCluster cluster = EntityCluster.of(1).types(FIRST).start()) {
      List<String> seconds = List.of("set", "cancel", "delete");
      seconds.forEach(id -> cluster.await(cluster.entity(FIRST, id).ask(new Act("set"))));
      cluster.run(Duration.ofSeconds(10));
      seconds.forEach(id -> cluster.await(cluster.entity(FIRST, id).ask(new Act(id))));
      cluster.run(Duration.ofMillis(19_500));
      assertThat(cluster.await(cluster.entity(FIRST, "set").state())).contains(new Old("set set "));
      cluster.run(Duration.ofMillis(700));
      assertThat(
              seconds.stream()
                  .map(id ->
                      cluster
                          .await(cluster.entity(FIRST, id).state())
                          .map(Old::log)
                          .orElse("none")))
          .containsExactly("set set fired ", "set cancel ", "none");
      cluster.verify();
    }
  }

  @Test
  void aCallIsRepeatedAndHasOneResult() {
    AtomicInteger attempts = new AtomicInteger();
    try (EntityCluster cluster =
        EntityCluster.of(1)
            .types(FIRST)
            .participant(
                "bank",
                (path, body) -> {
                  if (attempts.incrementAndGet() != 3) throw new IllegalStateException("503");
                  return path.equals("/pay") && body.equals("{\"log\":\"\"}");
                })
            .start()) {
      var entity = cluster.entity(FIRST, "a");
      for (int call = 0; call < 2; call++) {
        cluster.await(entity.ask(new Act("call")));
        cluster.verify();
      }
      assertThat(cluster.await(entity.state())).contains(new Old("call paid call refused "));
      assertThat(attempts).hasValue(3 + 11);
    }
  }

  @Test
  void theNewestCodeRunsAndOlderCodeLeavesItsStatesAlone() {
    try (EntityCluster cluster = EntityCluster.of(3).types(FIRST).start()) {
      var old = cluster.entity(FIRST, "a");
      assertThat(cluster.await(old.ask(new Act("a")))).isEqualTo("1");
      String leader = cluster.hostOf(old);
      String follower =
          cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
      cluster.upgrade(follower, SECOND);
      cluster.run(Duration.ofSeconds(2));
      assertThat(cluster.await(old.ask(new Act("b")))).isEqualTo("2");

      cluster.upgrade(follower);
      assertFails(cluster, old.ask(new Act("c")), "no_entity_host");
      assertThat(cluster.await(cluster.entity(FIRST, "other").ask(new Act("c")))).isEqualTo("1");
      assertThat(cluster.await(cluster.entity(SECOND, "a").state())).contains(new New("a b", 1));
      assertFails(
          cluster,
          cluster.entity(Accounts.TYPE, "a").ask(new Accounts.Deposit(1)),
          "entity_type_not_found");
      cluster.verify();
    }
  }

  @Test
  void aFullInboxRefusesClientsUntilItsMessagesCanRun() {
    try (EntityCluster cluster = EntityCluster.of(1).maxBacklog(30).types(FIRST).start()) {
      var source = cluster.entity(FIRST, "source");
      for (int flood = 0; flood < 2; flood++) cluster.await(source.ask(new Act("flood")));
      cluster.run(Duration.ofSeconds(1));
      assertFails(cluster, source.ask(new Act("flood")), "entity_busy");
      cluster.upgrade("node-1", SECOND);
      cluster.verify();
      assertThat(cluster.await(source.ask(new Act("x")))).isEqualTo("2");
      assertThat(cluster.await(cluster.entity(SECOND, "sink").state()))
          .contains(new New("0123456789".repeat(4), 0));
    }
  }

  @Test
  void oneOldMessageDoesNotFillAnInbox() {
    try (EntityCluster cluster = EntityCluster.of(1).maxBacklog(5).types(FIRST).start()) {
      var source = cluster.entity(FIRST, "source");
      cluster.await(source.ask(new Act("newer")));
      for (int message = 0; message < 10; message++) cluster.await(source.ask(new Act("same")));
      cluster.run(Duration.ofSeconds(1));
      assertThat(cluster.await(cluster.entity(FIRST, "near").state()))
          .contains(new Old("x ".repeat(10)));
    }
  }

  /** Each host ends for another reason within 4 s, at the latest while it runs the message. */
  @Test
  void aWaveOfCrashesParksNoHarmlessMessage() {
    List<EntityCluster> unstable = new ArrayList<>();
    List<EntityType<Act, Old, String>> self = new ArrayList<>();
    self.add(
        EntityType.of(
            "harmless",
            Act.class,
            Old.class,
            String.class,
            new Old(""),
            (context, state, act) -> {
              if (act.what().equals("send")) context.send(self.get(0), "target", new Act("taken"));
              else if (!unstable.isEmpty()) unstable.removeFirst().crash("node-1");
              return Effect.persist(new Old(state.log() + act.what()), state.log());
            }));
    try (EntityCluster cluster = EntityCluster.of(1).types(self.get(0)).start()) {
      var sent = cluster.entity(self.get(0), "source").ask(new Act("send"));
      for (int life = 0; life < 8; life++) {
        unstable.add(cluster);
        cluster.run(Duration.ofSeconds(4));
        if (!unstable.isEmpty()) unstable.removeFirst().crash("node-1");
        cluster.restart("node-1");
      }
      cluster.run(Duration.ofSeconds(15));
      cluster.await(sent);

      assertThat(cluster.parked()).isEmpty();
      assertThat(cluster.await(cluster.entity(self.get(0), "target").ask(new Act("read"))))
          .isEqualTo("taken");
    }
  }

  @Test
  void aMessageThatEndsThreeHostsIsParkedAndItsNeighboursAreNot() {
    List<EntityCluster> running = new ArrayList<>();
    AtomicInteger deaths = new AtomicInteger();
    List<EntityType<Act, Old, String>> self = new ArrayList<>();
    self.add(
        EntityType.of(
            "poison",
            Act.class,
            Old.class,
            String.class,
            new Old(""),
            (context, state, act) -> {
              if (act.what().equals("send"))
                List.of("a", "die", "b")
                    .forEach(what -> context.send(self.get(0), what, new Act(what)));
              if (act.what().equals("die") && running.size() == 1) {
                running.remove(0).crash("node-1");
                deaths.incrementAndGet();
              }
              return Effect.persist(new Old(state.log() + act.what()), "");
            }));
    try (EntityCluster cluster = EntityCluster.of(1).types(self.get(0)).start()) {
      var sent = cluster.entity(self.get(0), "source").ask(new Act("send"));
      for (int life = 0; life < 6; life++) {
        if (running.isEmpty()) running.add(cluster);
        cluster.restart("node-1");
        cluster.run(Duration.ofSeconds(15));
      }
      cluster.await(sent);
      cluster.verify();
      assertThat(deaths).hasValue(4);
      assertThat(cluster.parked())
          .containsExactly(
              "Act of poison|die: 3 more hosts have ended while they ran this command");
    }
  }

  @Test
  void aHandlerThatIsNotDeterministicIsFound() {
    AtomicInteger runs = new AtomicInteger();
    var type =
        EntityType.of(
            "count",
            Act.class,
            Integer.class,
            Integer.class,
            0,
            (context, state, act) -> Effect.persist(runs.incrementAndGet(), 0));
    try (EntityCluster cluster = EntityCluster.of(1).types(type).start()) {
      assertThatThrownBy(() -> cluster.await(cluster.entity(type, "a").ask(new Act("x"))))
          .isInstanceOf(PromiseBroken.class)
          .hasMessageContaining("two results");
    }
    assertThatThrownBy(() -> EntityCluster.of(3).strategy("pbft").start())
        .hasMessageContaining("there are 3 nodes");
  }
}
