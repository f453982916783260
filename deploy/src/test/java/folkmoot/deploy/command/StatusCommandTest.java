package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.StubNode;
import folkmoot.deploy.StubNode.Answer;
import folkmoot.deploy.StubNode.Asked;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code moot status} says of nodes that are not well, and of what is wrong on purpose. */
class StatusCommandTest {
  private static final String FAULT =
      "{\"id\":\"f1\",\"kind\":\"partition\",\"groups\":[[\"node-1\"],[\"node-2\"]],"
          + "\"oneWay\":true,\"durationSeconds\":30.0,\"remainingSeconds\":%s}";

  @TempDir Path home;

  private StubNode first;
  private StubNode second;
  private Shell shell;
  private volatile boolean isSplit;
  private volatile String unanswered = "";

  @BeforeEach
  void open() throws IOException {
    first = new StubNode(asked -> answer(asked, "leader", 200, "12.4"));
    second = new StubNode(asked -> answer(asked, "recovering", 503, "11.9"));
    shell = new Shell(home);
    shell.home().keep(Clusters.running(home, first, second));
  }

  @AfterEach
  void close() {
    first.close();
    second.close();
  }

  private Answer answer(Asked asked, String role, int ready, String left) {
    if (asked.path().equals(unanswered)) return new Answer(0, "");
    return switch (asked.path()) {
      case "/status" -> new Answer(200, "{\"role\":\"%s\"}".formatted(role));
      case "/health/ready" -> new Answer(ready, "{\"reason\":\"the log is being read\"}");
      case "/v1/cluster" ->
          new Answer(200, "{\"clusterId\":\"%s\"}".formatted(isSplit ? role : "one"));
      default -> new Answer(200, "{\"faults\":[" + FAULT.formatted(left) + "]}");
    };
  }

  @Test
  void whoIsNotReadyAndWhatIsInForceIsTold() {
    assertThat(shell.run("status")).isZero();
    assertThat(shell.out())
        .contains("recovering")
        .contains("node-2 is not ready: the log is being read")
        .doesNotContain("node-1 is not ready")
        .contains(
            "fault f1: partition node-1 / node-2, one way, 12 s left, in force on node-1,node-2");
  }

  @Test
  void aNodeThatFallsSilentKeepsTheReasonThatItHasGiven() {
    unanswered = "/v1/cluster";
    assertThat(shell.run("status")).isZero();
    assertThat(shell.out())
        .contains("node-1 is not ready: it has stopped answering")
        .contains("node-2 is not ready: the log is being read");
  }

  @Test
  void scriptsAreToldTheSame() {
    assertThat(shell.run("status", "--json")).isZero();
    JsonNode said = shell.json();
    assertThat(said.at("/nodes/0/notReady").isMissingNode()).isTrue();
    assertThat(said.at("/nodes/1/notReady").asText()).isEqualTo("the log is being read");
    assertThat(said.get("faults")).hasSize(1);
    assertThat(said.at("/faults/0/on").toString()).isEqualTo("[\"node-1\",\"node-2\"]");
    assertThat(said.at("/faults/0/remainingSeconds").asDouble()).isEqualTo(12.4);
  }

  @Test
  void withoutALabThereIsNothingInForce() {
    first.play(asked ->
        asked.path().equals("/v1/faults")
            ? new Answer(403, "{}")
            : answer(asked, "leader", 200, ""));
    second.play(asked -> new Answer(0, ""));
    assertThat(shell.run("status")).isZero();
    assertThat(shell.out()).doesNotContain("fault").contains("offline");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          6    | 6    | true  | format 6 is in use, held at 6 by node-1: the way back to a release of format 6 is open
          null | null | true  | format 6 is in use, held at 6 by node-1: the way back to a release of format 6 is open
          9    | 6    | false | format 9 is in use, held at 6 by node-1: the way back to a release of format 6 is closed
          5    | null | null  | format 6 is in use and not held
          """)
  void theHighestFormatAndTheWeakestHoldCount(
      String inUse, String heldAt, String isOpen, String line) {
    first.play(asked -> withFormat(asked, "6", "6"));
    second.play(asked -> withFormat(asked, inUse, heldAt));
    assertThat(shell.run("status")).isZero();
    assertThat(shell.out()).contains(line);
    assertThat(shell.run("status", "--json")).isZero();
    assertThat(shell.json().at("/format/wayBackOpen")).hasToString(isOpen);
  }

  @Test
  void theHoldOfANodeThatIsDownCountsThoughOneNodeHasNotHeardIt() {
    String status =
        "{\"nodeId\":\"%s\",\"role\":\"follower\",\"format\":{\"inUse\":6,\"heldAt\":%s,\"heldBy\":[%s]}}";
    first.play(asked -> new Answer(200, status.formatted("node-1", "null", "")));
    second.play(asked -> new Answer(200, status.formatted("node-2", "6", "\"node-3\"")));
    assertThat(shell.run("status")).isZero();
    assertThat(shell.out()).contains("format 6 is in use, held at 6 by node-3");
  }

  private Answer withFormat(Asked asked, String inUse, String heldAt) {
    String status =
        "{\"nodeId\":\"node-1\",\"role\":\"follower\",\"format\":{\"inUse\":%s,\"heldAt\":%s,\"heldBy\":[\"node-1\"],\"wayBackOpen\":null}}";
    return asked.path().equals("/status")
        ? new Answer(200, status.formatted(inUse, heldAt))
        : answer(asked, "follower", 200, "1");
  }

  @Test
  void twoClustersAreAFailure() {
    isSplit = true;
    assertThat(shell.run("status")).isEqualTo(7);
    assertThat(shell.out()).contains("not one cluster", "node-2 in cluster recovering");
  }

  @Test
  void releasesOfOneVersionDifferByTheirCommits() {
    first.play(asked -> new Answer(200, "{\"release\":\"0.1\",\"commit\":\"0123456789ab\"}"));
    second.play(asked -> new Answer(200, "{\"release\":\"0.1\",\"commit\":\"16ad9c83ffff\"}"));
    assertThat(shell.run("status")).isZero();
    assertThat(shell.out()).contains(" 0.1+01234567 ", " 0.1+16ad9c83 ");
    assertThat(shell.run("status", "--json")).isZero();
    assertThat(shell.json().findValuesAsText("commit"))
        .containsExactly("0123456789ab", "16ad9c83ffff");
    assertThat(shell.json().findValuesAsText("release")).containsOnly("0.1");
  }

  private void playArchive(StubNode node, int status, String body) {
    node.play(asked ->
        asked.path().equals("/v1/cluster/archive")
            ? new Answer(status, body.replace('\'', '"'))
            : answer(asked, "follower", 200, "1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          404 | {} |
          200 | {'enabled':false} | node-1: it has no ARCHIVE
          200 | {'enabled':true,'archiver':null,'latest':null,'problem':'it is cut off'} | node-1: it is cut off
          """)
  void theArchiveIsShownWithTheProblemOfAnyNode(int status, String body, String problem) {
    playArchive(first, status, body);
    playArchive(
        second,
        200,
        "{'enabled':true,'archiver':'node-2','latest':'2027-01-02T03:04:05Z','problem':null,'leftOut':['a','b']}");
    assertThat(shell.run("status")).isZero();
    assertThat(shell.out())
        .contains("archive: latest point 2027-01-02T03:04:05Z, archiver node-2; left out: a, b");
    assertThat(shell.out().contains("problem at " + problem)).isEqualTo(problem != null);
    assertThat(shell.run("status", "--json")).isZero();
    assertThat(shell.json().at("/archive/problem").textValue()).isEqualTo(problem);
  }

  @Test
  void anArchiveThatIsOffGetsNoLine() {
    playArchive(first, 200, "{'enabled':false}");
    assertThat(shell.run("status")).isZero();
    assertThat(shell.out()).doesNotContain("archive");
  }
}
