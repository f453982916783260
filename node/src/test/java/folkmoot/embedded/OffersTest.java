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
import folkmoot.node.statemachine.CopyDiffers;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
class OffersTest {
  private static final Activity<String, Void> WORK = Activity.of("work", String.class, Void.class);

  record Ask(boolean startsWork) {}

  @TempDir private Path folder;

  /** Its handler replies with the name that it is given. */
  private static EntityType<Ask, String, String> typeAt(String node) {
    return EntityType.of(
        "job",
        Ask.class,
        String.class,
        String.class,
        "",
        (context, state, ask) -> {
          if (ask.startsWork()) context.run(WORK, "", Duration.ofHours(1));
          return Effect.reply(node);
        });
  }

  private static CompletableFuture<String> ask(EmbeddedNode node, boolean startsWork) {
    return node.client().keyspace("jobs").entity(typeAt(""), "a").ask(new Ask(startsWork));
  }

  private static void createKeyspace(EmbeddedNode node) {
    within(node.ready());
    within(node.client().createKeyspace("jobs", Map.of("content", "entities")));
  }

  private static void restart(EmbeddedNode node) {
    ActorSystem<?> before = node.system();
    before.eventStream().tell(new EventStream.Publish<>(new CopyDiffers(1)));
    within(before.getWhenTerminated().toCompletableFuture());
  }

  private static void assertNoHost(EmbeddedNode node) {
    String path = "/v1/keyspaces/jobs/entities/job/a/Ask";
    within(node.client().keyspace("default").put("serves", true));
    assertThat(Nodes.send(node, "POST", path, "{\"startsWork\":false}").body())
        .contains("no_entity_host");
  }

  @Test
  void anOfferOutlastsARestartOfTheNode() {
    var type = typeAt("one");
    MeterRegistry meters = new SimpleMeterRegistry();
    try (EmbeddedNode node = Nodes.builder(folder, "").entities(Accounts.TYPE).start()) {
      node.bindTo(meters);
      createKeyspace(node);
      node.offer(List.of(type), List.of());
      assertThat(within(ask(node, false))).isEqualTo("one");
      assertThatThrownBy(() -> node.offer(List.of(typeAt("two")), List.of()))
          .hasMessage("two entity types have the name job");
      assertThatThrownBy(() -> node.offer(List.of(Accounts.TYPE), List.of()))
          .hasMessageStartingWith("two entity types have the name");
      restart(node);
      assertThat(within(ask(node, false))).isEqualTo("one");
      assertThat(meters.find("folkmoot_entities_commands_total").functionCounters())
          .anyMatch(counter -> counter.count() > 0);
    }
  }

  @Test
  void aWithdrawalOutlastsARestartOfTheNode() throws InterruptedException {
    var type = typeAt("one");
    try (EmbeddedNode node = Nodes.ready(folder, "folkmoot.gateway.leader-wait = 100ms")) {
      createKeyspace(node);
      node.offer(List.of(type), List.of());
      assertThat(within(ask(node, false))).isEqualTo("one");
      assertThat(node.withdraw(PATIENCE)).isTrue();
      assertNoHost(node);
      restart(node);
      assertNoHost(node);
      CompletableFuture<String> waiting = ask(node, false);
      node.offer(List.of(type), List.of());
      assertThat(within(waiting)).isEqualTo("one");
    }
  }

  @Test
  void anotherNodeTakesOverWhatIsWithdrawn() throws InterruptedException {
    List<String> events = new CopyOnWriteArrayList<>();
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    ActivityWorker<String, Void> stubborn =
        WORK.with((attempt, input) -> {
          events.add("first begins");
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException withdrawn) {
            mayEnd.join();
            events.add("first ends");
            throw withdrawn;
          }
          return null;
        });
    ActivityWorker<String, Void> quick =
        WORK.with((attempt, input) -> {
          events.add("second");
          return null;
        });
    int port = FreePorts.row(2);
    try (EmbeddedNode one = founder(port, 0);
        EmbeddedNode two = founder(port, 1)) {
      createKeyspace(one);
      one.offer(List.of(typeAt("one")), List.of(stubborn));
      assertThat(within(ask(one, true))).isEqualTo("one");
      Poll.until("the activity runs", () -> !events.isEmpty());

      assertThat(one.withdraw(Duration.ofMillis(50))).isFalse();
      mayEnd.complete(null);
      assertThat(one.withdraw(PATIENCE)).isTrue();
      assertThat(events).containsExactly("first begins", "first ends");

      two.offer(List.of(typeAt("two")), List.of(quick));
      assertThat(within(ask(one, false))).isEqualTo("two");
      Poll.until("the other node runs the activity", () -> events.size() > 2);
      assertThat(events.subList(2, events.size())).containsOnly("second");

      assertThat(two.withdraw(PATIENCE)).isTrue();
      one.offer(List.of(), List.of());
      assertThat(within(ask(two, false))).isEqualTo("one");
    }
  }

  private EmbeddedNode founder(int firstPort, int number) {
    return Nodes.builder(folder.resolve("n" + number), "")
        .nodeId("n" + number)
        .ports(firstPort + number, firstPort + number + FreePorts.REMOTE_OFFSET)
        .peers("127.0.0.1:" + firstPort, "127.0.0.1:" + (firstPort + 1))
        .start();
  }
}
