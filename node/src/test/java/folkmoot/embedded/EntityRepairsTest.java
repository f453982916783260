package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityRejected;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import folkmoot.node.Unhurried;
import folkmoot.protocol.access.AccessTokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * An operator sees and repairs entities over HTTP. Only the first of four nodes has their code, and
 * the last one is asked. The keyspaces are named after their strategies. JSON has single quotes.
 */
@Tag("slow")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EntityRepairsTest {
  sealed interface Command {}

  record Act(String what) implements Command {}

  record Ended() implements Command {}

  record Mark(String status) implements Command {}

  record Job(String status, int ends) {}

  private record Reply(int status, String text, String etag) {
    JsonNode json() {
      try {
        return JSON.readTree(text);
      } catch (JsonProcessingException malformed) {
        throw new UncheckedIOException(malformed);
      }
    }

    @Override
    public String toString() {
      return status + " " + text.strip().replace('"', '\'');
    }
  }

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration DAY = Duration.ofDays(1);
  private static final int NODES = 4;
  private static final String DONE = "200 {'success':true}";
  private static final Activity<String, String> WORK =
      Activity.of("work", String.class, String.class);
  private static final EntityType<Command, Job, String> JOB = type("job");
  private static final int[] PORTS = IntStream.generate(FreePorts::next).limit(2 * NODES).toArray();

  /** The idempotency keys of all attempts, by the ids of their entities. */
  private static final Map<String, List<String>> ATTEMPTS = new ConcurrentHashMap<>();

  private static final Set<String> INTERRUPTED = ConcurrentHashMap.newKeySet();
  private static final List<String> AUDIT = new CopyOnWriteArrayList<>();
  private static final Logger AUDIT_LOG = (Logger) LoggerFactory.getLogger("folkmoot.audit");
  private static final List<EmbeddedNode> nodes = new ArrayList<>();

  @TempDir private static Path folder;
  private static HttpServer participant;

  private static EntityType<Command, Job, String> type(String name) {
    return EntityType.of(
            name,
            Command.class,
            Job.class,
            String.class,
            new Job("new", 0),
            EntityRepairsTest::handle)
        .internal(Ended.class, Mark.class);
  }

  private static Effect<Job, String> handle(
      EntityContext<Command> context, Job job, Command command) {
    if (command instanceof Mark mark) return Effect.persist(new Job(mark.status(), job.ends()), "");
    if (!(command instanceof Act act))
      return Effect.persist(new Job(context.answer().kind().name(), job.ends() + 1), "");
    Ended ended = new Ended();
    switch (act.what()) {
      case "call" -> context.call("pay", "/later/" + context.id(), 1, DAY, ended, ended);
      case "slow" -> context.call("model", "/slow/" + context.id(), 1, DAY, ended, ended);
      case "block", "fail" -> context.run(WORK, act.what(), DAY, ended, ended);
      case "reject" -> context.run(WORK, act.what(), DAY);
      case "timer" -> context.schedule("remind", DAY, new Mark("late"));
      case "ask" -> context.ask(JOB, "asked", new Act("throw"), DAY, ended, ended);
      case "throw" -> throw new IllegalStateException("<b>'on'\npurpose");
      default -> {}
    }
    return Effect.persist(new Job(act.what(), job.ends()), "");
  }

  private static List<String> attemptsOf(String id) {
    return ATTEMPTS.computeIfAbsent(id, first -> new CopyOnWriteArrayList<>());
  }

  private static String work(Activity.Attempt attempt, String what) {
    attemptsOf(attempt.entityId()).add(attempt.idempotencyKey());
    if (what.equals("reject")) throw new ActivityRejected("no_address", "It has no address");
    if (what.equals("fail")) throw new IllegalStateException("it is down");
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException wanted) {
      INTERRUPTED.add(attempt.entityId());
    }
    return "too late";
  }

  /** Never answers a slow call, and asks the first attempt of any other to wait for an hour. */
  private static void answer(HttpExchange exchange) throws IOException {
    String[] path = exchange.getRequestURI().getPath().split("/", -1);
    attemptsOf(path[2]).add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
    if (path[1].equals("slow")) return;
    exchange.getResponseHeaders().add("Retry-After", "3600");
    exchange.sendResponseHeaders(attemptsOf(path[2]).size() == 1 ? 503 : 204, -1);
    exchange.close();
  }

  private static EmbeddedNode.Builder builder(int node, String payer) {
    String settings =
        """
        folkmoot.gateway.access.file = "%s"
        folkmoot.gateway.leader-wait = 30s
        folkmoot.placement.balance-after = off
        folkmoot.raft.slow-disk-timeout = 10m
        folkmoot.participants { %s.url = "%s", model.url = "%3$s" }
        """
            .formatted(
                folder.resolve("access"), payer, Nodes.url(participant.getAddress().getPort()));
    return Nodes.builder(folder.resolve("n" + node), settings)
        .settings(ConfigFactory.parseMap(Unhurried.SETTINGS))
        .nodeId("n" + node)
        .ports(PORTS[node], PORTS[NODES + node])
        .peers(
            IntStream.range(0, NODES)
                .mapToObj(peer -> "127.0.0.1:" + PORTS[peer] + "/" + PORTS[NODES + peer])
                .toArray(String[]::new));
  }

  @BeforeAll
  static void start() throws IOException {
    participant = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    participant.createContext("/", EntityRepairsTest::answer);
    participant.start();
    Files.write(
        folder.resolve("access"),
        Stream.of("read", "write", "admin")
            .map(role -> role + " " + role + " * " + AccessTokens.hash(role))
            .toList());
    collectAuditLog();
    nodes.add(
        builder(0, "pay")
            .entities(
                JOB.index("status", Job::status),
                type("page"),
                type("paged"),
                type("slow"),
                type("newer").version(2),
                type("changed"))
            .activities(WORK.with(EntityRepairsTest::work))
            .start());
    for (int node = 1; node < NODES; node++) nodes.add(builder(node, "pay").start());
    nodes.forEach(node -> within(node.ready()));
    for (String name : List.of("raft", "pbft")) {
      Map<String, Object> settings =
          Map.of(
              "content", "entities", "strategy", name, "partitions", name.equals("raft") ? 2 : 1);
      within(nodes.get(0).client().createKeyspace(name, settings));
      awaitHost(name, "job");
    }
  }

  private static void collectAuditLog() {
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            AUDIT.add(event.getFormattedMessage());
          }
        };
    appender.start();
    AUDIT_LOG.addAppender(appender);
    AUDIT_LOG.setLevel(Level.INFO);
    AUDIT_LOG.setAdditive(false);
  }

  @AfterAll
  static void stop() {
    nodes.parallelStream().forEach(EmbeddedNode::close);
    participant.stop(0);
    AUDIT_LOG.detachAndStopAllAppenders();
    AUDIT_LOG.setLevel(null);
    AUDIT_LOG.setAdditive(true);
  }

  private static void awaitHost(String keyspace, String type) {
    Poll.until(
        "a host",
        () ->
            send(keyspace, "POST entities/" + type + "/probe/Act", "{'what':'x'}").status() == 200);
  }

  /** On PBFT, only a node with the code takes commands and changes of states. */
  private static Reply send(String keyspace, String request, String body, String... headers) {
    String[] words = request.split(" ", -1);
    boolean needsCode =
        keyspace.equals("pbft") && !words[0].equals("GET") && words[1].startsWith("entities/");
    List<String> all = new ArrayList<>(List.of(headers));
    if (!all.contains("Authorization")) all.addAll(List.of("Authorization", "Bearer admin"));
    HttpResponse<String> response =
        Nodes.send(
            nodes.get(needsCode ? 0 : NODES - 1),
            words[0],
            words[1].startsWith("/") ? words[1] : "/v1/keyspaces/" + keyspace + "/" + words[1],
            body == null ? "" : body.replace('\'', '"'),
            all.toArray(String[]::new));
    return new Reply(
        response.statusCode(), response.body(), response.headers().firstValue("ETag").orElse(""));
  }

  private static Reply get(String keyspace, String path) {
    return send(keyspace, "GET " + path, "", "Authorization", "Bearer read");
  }

  private static JsonNode await(String keyspace, String path, Predicate<JsonNode> condition) {
    Reply[] last = new Reply[1];
    Poll.until(
        () -> path + ": " + last[0],
        () -> {
          last[0] = get(keyspace, path);
          return last[0].status() == 200 && condition.test(last[0].json());
        });
    return last[0].json();
  }

  private static JsonNode awaitDetails(String keyspace, String id, String pointer, String start) {
    return await(
        keyspace,
        "entities/job/" + id + "?details=true",
        details -> details.at(pointer).asText().startsWith(start));
  }

  private static void act(String keyspace, String entity, String what) {
    assertThat(send(keyspace, "POST entities/" + entity + "/Act", "{'what':'" + what + "'}"))
        .hasToString("200 {'reply':''" + (entity.startsWith("newer") ? ",'typeVersion':2}" : "}"));
  }

  private static void assertRefused(Reply reply, int status, String... parts) {
    assertThat(reply.toString()).startsWith(status + " ").contains(parts);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void aCallThatWaitsIsShownAndRetriedAtOnce(String keyspace) {
    String id = keyspace + "-retried";
    act(keyspace, "job/" + id, "call");
    JsonNode call =
        awaitDetails(keyspace, id, "/calls/0/waitsFor", "its next attempt").at("/calls/0");
    assertThat(call.toString().replace('"', '\''))
        .contains(
            "'type':'job','entity':'" + id + "','participant':'pay','path':'/later/" + id + "'",
            "'attempts':1,");
    assertThat(call.get("lastError").asText()).contains("503");
    assertThat(call.get("deadline").asLong() - call.get("since").asLong())
        .isEqualTo(DAY.toMillis());
    String key = attemptsOf(id).get(0);
    String path = "calls/" + call.get("id").asText();
    assertThat(path).endsWith(key);
    String ofAnotherKey = path.replace(key, "entity-" + "0".repeat(32));
    assertRefused(send(keyspace, "DELETE " + ofAnotherKey, ""), 404, "call_not_found");

    assertThat(send(keyspace, "POST " + path + "/retry", "")).hasToString(DONE);
    assertThat(awaitDetails(keyspace, id, "/state/status", "SUCCEEDED").get("calls")).isEmpty();
    assertThat(attemptsOf(id)).containsExactly(key, key);
    assertRefused(send(keyspace, "POST " + path + "/retry", ""), 404, "call_not_found");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void theDeletionOfACallInterruptsItAndAnswersItOnce(String keyspace) {
    String id = keyspace + "-ended";
    act(keyspace, "job/" + id, "block");
    Poll.until("the attempt", () -> !attemptsOf(id).isEmpty());
    JsonNode call =
        awaitDetails(keyspace, id, "/calls/0/waitsFor", "the end of its attempt").at("/calls/0");
    assertThat(call.get("activity").asText()).isEqualTo("work");
    assertThat(metric(0, "folkmoot_activity_in_flight", "work")).isPositive();
    String path = "calls/" + call.get("id").asText();
    assertThat(send(keyspace, "POST " + path + "/retry", ""))
        .hasToString("200 {'success':true,'waitsFor':'the end of its attempt'}");

    assertThat(
            IntStream.range(0, 3)
                .parallel()
                .map(each -> send(keyspace, "DELETE " + path, "").status()))
        .containsExactlyInAnyOrder(200, 404, 404);
    Poll.until("the interrupt", () -> INTERRUPTED.contains(id));
    awaitDetails(keyspace, id, "/state/status", "UNKNOWN");
    Poll.until("the late result", () -> metric(0, "folkmoot_activity_in_flight", "work") == 0);
    act(keyspace, "job/" + id, "after");
    assertThat(get(keyspace, "entities/job/" + id + "?details=true").toString())
        .contains("{'status':'after','ends':1}", "'calls':[],'parked':[]");
    assertThat(attemptsOf(id)).hasSize(1);
  }

  private static double metric(int node, String name, String labels) {
    return Nodes.metric(nodes.get(node), name, labels, "Authorization", "Bearer read");
  }

  private static List<JsonNode> allCalls(String keyspace, String query) {
    List<JsonNode> calls = new ArrayList<>();
    for (String cursor = ""; cursor != null; ) {
      String after = cursor.isEmpty() ? "" : "&cursor=" + cursor;
      JsonNode page = await(keyspace, "calls?limit=2" + query + after, any -> true);
      assertThat(page.get("calls")).hasSizeLessThanOrEqualTo(2);
      page.get("calls").forEach(calls::add);
      cursor = page.get("cursor").textValue();
    }
    return calls;
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void pagesHaveEachCallOnceAndObeyTheFilters(String keyspace) {
    for (String id : List.of("a", "b", "c", "d", "a", "a")) act(keyspace, "paged/" + id, "fail");
    act(keyspace, "job/a", "fail");
    List<JsonNode> all = allCalls(keyspace, "");
    assertThat(all).extracting(call -> call.get("id").asText()).hasSize(7).doesNotHaveDuplicates();
    if (keyspace.equals("raft"))
      assertThat(all).extracting(call -> call.get("id").asText().charAt(0)).contains('0', '1');
    assertThat(allCalls(keyspace, "&type=paged"))
        .extracting(call -> call.get("entity").asText())
        .containsExactlyInAnyOrder("a", "a", "a", "b", "c", "d");
    assertThat(allCalls(keyspace, "&entity=a"))
        .extracting(call -> call.get("type").asText())
        .containsExactlyInAnyOrder("paged", "paged", "paged", "job");
    assertThat(allCalls(keyspace, "&type=paged&entity=a")).hasSize(3);
    assertThat(allCalls(keyspace, "&type=page")).isEmpty();
    assertRefused(get(keyspace, "calls?type=pag"), 404, "entity_type_not_found");
    awaitDetails(
        keyspace, "a", "/calls/0/lastError", "java.lang.IllegalStateException: it is down");
    String cursor = get(keyspace, "calls?type=paged&limit=1").json().get("cursor").asText();
    assertRefused(get(keyspace, "calls?type=job&cursor=" + cursor), 400, "invalid_cursor");

    for (JsonNode call : all)
      assertThat(send(keyspace, "DELETE calls/" + call.get("id").asText(), "")).hasToString(DONE);
    assertThat(get(keyspace, "calls")).hasToString("200 {'calls':[],'cursor':null}");
    await(keyspace, "entities/paged/a", entity -> entity.at("/state/ends").asInt() == 3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void aParkedActivityIsListedRetriedWithItsKeyAndDeleted(String keyspace) {
    String id = keyspace + "-parked";
    act(keyspace, "job/" + id, "reject");
    JsonNode parked = awaitDetails(keyspace, id, "/parked/0/activity", "work").at("/parked/0");
    assertThat(parked.get("body").asText()).isEqualTo("reject");
    assertThat(parked.get("error").asText()).contains("no_address");
    assertThat(get(keyspace, "parked").json().get("parked")).containsExactly(parked);

    String first = parked.get("id").asText();
    String message = "messages/job/" + id + "/" + parked.get("nonce").asText();
    send(keyspace, "POST entity-pause", "");
    assertThat(send(keyspace, "POST parked/" + first + "/retry", "")).hasToString(DONE);
    assertThat(get(keyspace, message)).hasToString("200 {'place':'calls'}");
    send(keyspace, "DELETE entity-pause", "");
    String second =
        awaitDetails(keyspace, id, "/parked/0/activity", "work").at("/parked/0/id").asText();
    assertThat(second).isNotEqualTo(first);
    assertThat(get(keyspace, message).toString())
        .startsWith("200 {'place':'parked','id':'" + second + "','error':");
    assertThat(attemptsOf(id)).hasSize(2).containsOnly(attemptsOf(id).get(0));
    assertThat(send(keyspace, "DELETE parked/" + second, "")).hasToString(DONE);
    assertThat(get(keyspace, message)).hasToString("200 {'place':'gone'}");
    assertThat(get(keyspace, "entities/job/" + id + "?details=true").toString())
        .contains("{'status':'reject','ends':0}", "'calls':[],'parked':[]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void theDetailsHaveTimersAsksAndTheParkedCommandsOfAnEntityWithoutAState(String keyspace) {
    act(keyspace, "job/asking", "timer");
    act(keyspace, "job/asking", "ask");
    Reply details = get(keyspace, "entities/job/asking?details=true");
    assertThat(details.etag()).isEqualTo(get(keyspace, "entities/job/asking").etag());
    assertThat(details.toString())
        .containsPattern(
            "'timers':\\[\\{'name':'remind','time':\\d{13},'command':'Mark','body':\\{'status':'late'}}],"
                + "'asks':\\[\\{'deadline':\\d{13}}],'calls':\\[],'parked':\\[]}$");

    JsonNode asked = awaitDetails(keyspace, "asked", "/parked/0/command", "Act");
    assertThat(asked.has("state")).isFalse();
    assertThat(asked.at("/parked/0/error").asText()).endsWith("<b>'on'\npurpose");
    assertThat(send(keyspace, "DELETE parked/" + asked.at("/parked/0/id").asText(), ""))
        .hasToString(DONE);
    assertThat(awaitDetails(keyspace, "asking", "/state/status", "REJECTED").get("asks")).isEmpty();
    assertRefused(get(keyspace, "entities/job/asked?details=true"), 404, "entity_not_found");
  }

  private static List<String> found(String keyspace, String status) {
    return await(keyspace, "entities/job?index=status&value=" + status, any -> true)
        .findValuesAsText("id");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void aStateIsSetAndDeletedOnlyAtItsVersion(String keyspace) {
    String path = "entities/job/set";
    String mended = "{'status':'mended','ends':7}";
    assertRefused(send(keyspace, "PUT " + path, mended, "If-Match", "*"), 412, "'version':0");
    assertThat(send(keyspace, "PUT " + path, "{'status':'made','ends':0}", "If-None-Match", "*"))
        .hasToString(DONE);
    assertThat(found(keyspace, "made")).containsExactly("set");
    String stale = get(keyspace, path).etag();
    act(keyspace, "job/set", "timer");
    Reply before = get(keyspace, path);
    assertThat(before.etag()).isEqualTo("\"" + before.json().get("version") + "\"");

    for (String method : List.of("PUT ", "DELETE ")) {
      String body = method.equals("PUT ") ? mended : "";
      assertRefused(send(keyspace, method + path, body), 428, "precondition_required");
      assertRefused(send(keyspace, method + path, body, "If-None-Match", stale), 428, "If-Match");
      assertRefused(send(keyspace, method + path, body, "If-None-Match", "*"), 412, "not_applied");
      assertRefused(
          send(keyspace, method + path, body, "If-Match", stale),
          412,
          "precondition_failed",
          "'version':" + before.json().get("version"));
    }
    Map.of(
            "{'status':'a','ends':'many'}",
            "ends",
            "{'status':'a'}",
            "ends",
            "{'status':'a','ends':1,'more':1}",
            "more",
            "null",
            "never null",
            "{'status':'" + "x".repeat(129) + "','ends':1}",
            "The index status")
        .forEach((state, name) ->
            assertRefused(
                send(keyspace, "PUT " + path, state, "If-Match", before.etag()),
                400,
                "invalid_state",
                name));
    assertThat(get(keyspace, path)).isEqualTo(before);

    String[] once = {"If-Match", before.etag(), "Idempotency-Key", "once"};
    for (int attempt = 0; attempt < 2; attempt++)
      assertThat(send(keyspace, "PUT " + path, mended, once)).hasToString(DONE);
    Reply after = get(keyspace, path + "?details=true");
    assertThat(after.toString()).contains(mended, "'name':'remind'");
    assertThat(found(keyspace, "mended")).containsExactly("set");
    assertThat(found(keyspace, "made")).isEmpty();

    assertThat(send(keyspace, "DELETE " + path, "", "If-Match", after.etag())).hasToString(DONE);
    assertRefused(get(keyspace, path + "?details=true"), 404, "entity_not_found");
    assertThat(found(keyspace, "mended")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void anInternalCommandNeedsItsParameterAndIsAudited(String keyspace) {
    String mark = "POST entities/job/marked/Mark";
    assertRefused(send(keyspace, mark, "{'status':'a'}"), 403, "internal_command");
    assertRefused(send(keyspace, mark + "?internal=false", "{}"), 403, "internal_command");
    assertRefused(send(keyspace, mark + "?internal=true", "{'odd':1}"), 400, "invalid_command");
    assertThat(send(keyspace, mark + "?internal=true", "{'status':'paid'}").status())
        .isEqualTo(200);
    assertThat(get(keyspace, "entities/job/marked").toString()).contains("'paid'");
    assertThat(AUDIT)
        .filteredOn(line -> line.startsWith("event=admin token=admin "))
        .anyMatch(line ->
            line.endsWith(
                "status=200 path=/v1/keyspaces/%s/entities/job/marked/Mark internal=true"
                    .formatted(keyspace)));
  }

  @ParameterizedTest
  @CsvSource({
    "PUT entities/job/guarded, 428",
    "DELETE entities/job/guarded, 428",
    "POST entities/job/guarded/Nothing?internal=true, 400",
    "POST calls/0-1-job-none/retry, 404",
    "DELETE calls/0-1-job-none, 404"
  })
  void aRepairNeedsAnAdministratorAndAPageOfTheNodes(String request, int status) {
    String method = request.split(" ", -1)[0];
    String path = "/v1/keyspaces/raft/" + request.split(" ", -1)[1];
    String body = method.equals("PUT") ? "1" : "";
    String line = "{'id':1,'method':'%s','path':'%s','body':'%s'}".formatted(method, path, body);
    String[] writer = {"Authorization", "Bearer write"};
    String[] foreign = {"Origin", "https://other.example"};
    assertRefused(send("raft", request, body, writer), 403, "needs the role admin");
    assertRefused(send("", "POST /v1/multi", line, writer), 200, "'status':403", "role admin");
    assertRefused(send("raft", request, body, foreign), 403, "origin_not_allowed");
    assertRefused(send("", "POST /v1/multi", line, foreign), 200, "origin_not_allowed");
    assertRefused(
        send(
            "",
            "OPTIONS " + path,
            "",
            foreign[0],
            foreign[1],
            "Access-Control-Request-Method",
            method),
        403,
        "origin_not_allowed");

    AUDIT.clear();
    assertThat(send("raft", request, body, "Origin", Nodes.url(PORTS[0])).status())
        .isEqualTo(status);
    assertRefused(send("", "POST /v1/multi", line), 200, "'status':" + status);
    assertThat(AUDIT)
        .hasSize(2)
        .allSatisfy(audited ->
            assertThat(audited)
                .startsWith("event=admin token=admin ")
                .contains("method=" + method)
                .endsWith("path=" + path.replace('?', ' ')));
  }

  @Test
  void aLineOfAMultiRequestRepairsAndEveryPageMayLookAndAsk() {
    String path = "/v1/keyspaces/raft/entities/job/line";
    String put =
        "{'id':1,'method':'PUT','path':'%s','headers':{'If-None-Match':'*'},'body':'{\\'ends\\':3}'}"
            .formatted(path);
    assertRefused(send("", "POST /v1/multi", put), 200, "'status':200");
    String get = "{'id':1,'method':'GET','path':'" + path + "?details=true'}";
    assertThat(send("", "POST /v1/multi", get).json().get("body").asText())
        .contains("\"ends\":3", "\"timers\":[]");
    String[] page = {"Origin", "https://other.example", "Authorization", "Bearer write"};
    for (String request : List.of("GET calls", "GET " + path + "?details=true"))
      assertThat(send("raft", request, "", page).status()).isEqualTo(200);
    assertThat(send("", "POST " + path + "/Act?internal=false", "{'what':'x'}", page).status())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET calls?cursor=x | | 400 | invalid_cursor
          GET calls?limit=0 | | 400 | limit
          GET calls?odd=1 | | 400 | unknown_parameter
          GET calls?entity= | | 400 | invalid_id
          GET calls?type=A | | 404 | entity_type_not_found
          GET /v1/keyspaces/default/calls | | 400 | holds keys
          DELETE calls/9-1-job-entity-00000000000000000000000000000000 | | 404 | call_not_found
          DELETE calls/0-0-job-entity-00000000000000000000000000000000 | | 404 | call_not_found
          GET entities/job/x?details=yes | | 400 | invalid_parameter
          GET entities/job/x?details=true&consistency=eventual | | 400 | unknown_parameter
          GET entities/job/x?details=false&consistency=eventual | | 404 | entity_not_found
          POST entities/job/x/Mark?internal=1 | {} | 400 | invalid_parameter
          POST entities/job/x/%01send%2FMark | {} | 400 | invalid_command
          POST entities/job/x/%01set?internal=true | {} | 400 | invalid_command
          POST entities/job/x/Ended?internal=true | {} | 422 | is no answer
          PUT entities/job/x | { | 400 | invalid_json
          PUT entities/job/x | | 400 | invalid_json
          PUT entities/nobody/x | {} | 404 | entity_type_not_found
          """)
  void badInputIsRefusedAndChangesNothing(String request, String body, int status, String text) {
    String[] headers =
        request.startsWith("PUT") ? new String[] {"If-None-Match", "*"} : new String[0];
    assertRefused(send("raft", request, body, headers), status, text);
    assertRefused(get("raft", "entities/job/x?details=true"), 404, "entity_not_found");
  }

  @Test
  void theMetricsOfActivitiesAreThoseOfTheDocs() throws IOException {
    String docs = Files.readString(Path.of("../docs/metrics.md"));
    String metrics =
        Nodes.send(nodes.get(0), "GET", "/metrics", "", "Authorization", "Bearer read").body();
    assertThat(matches("# TYPE (folkmoot_activity_\\w+)", metrics))
        .containsExactlyInAnyOrderElementsOf(matches("`(folkmoot_activity_\\w+)` \\|", docs));
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
  }

  @Test
  void aStateOfTheLargestSizeIsSet() {
    String state = "{'status':'%s','ends':0}".formatted("x".repeat((128 << 10) - 22));
    for (String keyspace : List.of("raft", "pbft")) {
      String put = "PUT entities/paged/large";
      assertRefused(send(keyspace, put, state + " ", "If-None-Match", "*"), 413, "too_large");
      assertThat(send(keyspace, put, state, "If-None-Match", "*")).hasToString(DONE);
    }
  }

  /** The deployment renames a participant, and drops a worker, a version and a class of states. */
  @Test
  @Order(Integer.MAX_VALUE)
  void whatADeploymentHasBrokenIsNamedAndRepaired() {
    act("raft", "job/renamed", "call");
    act("pbft", "job/no-worker", "block");
    act("raft", "slow/patient", "slow");
    for (String keyspace : List.of("raft", "pbft"))
      for (String entity : List.of("newer/a", "newer/b", "changed/a", "changed/b"))
        act(keyspace, entity, "x");
    awaitDetails("raft", "renamed", "/calls/0/waitsFor", "its next attempt");
    nodes.get(0).close();
    awaitDetails("raft", "renamed", "/calls/0/waitsFor", "a node that has its type");
    EntityType<Command, Long, String> changed =
        EntityType.of(
            "changed",
            Command.class,
            Long.class,
            String.class,
            0L,
            (c, n, any) -> Effect.reply(""));
    nodes.set(
        0,
        builder(0, "payments")
            .entities(JOB.index("status", Job::status), type("slow"), type("newer"), changed)
            .start());
    within(nodes.get(0).ready());

    for (String keyspace : List.of("raft", "pbft")) {
      awaitHost(keyspace, "job");
      assertRepairable(keyspace, "newer", "no_entity_host", "{'status':'old','ends':0}");
      assertRepairable(keyspace, "changed", "handler_failed", "5");
    }
    // The long pause of the call has outlasted the restart, unless that came before it was stored.
    JsonNode renamed =
        await(
            "raft",
            "entities/job/renamed?details=true",
            details ->
                details.at("/calls/0/waitsFor").asText().matches("its (next|participant).*"));
    send("raft", "POST calls/" + renamed.at("/calls/0/id").asText() + "/retry", "");
    awaitDetails("raft", "renamed", "/calls/0/waitsFor", "its participant: it is missing");
    awaitDetails("pbft", "no-worker", "/calls/0/waitsFor", "its activity: the host has no worker");
    // The slow call is as old as the others, and their host has taken them all at the same time.
    Poll.untilAsserted(() ->
        assertThat(waitingAlert())
            .contains("the participant pay: it is missing", "the activity work: the host has")
            .doesNotContain("slow"));
    assertThat(attemptsOf("patient")).isNotEmpty();
  }

  private static void assertRepairable(String keyspace, String type, String code, String state) {
    String path = "entities/" + type + "/a";
    String command = "POST " + path + "/Act";
    Poll.until(
        code, () -> send(keyspace, command + "?timeout=300", "{'what':'x'}").text().contains(code));
    String version = get(keyspace, path + "?details=true").etag();
    assertThat(send(keyspace, "PUT " + path, state, "If-Match", version)).hasToString(DONE);
    assertThat(get(keyspace, path).toString()).contains("'state':" + state + ",'stateVersion':1");
    assertThat(send(keyspace, command, "{'what':'x'}").status()).isEqualTo(200);
    String other = "entities/" + type + "/b";
    assertThat(send(keyspace, "DELETE " + other, "", "If-Match", get(keyspace, other).etag()))
        .hasToString(DONE);
    assertRefused(get(keyspace, other), 404, "entity_not_found");
  }

  private static String waitingAlert() {
    return get("", "/v1/alerts").json().findParents("name").stream()
        .filter(alert -> alert.get("name").asText().equals("entity_waiting"))
        .filter(alert -> alert.get("state").asText().equals("firing"))
        .map(alert -> alert.get("text").asText())
        .findFirst()
        .orElse("");
  }
}
