package folkmoot.node;

import static folkmoot.node.JsonCalls.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.gateway.Answer;
import folkmoot.gateway.Gateway;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.hold.Branch;
import folkmoot.protocol.hold.CutRule;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.token.SessionToken;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses transactions, batches and cuts across partitions over HTTP, on three nodes. */
@Tag("slow")
@Tag("long")
@Timeout(600)
class CrossPartitionTest {
  private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f", "g", "h");
  private static LocalNodes nodes;
  private static JsonCalls http;

  /** A cut may be refused if one of its steps outlasts the limit, which is usually a second. */
  private static final class PatientCuts implements CutRule {
    @Override
    public int firstLimitMillis() {
      return 30_000;
    }
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    // A reader whose outcome is uncertain keeps its place, so nothing is sent twice and leaders
    // stay.
    Map<String, String> settings =
        Map.of(
            "folkmoot.raft.batch-delay", "1ms",
            "folkmoot.gateway.write-retry-after", "30s",
            "folkmoot.raft.election-timeout-min", "10s",
            "folkmoot.raft.election-timeout-max", "11s",
            "folkmoot.raft.check-quorum-window", "1m",
            "folkmoot.placement.balance-after", "off");
    nodes =
        new LocalNodes(
            3, folder, Unhurried.with(settings), NodeRules.STANDARD.with(new PatientCuts()));
    http = new JsonCalls(nodes, 0);
  }

  @AfterAll
  static void stop() throws IOException {
    nodes.close();
  }

  private static String batch(int value) {
    return KEYS.stream()
        .map(key -> "'" + key + "':" + value)
        .collect(Collectors.joining(",", "{'updates':{", "}}"));
  }

  private static String steps(String template) {
    return KEYS.stream().map(template::formatted).collect(Collectors.joining(",", "[", "]"));
  }

  @Test
  void aTransactionIsWholeAndItsVersionsAreThoseOfKeysAndEvents() throws IOException {
    String path = http.create("whole", "'partitions':4");
    JsonNode written = http.send(200, "POST " + path + "/batch", batch(1));
    assertThat(written.get("version").asLong()).isZero();
    for (String key : KEYS)
      assertThat(http.get(path + "/keys/" + key).get("version"))
          .isEqualTo(written.get("versions").get(key));

    String increments =
        "{'compare':[{'key':'h','op':'eq','value':1}],'then':"
            + steps("{'increment':{'key':'%s','by':1}}")
            + ",'else':"
            + steps("{'get':{'key':'%s'}}")
            + "}";
    // A watch begins at the state of its node, and the leader may have answered those reads.
    Poll.until(
        "this copy has the batch",
        () ->
            http.exchange("GET " + path + "/keys/h?consistency=eventual", "").statusCode() == 200);
    JsonNode first;
    try (Socket watch = http.open("GET " + path + "/watch?prefix=h", "")) {
      Iterator<String> events = JsonCalls.events(watch);
      assertThat(events.next()).startsWith("progress");
      first = http.at(1).send(200, "POST " + path + "/txn", increments, "Idempotency-Key", "once");
      assertThat(
              Stream.generate(events::next)
                  .filter(event -> event.startsWith("put"))
                  .findFirst()
                  .orElseThrow())
          .contains("'value':2,'version':" + first.at("/results/7/increment/version") + "}");
    }
    HttpResponse<String> again =
        http.at(2).exchange("POST " + path + "/txn", increments, "Idempotency-Key", "once");
    assertThat(json(again.body())).isEqualTo(first);
    assertThat(again.headers().firstValue("Idempotent-Replay")).contains("true");
    assertThat(
            http.send(
                    409,
                    "POST " + path + "/txn",
                    increments.replace("'by':1", "'by':2"),
                    "Idempotency-Key",
                    "once")
                .get("code")
                .asText())
        .isEqualTo("idempotency_key_reused");
    JsonNode otherwise = http.send(200, "POST " + path + "/txn?w=1", increments);
    assertThat(otherwise.get("succeeded").asBoolean()).isFalse();
    assertThat(otherwise.findValuesAsText("value")).hasSize(8).containsOnly("2");
  }

  @Test
  void aRefusalInOnePartitionChangesNone() {
    String path = http.create("refused", "'partitions':4");
    http.send(200, "PUT " + path + "/keys/h", "'text'");
    String increments = "{'then':" + steps("{'increment':{'key':'%s','by':1}}") + "}";
    http.send(409, "POST " + path + "/txn", increments, "Idempotency-Key", "refused");
    http.send(200, "DELETE " + path + "/keys/h", "");

    assertThat(
            http.send(409, "POST " + path + "/txn", increments, "Idempotency-Key", "refused")
                .get("code")
                .asText())
        .isEqualTo("not_an_integer");
    assertThat(
            http.send(400, "POST " + path + "/txn", increments, "X-Forward", "never")
                .get("code")
                .asText())
        .isEqualTo("cross_group");
    assertThat(http.get(path + "/keys").get("items")).isEmpty();
  }

  @Test
  void aHeldKeyIsRefusedAtTheDeadlineAndOthersGoOn() throws IOException {
    String path = http.create("held", "'partitions':1");
    String group = http.get(path).at("/groups/0/id").asText();
    Transaction share =
        new Transaction(
            List.of(), List.of(new Transaction.Step.Put("a", new byte[] {'1'})), List.of(), 0);
    ClientReply held =
        submit(
            group,
            new HoldCommand.Hold(1, share, Optional.empty(), "nobody", Integer.MAX_VALUE, true));

    for (int node = 0; node < 3; node++)
      for (String request : List.of("PUT %s/keys/a?", "GET %s/keys/a?", "GET %s/keys?"))
        // A busy machine may leave an attempt unanswered, which is a 504.
        awaitKeyHeld(http.at(node), request.formatted(path) + "timeout=600");
    http.send(200, "PUT " + path + "/keys/b", "2");
    List<Socket> blocked = new ArrayList<>();
    for (int reader = 0; reader < 40; reader++)
      blocked.add(http.open("POST " + path + "/txn", "{'then':[{'get':{'key':'a'}}]}"));
    // They leave the leader's queue and come back in turns, so it may never have all at once.
    Poll.until(
        "32 of them have taken all the room for results",
        () ->
            nodes.metrics(0).sum("folkmoot_heap_share_used_bytes", "share", "transaction_results")
                >= 8 << 20);
    Poll.until(
        "they wait at the leader",
        () ->
            IntStream.range(0, 3)
                .anyMatch(node -> nodes.metrics(node, group).sum("folkmoot_raft_proposals") > 0));
    http.send(200, "POST " + path + "/txn?timeout=20000", "{'then':[{'get':{'key':'b'}}]}");
    for (Socket socket : blocked) socket.close();
    assertThat(http.get(path + "/keys?prefix=b").get("items")).hasSize(1);
    http.send(404, "GET " + path + "/keys/a?consistency=eventual", "");
    assertThat(nodes.send("GET", 0, "/metrics", "").body())
        .contains("folkmoot_holds{group=\"" + group + "\"");

    submit(
        group,
        new HoldCommand.EndHold(
            HoldReplies.rehearsal(((ClientReply.Ran) held).results()).id(), Branch.THEN));
    http.send(200, "GET " + path + "/keys/a", "");
  }

  @Test
  void anExportWithoutACutWaitsForOpenHolds() {
    String path = http.create("exported", "'partitions':2");
    Transaction share =
        new Transaction(List.of(), List.of(new Transaction.Step.Delete("a")), List.of(), 0);
    submit(
        http.get(path).at("/groups/0/id").asText(),
        new HoldCommand.Hold(1, share, Optional.empty(), "nobody", Integer.MAX_VALUE, true));

    awaitKeyHeld(http, "GET " + path + "/export?partition=0&timeout=600");
    assertThat(http.exchange("GET " + path + "/export?partition=1", "").statusCode())
        .isEqualTo(200);
  }

  @Test
  void aDecisionGoesAlthoughARecoveryHasLostItsOtherHold() {
    String path = http.create("recovered", "'partitions':2");
    List<String> groups = http.get(path).get("groups").findValuesAsText("id");
    Transaction share =
        new Transaction(List.of(), List.of(new Transaction.Step.Get("a")), List.of(), 9);
    ClientReply held =
        submit(
            groups.get(0),
            new HoldCommand.Hold(1, share, Optional.empty(), "nobody", Integer.MAX_VALUE, true));
    HoldId home = HoldReplies.rehearsal(((ClientReply.Ran) held).results()).id();
    HoldRef lost = new HoldRef(groups.get(1), new HoldId(99, 1, 1));
    submit(groups.get(1), new HoldCommand.Probe(false));
    submit(
        groups.get(0),
        new HoldCommand.Decide(
            home, Branch.THEN, List.of(lost), HoldReplies.encode(Outcome.nothing(0)), List.of()));

    http.send(201, "POST " + path + "/cuts", "");
    Poll.until(
        "the decision is dropped",
        () ->
            HoldReplies.decision(
                    ((ClientReply.Ran) submit(groups.get(0), new HoldCommand.Resolve(home, lost)))
                        .results())
                .isEmpty());
  }

  private static void awaitKeyHeld(JsonCalls at, String request) {
    Poll.until(
        request,
        () -> {
          HttpResponse<String> answer = at.exchange(request, request.startsWith("PUT") ? "3" : "");
          assertThat(answer.statusCode()).isIn(503, 504);
          return answer.body().contains("\"key_held\"");
        });
  }

  @Test
  void aBackupOfAFolderNamesTheHeldKeysAsGaps(@TempDir Path folder) throws IOException {
    Path data;
    try (LocalNodes one = new LocalNodes(1, folder, Map.of())) {
      JsonCalls calls = new JsonCalls(one, 0);
      String group =
          calls.get(calls.create("stopped", "'partitions':1")).at("/groups/0/id").asText();
      Transaction share =
          new Transaction(List.of(), List.of(new Transaction.Step.Delete("a")), List.of(), 0);
      submit(
          one,
          group,
          new HoldCommand.Hold(1, share, Optional.empty(), "nobody", Integer.MAX_VALUE, true));
    }
    try (Stream<Path> all = Files.walk(folder)) {
      data = all.filter(each -> each.endsWith("journal")).findFirst().orElseThrow().getParent();
    }

    List<BackupRecord> records = new ArrayList<>();
    try (StoppedNode stopped =
        new StoppedNode(data, Files.createDirectory(folder.resolve("scratch")))) {
      Keyspace keyspace = stopped.catalog().find("stopped").orElseThrow();
      stopped.export(keyspace, keyspace.groups().get(0), records::add);
    }
    assertThat(records)
        .extracting(BackupRecord::type, BackupRecord::key)
        .containsExactly(
            tuple(BackupRecord.GAP, "any write of an open transaction to the key 'a'"));
  }

  private static ClientReply submit(String group, HoldCommand command) {
    return submit(nodes, group, command);
  }

  private static ClientReply submit(LocalNodes at, String group, HoldCommand command) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    Adapter.toClassic(at.system(0))
        .actorSelection("/user/gateway")
        .tell(
            new Gateway.Submit(
                group,
                new Operation.Holding(command, new WriteConcern.Majority()),
                false,
                true,
                Duration.ofSeconds(30),
                Optional.empty(),
                SessionToken.EMPTY,
                "",
                Optional.empty(),
                answer::complete),
            null);
    return answer.join().clientReply().orElseThrow();
  }

  @Test
  void aCutStaysAsItWasAtEveryNodeUntilItIsClosed() {
    String path = http.create("cut", "'partitions':4");
    http.send(200, "POST " + path + "/batch", batch(1));
    JsonNode taken = http.send(201, "POST " + path + "/cuts", "");
    String body = "{'cut':'" + taken.get("cut").asText() + "'}";
    String export = "GET " + path + "/export?cut=" + taken.get("cut").asText() + "&partition=";
    assertThat(taken.get("partitions").asInt()).isEqualTo(4);
    http.send(200, "POST " + path + "/batch", batch(2));
    http.at(1).send(200, "POST " + path + "/cuts/renew", body);

    for (int node = 0; node < 3; node++) {
      List<String> lines = new ArrayList<>();
      for (int partition = 0; partition < 4; partition++)
        http.at(node).exchange(export + partition, "").body().lines().skip(1).forEach(lines::add);
      assertThat(lines).hasSize(8).allMatch(line -> line.endsWith("\"value\":1}"));
    }

    http.at(2).send(200, "POST " + path + "/cuts/close", body);
    Poll.until("all copies close it", () -> http.exchange(export + 0, "").statusCode() == 410);
    http.refused(410, "export_lost", "POST " + path + "/cuts/renew", body);
    http.refused(410, "export_lost", "POST /v1/keyspaces/default/cuts/renew", body);
    http.refused(400, "invalid_parameter", "POST " + path + "/cuts/close", "{'cut':'?'}");
    http.refused(
        400, "not_offered", "POST " + http.create("merged", "'strategy':'crdt'") + "/cuts", "");
  }

  /** Only a machine that needs a second for these requests may take both cuts. */
  @Test
  void aCutRightAfterAnotherIsRefused() {
    String path = http.create("often", "'partitions':2");
    long begun = System.nanoTime();
    JsonNode cut = http.send(201, "POST " + path + "/cuts", "").get("cut");
    http.send(200, "POST " + path + "/cuts/close", "{'cut':" + cut + "}");
    HttpResponse<String> second = http.exchange("POST " + path + "/cuts", "");
    if (second.statusCode() == 201) {
      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofSeconds(1));
    } else {
      assertThat(second.statusCode()).as(second.body()).isEqualTo(429);
      assertThat(second.body()).contains("\"exports\"");
    }
  }

  @Test
  void aCutIsRefusedWhileAllSnapshotsAreInUse() {
    String path = http.create("many", "'partitions':2,'replicas':1");
    for (int export = 0; export < 4; export++)
      assertThat(http.exchange("GET " + path + "/export?partition=0", "").statusCode())
          .isEqualTo(200);
    http.refused(429, "exports", "POST " + path + "/cuts", "");
  }
}
