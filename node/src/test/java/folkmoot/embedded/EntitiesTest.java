package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.Consistency;
import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Entities on a real node: its routes, its threads and its disk. */
@Tag("slow")
@Tag("long")
class EntitiesTest {
  record Act(String what) {}

  record Typed(Class<?> type) {}

  private static final AtomicBoolean IS_BROKEN = new AtomicBoolean(true);
  private static final AtomicBoolean SPINS = new AtomicBoolean();
  private static final int THREADS = Math.max(4, Runtime.getRuntime().availableProcessors());
  private static final Semaphore DROP = new Semaphore(0);
  private static final EntityType<Act, String, String> DROPPED = tricks("dropped");
  private static final Semaphore GATE = new Semaphore(0);
  private static final EntityType<Act, String, String> TRICKS = tricks("tricks");
  private static final EntityType<Act, String, String> LOOPS = tricks("loops");

  private static EmbeddedNode node;
  private static KeyspaceClient bank;

  private static EntityType<Act, String, String> tricks(String name) {
    return EntityType.of(name, Act.class, String.class, String.class, "", EntitiesTest::handle);
  }

  private static int depth(int level) {
    return level < 0 ? 0 : depth(level + 1) + 1;
  }

  private static Effect<String, String> handle(EntityContext<Act> context, String state, Act act) {
    switch (act.what()) {
      case "throw" -> throw new IllegalStateException("<b>on purpose</b>");
      case "odd exception" ->
          throw new IllegalStateException() {
            private static final long serialVersionUID = 1;

            @Override
            public String getMessage() {
              throw new UnsupportedOperationException();
            }
          };
      case "recurse" -> depth(0);
      case "spin" -> {
        while (SPINS.get()) Thread.onSpinWait();
      }
      case "wait" -> {
        GATE.acquireUninterruptibly();
        GATE.release();
      }
      case "wait for the drop later" ->
          context.schedule("t", Duration.ZERO, new Act("wait for the drop"));
      case "wait for the drop" -> DROP.acquireUninterruptibly();
      case "huge state" -> {
        return Effect.persist("x".repeat(128 << 10), "");
      }
      case "huge reply" -> {
        return Effect.persist("x", "x".repeat(32 << 10));
      }
      case "huge turn" ->
          IntStream.range(0, 10)
              .forEach(each -> context.send(TRICKS, "other", new Act("x".repeat(30_000))));
      case "messages" ->
          IntStream.range(0, 65).forEach(each -> context.send(TRICKS, "other", new Act("x")));
      case "timers" ->
          IntStream.range(0, 17)
              .forEach(each -> context.schedule("t" + each, Duration.ofDays(1), act));
      case "bad id" -> context.send(TRICKS, "a\nb", act);
      case "call" -> context.call("nobody", "/", 1, act, act);
      case "nothing" -> {
        return null;
      }
      case "later" -> context.schedule("a/b", Duration.ofMillis(50), new Act("fragile"));
      case "fragile" -> {
        if (IS_BROKEN.get()) throw new AssertionError("not yet");
      }
      default -> {}
    }
    return Effect.persist(state + act.what() + ";", state);
  }

  @BeforeAll
  static void start(@TempDir Path folder) {
    node =
        Nodes.builder(
                folder,
                "folkmoot.entities.handler-timeout = 500ms, folkmoot.gateway.max-in-flight = 256")
            .entities(
                Accounts.TYPE,
                TRICKS,
                LOOPS,
                DROPPED,
                EntityType.of(
                    "typed",
                    Typed.class,
                    String.class,
                    String.class,
                    "",
                    (context, state, typed) -> Effect.reply(typed.toString())))
            .start();
    within(node.ready());
    within(node.client().createKeyspace("bank", Map.of("content", "entities", "partitions", 4)));
    bank = node.client().keyspace("bank");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String send(String request, String body, String... headers) {
    String[] words = request.split(" ", -1);
    HttpResponse<String> response =
        Nodes.send(
            node,
            words[0],
            words[1].replace("~", "/v1/keyspaces/bank"),
            body == null ? "" : body.replace('\'', '"'),
            headers);
    return response.statusCode() + " " + response.body().strip().replace('"', '\'');
  }

  private static JsonNode get(String path) {
    return within(node.client().call("GET", path.replace("~", "/v1/keyspaces/bank"), ""));
  }

  @Test
  void theExampleIsThatOfTheDocs() throws IOException {
    String source = Files.readString(Path.of("src/test/java/folkmoot/embedded/Accounts.java"));
    assertThat(Files.readString(Path.of("../README.md")).replaceAll("\\s", ""))
        .contains(
            source
                .substring(source.indexOf("static Effect"), source.indexOf("@Override"))
                .replaceAll("\\s", ""));
  }

  @Test
  void theExampleRuns() {
    var ann = bank.entity(Accounts.TYPE, "änn/1|%");
    assertThat(within(ann.state())).isEmpty();
    assertThat(within(ann.ask(new Accounts.Deposit(10)))).isEqualTo(10);
    assertThat(send("POST ~/entities/account/%C3%A4nn%2F1%7C%25/Deposit", "{'amount':5}"))
        .isEqualTo("200 {'reply':15}");
    for (int other = 0; other < 8; other++)
      within(ann.ask(new Accounts.Transfer("bob" + other, 1)));
    FolkmootException rejected = failure(ann.ask(new Accounts.Transfer("bob0", 8)));
    assertThat(List.of(rejected.code(), rejected.reason(), rejected.outcome()))
        .containsExactly("command_rejected", "no_funds", FolkmootException.Outcome.NOT_APPLIED);
    Poll.until(
        "the transfers",
        () ->
            IntStream.range(0, 8)
                .allMatch(other ->
                    within(bank.entity(Accounts.TYPE, "bob" + other).state())
                        .equals(Optional.of(new Accounts.Account(1)))));
    assertThat(within(ann.state(Consistency.EVENTUAL))).contains(new Accounts.Account(7));
    assertThat(send("GET ~/entities/account/bob0?consistency=session", ""))
        .startsWith("200 {'state':{'balance':1},'stateVersion':1,'version':");
    assertThat(send("GET ~/entity-types", ""))
        .contains("{'name':'account','nodes':[{'id':'node-1','version':1}],'stuck':[]}");
    assertThat(
            Nodes.metric(
                node,
                "folkmoot_entities_commands_total",
                "outcome=\"replied\",source=\"message\",type=\"account\""))
        .isEqualTo(8);
  }

  @Test
  void aStoredFailureAsksForANewKeyAndARejectionKeepsItsText() {
    var full = bank.entity(Accounts.TYPE, "brimful");
    assertThat(failure(full.ask(new Accounts.Transfer("cy", 1), "rejected")))
        .hasMessageNotContaining("Idempotency-Key");
    within(full.ask(new Accounts.Deposit(Long.MAX_VALUE)));
    for (int attempt = 0; attempt < 2; attempt++)
      assertThat(
              send(
                  "POST ~/entities/account/brimful/Deposit",
                  "{'amount':1}",
                  "Idempotency-Key",
                  "failed"))
          .contains("handler_failed", "with a new Idempotency-Key");
  }

  @Test
  void aRepetitionGetsTheFirstAnswer() {
    var cy = bank.entity(Accounts.TYPE, "cy");
    assertThat(failure(cy.ask(new Accounts.Transfer("cy", 1), "first")).reason())
        .isEqualTo("no_funds");
    assertThat(within(cy.ask(new Accounts.Deposit(1), "second"))).isEqualTo(1);
    assertThat(within(cy.ask(new Accounts.Deposit(1), "second"))).isEqualTo(1);
    assertThat(failure(cy.ask(new Accounts.Transfer("cy", 1), "first")).reason())
        .isEqualTo("no_funds");
    assertThat(failure(cy.ask(new Accounts.Deposit(2), "second")).code())
        .isEqualTo("idempotency_key_reused");
    String deposit = "POST ~/entities/account/cy/Deposit";
    assertThat(
            send(deposit, "{'amount':1}", "Idempotency-Key", "second", "X-Attempt-Age", "400000"))
        .isEqualTo("200 {'reply':1}");
    assertThat(send(deposit, "{'amount':1}", "Idempotency-Key", "third", "X-Attempt-Age", "400000"))
        .startsWith("504 ")
        .contains("idempotency_key_forgotten");
    assertThat(within(cy.state())).contains(new Accounts.Account(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          POST ~/entities/nobody/x/Deposit | {} | 404 | entity_type_not_found
          POST ~/entities/java.lang.String/x/Deposit | {} | 404 | entity_type_not_found
          POST ~/entities/account/x/java.lang.String | {} | 400 | its commands are Deposit, Transfer
          POST ~/entities/account/x/Deposit | {} | 400 | invalid_command
          POST ~/entities/account/x/Deposit | null | 400 | invalid_command
          POST ~/entities/account/x/Deposit | {'amount':'5'} | 400 | invalid_command
          POST ~/entities/account/x/Deposit | {'amount':5.5} | 400 | invalid_command
          POST ~/entities/account/x/Deposit | {'amount':5,'amount':6} | 400 | invalid_command
          POST ~/entities/account/x/Deposit | {'amount':5,'more':1} | 400 | invalid_command
          POST ~/entities/account/x/Deposit | {'amount': | 400 | invalid_json
          POST ~/entities/typed/x/Typed | {'type':'java.lang.Runtime'} | 400 | a class cannot be named
          POST ~/entities/account//Deposit | {'amount':5} | 400 | invalid_id
          POST ~/entities/account/x%01/Deposit | {'amount':5} | 400 | invalid_id
          POST ~/entities/account/x/Deposit?remember=1 | {'amount':5} | 400 | 60000 to 86400000
          POST ~/entities/account/x/Deposit?w=1 | {'amount':5} | 400 | unknown_parameter
          PATCH ~/entities/account/x | {} | 405 | method_not_allowed
          GET ~/entities/account/x/Deposit | | 405 | method_not_allowed
          GET ~/entities/account/x | | 404 | entity_not_found
          GET ~/parked?cursor=9-0 | | 400 | invalid_cursor
          DELETE ~/parked/0-77 | | 404 | parked_not_found
          POST ~/parked/x/retry | | 404 | parked_not_found
          PUT ~/keys/paused | true | 400 | internal_keyspace
          POST ~/import?partition=0 | {'key':'n/a','value':1} | 400 | invalid_record
          PATCH ~ | {'w':1} | 400 | is majority
          GET /v1/keyspaces/default/entity-types | | 400 | holds keys
          POST /v1/keyspaces | {'name':'x','content':'entities','strategy':'primary_replica'} | 400 | is majority
          """)
  void badInputIsRefusedAndChangesNothing(String request, String body, int status, String text) {
    assertThat(send(request, body)).startsWith(status + " ").contains(text);
    assertThat(within(bank.entity(Accounts.TYPE, "x").state())).isEmpty();
  }

  @Test
  void idsAndCommandsHaveLimits() {
    assertThat(within(bank.entity(TRICKS, "ä".repeat(64)).ask(new Act("x")))).isEmpty();
    assertThat(failure(bank.entity(TRICKS, "ä".repeat(64) + "a").ask(new Act("x"))).code())
        .isEqualTo("invalid_id");
    assertThat(failure(bank.entity(TRICKS, "x").ask(new Act("x".repeat(32 << 10)))).status())
        .isEqualTo(413);
  }

  @ParameterizedTest
  @CsvSource({
    "throw, on purpose",
    "recurse, StackOverflowError",
    "odd exception, UnsupportedOperationException",
    "huge state, state has more than 128 KiB",
    "huge reply, reply has more than 32 KiB",
    "huge turn, more than 240 KiB",
    "messages, at most 64",
    "timers, at most 16",
    "bad id, no control characters",
    "call, folkmoot.participants",
    "nothing, no effect"
  })
  void aFailedCommandLeavesNoTrace(String what, String text) {
    var entity = bank.entity(TRICKS, what);
    within(entity.ask(new Act("before")));
    assertThat(failure(entity.ask(new Act(what))))
        .hasMessageContaining(text)
        .extracting(FolkmootException::status)
        .isEqualTo(422);
    assertThat(within(entity.ask(new Act("after")))).isEqualTo("before;");
    assertThat(within(bank.entity(TRICKS, "other").state())).isEmpty();
  }

  @Test
  void endlessLoopsFailAndFourOfThemWithdrawTheirType() {
    SPINS.set(true);
    try {
      for (int repetition = 0; repetition < 4; repetition++) {
        assertThat(within(bank.entity(LOOPS, "loop").ask(new Act("x"))))
            .isEqualTo("x;".repeat(repetition));
        assertThat(failure(bank.entity(LOOPS, "loop").ask(new Act("spin"), "same")))
            .hasMessageContaining("used the CPU for more than 500 ms");
      }
      List<CompletableFuture<JsonNode>> burst =
          IntStream.range(0, 3 * THREADS)
              .mapToObj(each ->
                  node.client()
                      .call(
                          "POST",
                          "/v1/keyspaces/bank/entities/loops/" + each + "/Act",
                          "{\"what\":\"spin\"}"))
              .toList();
      Poll.until(
          "the end of the burst",
          () ->
              burst.stream().filter(CompletableFuture::isDone).count() >= THREADS
                  && Nodes.metric(node, "folkmoot_entities_active", "loops") == 0);
      assertThat(Nodes.metric(node, "folkmoot_entities_stuck_workers", "loops"))
          .isBetween(4.0, 3.0 + THREADS);
      assertThat(send("POST ~/entities/loops/other/Act", "{'what':'x'}"))
          .startsWith("503 ")
          .contains("no_entity_host");
      assertThat(within(bank.entity(TRICKS, "alive").ask(new Act("x")))).isEmpty();
      Poll.until("the alert", () -> send("GET /v1/alerts", "").contains("loops at node-1"));
    } finally {
      SPINS.set(false);
    }
    assertThat(within(bank.entity(LOOPS, "loop").ask(new Act("x")))).isEqualTo("x;x;x;x;");
  }

  @Test
  void aFailedTimerIsParkedUntilItIsRetriedOrDeleted() {
    for (String id : List.of("retried", "deleted"))
      within(bank.entity(TRICKS, id).ask(new Act("later")));
    Map<String, String> ids = new HashMap<>();
    Poll.until(
        ids::toString,
        () -> {
          for (String cursor = "0-0"; cursor != null; ) {
            JsonNode page = get("~/parked?limit=1&cursor=" + cursor);
            page.path("parked")
                .forEach(
                    parked -> ids.put(parked.path("entity").asText(), parked.path("id").asText()));
            cursor = page.path("cursor").textValue();
          }
          return ids.size() == 2;
        });
    assertThat(send("GET ~/parked", ""))
        .contains("'command':'Act','body':{'what':'fragile'}", "not yet");
    Poll.until("the alert", () -> send("GET /v1/alerts", "").contains("are parked: at least"));
    IS_BROKEN.set(false);
    assertThat(send("DELETE ~/parked/" + ids.get("deleted"), "")).startsWith("200 ");
    assertThat(send("POST ~/parked/" + ids.get("retried") + "/retry", "")).startsWith("200 ");
    Poll.until(
        "the retry",
        () -> within(bank.entity(TRICKS, "retried").state()).equals(Optional.of("later;fragile;")));
    assertThat(within(bank.entity(TRICKS, "deleted").state())).contains("later;");
    assertThat(send("GET ~/parked", "")).isEqualTo("200 {'parked':[],'cursor':null}");
  }

  @Test
  void commandsBeyondTheLimitLeaveRoomForTheirTransactions() {
    // Commands with keys of their own travel in no bundle, so none gives its place back early.
    List<CompletableFuture<String>> asked =
        IntStream.range(0, 400)
            .mapToObj(each ->
                bank.entity(TRICKS, "crowd" + each % 200).ask(new Act("wait"), "key" + each))
            .toList();
    try {
      Poll.until(
          "half of max-in-flight",
          () -> Nodes.metric(node, "folkmoot_entities_waiting_commands", "tricks") == 128);
      assertThat(send("POST ~/entities/tricks/crowd/Act", "{'what':'x'}")).startsWith("429 ");
      assertThat(send("PUT /key/a", "1")).startsWith("200 ");
    } finally {
      GATE.release();
    }
    assertThat(asked.stream().map(Nodes::within).filter(String::isEmpty)).hasSize(200);
    Poll.until(
        "idle entities", () -> Nodes.metric(node, "folkmoot_entities_active", "tricks") == 0);
  }

  @Test
  void theTimersOfADroppedKeyspaceEnd() {
    within(node.client().createKeyspace("gone", Map.of("content", "entities")));
    within(
        node.client()
            .keyspace("gone")
            .entity(DROPPED, "a")
            .ask(new Act("wait for the drop later")));
    Poll.until(
        "the timer",
        () ->
            Nodes.metric(node, "folkmoot_entities_active", "dropped") == 1
                && DROP.hasQueuedThreads());
    within(node.client().call("DELETE", "/v1/keyspaces/gone", ""));
    DROP.release();
    Poll.until(
        "an idle host", () -> Nodes.metric(node, "folkmoot_entities_active", "dropped") == 0);
  }

  @Test
  void aTypeThatCannotWorkIsRefusedAtOnce(@TempDir Path folder) {
    record Odd(Object count) {}

    assertThatThrownBy(() ->
            EmbeddedNode.builder(folder)
                .entities(
                    EntityType.of(
                        "odd",
                        Act.class,
                        Odd.class,
                        Odd.class,
                        new Odd(0L),
                        (context, state, act) -> Effect.reply(state))))
        .hasMessageContaining("does not survive JSON: Odd.count");
    assertThatThrownBy(() -> EmbeddedNode.builder(folder).entities(TRICKS, TRICKS.version(2)))
        .hasMessageContaining("two entity types");
    assertThatThrownBy(() -> tricks("Tricks")).hasMessageContaining("a-z");
    assertThatThrownBy(() ->
            EntityType.of(
                "a", Object.class, String.class, String.class, "", (context, state, any) -> null))
        .hasMessageContaining("use a record or another class of yours");
    assertThatThrownBy(() ->
            EntityType.of(
                "a", Twice.class, String.class, String.class, "", (context, state, any) -> null))
        .hasMessageContaining("one simple name");
  }

  sealed interface Twice {
    record Same() implements Twice {}

    interface Other {
      record Same() implements Twice {}
    }
  }

  @Test
  void aKeyspaceIsEnsuredUnlessAGivenSettingDiffers() {
    FolkmootClient client = node.client();
    Map<String, Object> settings = Map.of("content", "entities", "partitions", 2, "w", "strong");
    Stream.generate(() -> client.ensureKeyspace("ensured", settings))
        .limit(3)
        .toList()
        .forEach(ensured -> within(ensured));
    within(client.ensureKeyspace("ensured", settings));
    within(client.ensureKeyspace("ensured", Map.of("strategy", "raft", "partitions", "2")));
    assertThat(
            client
                .ensureKeyspace("ensured", Map.of("partitions", 3))
                .handle((none, failure) -> failure.getCause())
                .join())
        .hasMessageContaining("partitions is 2, not 3")
        .isInstanceOfSatisfying(
            FolkmootException.class,
            differs -> assertThat(differs.code()).isEqualTo("keyspace_exists"));
  }
}
