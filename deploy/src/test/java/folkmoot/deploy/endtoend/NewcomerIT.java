package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The first hour with Folkmoot: the commands of the documentation as they stand, and some mistakes.
 * The tests without the tag {@code long} are the commands of the README.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NewcomerIT {
  private static final int NODES = 3;
  private static final int LINES = 5000;

  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.forNodes(
          NODES,
          LocalClusterExtension.PATIENT,
          "-Dfolkmoot.gateway.leader-wait=30s",
          "-Dfolkmoot.gateway.ready-timeout=30s");

  private static LocalClusterExtension.Said up;

  @BeforeAll
  static void upWithThreeNodes() {
    up = ground.launch("up", "-n", "" + NODES);
  }

  @Test
  @Order(1)
  void upReturnsWithATableOfNodesThatServe() {
    assertThat(up.code()).as(up.toString()).isZero();
    List<String> table = up.lines();
    assertThat(table).hasSize(1 + NODES);
    assertThat(table.get(0).split(" +")).containsExactly("NODE", "URL", "ROLE", "PID", "DATA");
    List<String> roles = new ArrayList<>();
    for (int number = 1; number <= NODES; number++) {
      String[] cells = table.get(number).split(" +");
      assertThat(cells).hasSize(5);
      assertThat(cells[0]).isEqualTo("node-" + number);
      assertThat(cells[1]).isEqualTo("http://127.0.0.1:" + ground.port(number));
      assertThat(ProcessHandle.of(Long.parseLong(cells[3]))).isPresent();
      assertThat(Path.of(cells[4])).isDirectory();
      // The table shows that they had a leader, but a pause may have begun an election since.
      HttpAnswer ready = Http.get(ground.port(number), "/health/ready");
      if (!ready.ok())
        assertThat(ready.json().path("reason").asText())
            .as("why %s is not ready", cells[0])
            .isEqualTo("no leader is known");
      roles.add(cells[2]);
    }
    assertThat(roles).containsExactlyInAnyOrder("leader", "follower", "follower");
    awaitAllReady();
  }

  @Test
  @Order(2)
  void theAccountOfTheReadmeOutlivesANode() throws IOException {
    List<Readme.Line> lines = Readme.lines("README.md");
    assertThat(lines.get(0).words()).containsExactly("deploy/moot", "up", "-n", "" + NODES);
    assertThat(lines.get(lines.size() - 1).words()).containsExactly("deploy/moot", "down");
    TutorialReader reader = new TutorialReader(ground);
    for (Readme.Line line : lines.subList(1, lines.size() - 1)) {
      assertThat(line.output()).as("the output of %s", line.words()).isNotEmpty();
      line.requireIn(reader.type(line.words()));
    }
    everyoneBack("restart", "n1");
    ground.dropKeyspaces();
  }

  /** Its last command is that of {@link #downWithWipeRemovesEverything}. */
  @Test
  @Order(3)
  @Tag("long")
  void eachCommandOfTheTutorialGivesTheAnswerOnThePage() throws IOException {
    List<Readme.Line> lines = Readme.lines("docs/tutorial.md");
    assertThat(lines).hasSizeGreaterThan(20);
    assertThat(lines.get(0).words()).containsExactly("deploy/moot", "up", "-n", "" + NODES);
    lines.get(0).requireIn(up.out());
    assertThat(lines.get(lines.size() - 1).words())
        .containsExactly("deploy/moot", "down", "--wipe");
    TutorialReader reader = new TutorialReader(ground);
    for (Readme.Line line : lines.subList(1, lines.size() - 1))
      line.requireIn(reader.type(line.words()));
  }

  /** One after the other on this cluster; {@code down} has tests of its own below. */
  @Test
  @Order(4)
  @Tag("long")
  void theCommandsOfTheDocumentationWork() throws IOException {
    Path file = ground.file("readme.jsonl");
    Files.writeString(file, "{\"key\":\"from-readme\",\"value\":1}\n");
    for (String page : Readme.PAGES) {
      List<List<String>> commands = Readme.commands(page);
      assertThat(commands).as(page).isNotEmpty();
      for (List<String> words : commands) {
        if (!words.get(1).equals("down")) type(page, words, file);
      }
    }
    assertThat(ground.launch("get", "from-readme", "--consistency", "strong").out())
        .isEqualTo("1\n");
    everyoneBack("status");
    ground.dropKeyspaces();
  }

  private static void type(String page, List<String> words, Path file) throws IOException {
    String line = page + ": " + String.join(" ", words);
    if (words.get(0).equals("curl")) {
      Readme.Curl curl = Readme.Curl.of(words);
      HttpAnswer answer = curl.send(ground.port(curl.node()));
      assertThat(answer.ok()).as("%s%n%s", line, answer.text()).isTrue();
      return;
    }
    String[] typed =
        words.stream()
            .skip(1)
            .map(word -> word.replace("FILE.jsonl", file.toString()))
            .toArray(String[]::new);
    assertThat(ground.moot(typed)).as(line).returns(0, LocalClusterExtension.Said::code);
    if (typed[0].equals("restart") || typed[0].equals("resume")) awaitAllReady();
  }

  @Test
  @Order(5)
  @Tag("long")
  void statusTellsHowEverythingIs() {
    LocalClusterExtension.Said said = ground.launch("status", "--json");
    assertThat(said.code()).isZero();
    JsonNode status = said.json();
    assertThat(status.path("nodes")).hasSize(NODES);
    for (JsonNode node : status.path("nodes")) {
      for (String field : List.of("id", "url", "role", "pid", "data")) {
        assertThat(node.path(field).asText()).as(field).isNotEmpty();
      }
      assertThat(node.path("state").asText()).isEqualTo("running");
    }
    // The nodes do not answer at the same instant, and the leader may change in between.
    Poll.untilAsserted(() -> {
      JsonNode settled = ground.moot("status", "--json").json();
      assertThat(settled.path("answering").asInt()).isEqualTo(NODES);
      assertThat(settled.path("leader").isTextual()).as("%s", settled).isTrue();
      for (JsonNode node : settled.path("nodes"))
        assertThat(node.path("leaderId")).isEqualTo(settled.path("leader"));
      assertThat(settled.path("canLoseMoreNodes").asInt()).isEqualTo(1);
      assertThat(ground.moot("status").lines()).hasSize(2 + NODES);
    });
  }

  @Test
  @Order(6)
  @Tag("long")
  void aNodeCanBeKilledAndStartedAgain() {
    LocalClusterExtension.Said killed = ground.launch("kill", "node-3", "--json");
    assertThat(killed.code()).isZero();
    assertThat(process(3).state()).isEqualTo(NodeProcess.State.DEAD);
    Poll.untilAsserted(() -> {
      JsonNode status = ground.moot("status", "--json").json();
      assertThat(status.path("canLoseMoreNodes").asInt(-1)).isZero();
      assertThat(status.path("nodes").get(2).path("state").asText()).isEqualTo("dead");
      assertThat(status.path("nodes").get(2).path("role").asText()).isEqualTo("offline");
    });
    assertThat(ground.moot("put", "while-one-is-gone", "true").code()).isZero();
    everyoneBack("restart", "n3");
    Poll.untilAsserted(() ->
        assertThat(Http.get(ground.port(3), "/key/while-one-is-gone").status()).isEqualTo(200));
  }

  @Test
  @Order(7)
  @Tag("long")
  void aNodeCanBeHeldStillAndGoesOn() {
    assertThat(ground.launch("pause", "n1").code()).isZero();
    assertThat(process(1).state()).isEqualTo(NodeProcess.State.PAUSED);
    JsonNode held = ground.moot("status", "--json").json().path("nodes").get(0);
    assertThat(held.path("state").asText()).isEqualTo("paused");
    Poll.untilAsserted(
        () -> assertThat(ground.moot("put", "while-one-is-still", "1").code()).isZero());
    LocalClusterExtension.Said refused = ground.launch("up");
    assertThat(refused.code()).isEqualTo(5);
    assertThat(refused.err()).contains("node-1 is paused", "moot resume node-1");
    everyoneBack("resume", "n1");
  }

  @Test
  @Order(8)
  @Tag("long")
  void aLoadGoesOnWhereItWasInterrupted() throws IOException {
    Path file = ground.file("lines.jsonl");
    Files.writeString(
        file,
        Stream.iterate(0, n -> n < LINES, n -> n + 1)
            .map("{\"key\":\"line-%1$d\",\"value\":{\"number\":%1$d}}\n"::formatted)
            .reduce(new StringBuilder(), StringBuilder::append, StringBuilder::append));
    LocalClusterExtension.Command slow =
        ground.start(
            Map.of(), "load", file.toString(), "--connections", "1", "--batch", "2", "--json");
    Path loads = ground.home().resolve("loads");
    Poll.until("the load has got somewhere", () -> hasProgressFile(loads));
    assertThat(slow.process().isAlive()).as("still loading").isTrue();
    slow.process().destroyForcibly();
    assertThat(LocalClusterExtension.await(slow).code()).isNotZero();

    LocalClusterExtension.Said resumed = ground.launch("load", file.toString(), "--json");
    assertThat(resumed.code()).as(resumed.toString()).isZero();
    JsonNode result = resumed.json();
    long from = result.path("resumedAfterLine").asLong();
    assertThat(from).isPositive().isLessThan(LINES);
    assertThat(result.path("loaded").asLong()).isEqualTo(LINES - from);
    assertThat(result.path("acknowledgedToLine").asLong()).isEqualTo(LINES);
    for (int number = 0; number < LINES; number += number < 200 ? 1 : 97) {
      HttpAnswer answer = Http.get(ground.port(1 + number % NODES), strong("line-" + number));
      assertThat(answer.json().path("value").path("number").asInt(-1)).isEqualTo(number);
    }
    long keys = Http.status(ground.port(1)).orElseThrow().path("totalKeys").asLong();
    assertThat(keys).isGreaterThanOrEqualTo(LINES);
  }

  @Test
  @Order(9)
  @Tag("long")
  void upAgainChangesNothing() {
    List<Long> before = pids();
    LocalClusterExtension.Said again = ground.launch("up", "-n", "" + NODES);
    assertThat(again.code()).as(again.toString()).isZero();
    assertThat(again.out()).contains("it runs already");
    assertThat(pids()).isEqualTo(before);
  }

  @Test
  @Order(10)
  @Tag("long")
  void upWithAnotherNumberIsRefused() {
    List<Long> before = pids();
    LocalClusterExtension.Said refused = ground.launch("up", "-n", "5");
    assertThat(refused.code()).isEqualTo(2);
    assertThat(refused.err().lines()).hasSize(1).first().asString().contains("-n 5", "of 3 nodes");
    assertThat(pids()).isEqualTo(before);
  }

  @Test
  @Order(11)
  @Tag("long")
  void aPortThatIsTakenIsNamedAndNothingIsStarted() throws IOException {
    Path elsewhere = ground.file("elsewhere");
    Map<String, String> there = Map.of("MOOT_HOME", elsewhere.toString());
    int port = FreePorts.row(1);
    Map<String, String> atThatPort =
        Map.of("MOOT_HOME", elsewhere.toString(), "MOOT_PORT", "" + port);
    try (ServerSocket taken = new ServerSocket(port)) {
      LocalClusterExtension.Said refused = ground.moot(atThatPort, "up", "-n", "1");
      assertThat(refused.code()).as(refused.toString()).isEqualTo(5);
      assertThat(refused.err())
          .contains("port " + taken.getLocalPort(), "nothing was started")
          .contains("pid " + ProcessHandle.current().pid());
    }
    LocalClusterExtension.Said second = ground.moot(there, "up", "-n", "2");
    assertThat(second.code()).as(second.toString()).isEqualTo(5);
    assertThat(second.err()).contains("port " + ground.port(1), "pid " + pids().get(0));
    assertThat(elsewhere.resolve("node-1")).doesNotExist();
  }

  @Test
  @Order(12)
  void downStopsAllNodes() {
    LocalClusterExtension.Said down = ground.launch("down", "--json");
    assertThat(down.code()).as(down.toString()).isZero();
    assertThat(down.json().path("stopped")).as(down.toString()).hasSize(NODES);
    assertThat(down.json().path("killed")).isEmpty();
    assertThat(ground.living()).isEmpty();
  }

  /** The nodes come back without a fault lab, for the next test. */
  @Test
  @Order(13)
  @Tag("long")
  void upFindsTheDataThatDownHasKept() {
    LocalClusterExtension.Said again = ground.launch("up", "--no-faults");
    assertThat(again.code()).as(again.toString()).isZero();
    assertThat(again.lines()).hasSize(1 + NODES);
    for (int number = 1; number <= NODES; number++) {
      HttpAnswer answer = Http.get(ground.port(number), strong("name"));
      assertThat(answer.json().path("value").asText()).as(answer.text()).isEqualTo("Alice");
    }
  }

  @Test
  @Order(14)
  @Tag("long")
  void withoutALabNothingCanBeCut() {
    LocalClusterExtension.Said cut = ground.moot("partition", "n1", "--json");
    assertThat(cut.code()).isEqualTo(4);
    assertThat(cut.json().path("status").asInt()).isEqualTo(403);
    assertThat(cut.err()).contains("FAULTS_ENABLED=true");
  }

  @Test
  @Order(15)
  @Tag("long")
  void downWithWipeRemovesEverything() {
    assertThat(ground.launch("down", "--wipe").code()).isZero();
    assertThat(ground.living()).isEmpty();
    for (int number = 1; number <= NODES; number++) {
      assertThat(ground.home().resolve("node-" + number)).doesNotExist();
    }
    LocalClusterExtension.Said nothing = ground.launch("down");
    assertThat(nothing.code()).isZero();
    assertThat(nothing.out()).contains("nothing runs");
    assertThat(ground.launch("get", "name").code()).isEqualTo(5);
  }

  @Test
  @Order(16)
  @Tag("long")
  void simulatingNeedsNoNodesAndSaysLittleBesides() throws IOException {
    LocalClusterExtension.Said said =
        ground.launch("simulate", "--seeds", "1..2", "--seconds", "20", "--json");
    assertThat(said.code()).as(said.toString()).isZero();
    assertThat(said.lines()).hasSize(1);
    assertThat(said.json().get("seeds").asInt()).isEqualTo(2);
    assertThat(said.json().get("violations").asInt()).isZero();
    assertThat(ground.launch("simulate", "--nodes", "4").code()).isEqualTo(2);
    assertThat(ground.launch("help").out()).contains("simulate");
  }

  private static String strong(String key) {
    return "/key/" + key + "?consistency=strong";
  }

  private static boolean hasProgressFile(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) return false;
    try (Stream<Path> files = Files.list(folder)) {
      return files.anyMatch(file -> file.toString().endsWith(".json"));
    }
  }

  private static NodeProcess process(int number) {
    return new NodeProcess(ground.cluster().node("node-" + number));
  }

  private static List<Long> pids() {
    return ground.cluster().nodes().stream()
        .map((ClusterNode node) -> new NodeProcess(node).pid().orElseThrow())
        .toList();
  }

  /** Types it, and waits until every node serves. */
  private static void everyoneBack(String... words) {
    LocalClusterExtension.Said said = ground.launch(words);
    assertThat(said.code()).as(said.toString()).isZero();
    awaitAllReady();
  }

  private static void awaitAllReady() {
    for (int number = 1; number <= NODES; number++) {
      int port = ground.port(number);
      Poll.until(() -> Http.get(port, "/health/ready").text(), () -> Http.ready(port));
    }
  }
}
