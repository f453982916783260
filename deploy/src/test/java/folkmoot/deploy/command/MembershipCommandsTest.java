package folkmoot.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode.Answer;
import folkmoot.deploy.StubNode.Asked;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.NodeChanges;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.cluster.Placement;
import folkmoot.node.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two stubs answer for a cluster whose third node does not run. */
class MembershipCommandsTest extends TwoStubs {
  private static final Answer GONE =
      answer(200, "{'nodes':[{'id':'node-1'},{'id':'node-2'}],'moves':[]}");
  private static final Answer MOVING = moving("moving");
  private static final Answer RECOVERED =
      answer(
          202,
          "{'groups':[{'group':'system','survivor':'node-2','lastIndex':7},{'group':'cache.2.0','survivor':null}]}");

  MembershipCommandsTest() {
    super(GONE);
  }

  @BeforeEach
  void addThirdNode() {
    shell
        .home()
        .keep(
            cluster()
                .adding(Cluster.planNode(3, Placement.OCEAN, FreePorts.row(3), home))
                .withStage("node-3", Optional.empty()));
  }

  @Test
  void removeAsksOnceAndSaysWhatItWaitsFor() throws IOException {
    Path data = Files.createDirectories(cluster().node("n3").data());
    play(MOVING, MOVING, GONE);

    assertThat(shell.run("node", "remove", "n3")).as(shell.err()).isZero();

    assertThat(first.asked()).extracting(Asked::method).containsExactly("DELETE", "GET", "GET");
    assertThat(shell.err()).contains("moving orders.1.0; node-3 is stopped: restart it");
    assertThat(cluster().find("node-3")).isEmpty();
    assertThat(cluster().lastNumber()).isEqualTo(3);
    assertThat(NodeProcess.settings(cluster(), cluster().node("n1")))
        .containsEntry("PEERS", "")
        .containsEntry("JOIN", "node-2=127.0.0.1:" + second.port());
    assertThat(data).exists();
    shell.home().wipe(cluster());
    assertThat(data).doesNotExist();
  }

  @Test
  void listShowsARemovalThatNobodyWaitedForAndNotesItsEnd() {
    play(MOVING, MOVING, GONE);
    assertThat(shell.run("node", "remove", "n3", "--no-wait")).isZero();
    assertThat(shell.run("node", "list")).isZero();
    assertThat(shell.out())
        .containsPattern("node-3 +leaving")
        .containsPattern("orders.1.0 +node-1 +node-3 +moving");
    assertThat(cluster().nodes()).hasSize(3);
    assertThat(shell.run("node", "list")).isZero();
    assertThat(cluster().nodes()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"409, would_lose_majority, 4", "404, node_not_found, 3", "503, unavailable, 5"})
  void aRefusalChangesNothingHere(int status, String code, int exitCode) {
    Cluster before = cluster();
    Answer refusal = answer(status, "{'error':'No','code':'" + code + "'}");
    play(refusal);
    second.play(asked -> refusal);
    assertThat(shell.run("node", "remove", "n3")).isEqualTo(exitCode);
    assertThat(cluster()).isEqualTo(before);
  }

  @Test
  void waitingEndsAtMovesThatCannotEndAndAtTheTimeout() {
    play(moving("lost"));
    assertThat(shell.run("node", "remove", "n3")).isEqualTo(4);
    assertThat(shell.err()).contains("cannot move: orders.1.0", "moot recover");
    play(MOVING);
    assertThat(shell.run("node", "remove", "n3", "--timeout", "1")).isEqualTo(6);
  }

  @Test
  void aUrlLeavesTheLocalClusterAloneAndNamesAsTheyAre() {
    Cluster before = cluster();
    String url = "http://127.0.0.1:" + second.port();
    assertThat(shell.run("node", "add", "n3", "--url", url)).as(shell.err()).isZero();
    assertThat(second.asked().get(0).body()).isEqualTo("{\"nodeId\":\"n3\"}");
    assertThat(shell.run("node", "remove", "node-3", "--url", url)).isZero();
    assertThat(shell.run("node", "add", "--url", url)).isEqualTo(2);
    assertThat(shell.run("node", "list", "--url", url + "/v1")).isEqualTo(2);
    assertThat(first.asked()).isEmpty();
    assertThat(cluster()).isEqualTo(before);
  }

  @Test
  void aNodeCannotStartOnceARecoveryMayHaveGivenItUp() {
    play(RECOVERED);
    assertThat(shell.run("recover", "--lost", "n3", "--preview")).isZero();
    assertThat(first.asked())
        .containsExactly(
            new Asked("POST", "/v1/cluster/recovery", "{\"preview\":true,\"lost\":[\"node-3\"]}"));
    assertThat(shell.out()).containsPattern("system +node-2 +7").containsPattern("cache.2.0 +none");
    assertThat(cluster().changes()).isEqualTo(NodeChanges.NONE);

    play(
        RECOVERED,
        answer(504, "{'outcome':'unknown'}"),
        answer(409, "{'code':'recovery_refused'}"));
    assertThat(shell.run("recover", "--lost", "n3")).isEqualTo(6);
    assertThat(shell.run("restart", "n3")).isEqualTo(4);

    play(RECOVERED, RECOVERED, GONE);
    assertThat(shell.run("recover", "--lost", "n3")).isZero();
    assertThat(cluster().nodes()).hasSize(2);
  }

  @Test
  void aRecoveryWhoseFirstAnswerIsLostShowsWhatItHasDone() {
    play(RECOVERED, answer(504, "{'outcome':'unknown'}"), answer(202, "{'groups':[]}"), GONE);

    assertThat(shell.run("recover", "--lost", "n3")).as(shell.err()).isZero();
    assertThat(shell.out()).containsPattern("system +node-2 +7").doesNotContain("no group");
  }

  @Test
  void aRecoveryNamesADamagedCopyInsteadOfAskingToDropItsKeyspace() {
    Answer damaged =
        answer(
            200,
            "{'groups':[{'group':'orders.1.0','survivor':null,'damagedCopy':'node-1',"
                + "'olderCopy':'node-2','advice':'Save what is intact'}]}");
    play(damaged);

    assertThat(shell.run("recover", "--lost", "n3", "--preview")).isZero();
    assertThat(shell.out())
        .containsPattern("orders.1.0 +none: damaged on node-1")
        .doesNotContain("drop");
    assertThat(shell.err()).contains("Save what is intact");

    play(damaged, damaged, MOVING);
    assertThat(shell.run("recover", "--lost", "n3", "--timeout", "60")).isEqualTo(4);
    assertThat(shell.err()).contains("from going on: orders.1.0");
  }

  private Cluster cluster() {
    return shell.home().existing();
  }

  /** The first node gives these answers in turn, and repeats the last. */
  private void play(Answer... answers) {
    AtomicInteger turn = new AtomicInteger();
    first.play(asked -> answers[Math.min(turn.getAndIncrement(), answers.length - 1)]);
  }

  private static Answer moving(String phase) {
    return answer(
        200,
        "{'nodes':[{'id':'node-3','state':'leaving'}],'moves':[{'group':'orders.1.0',"
            + "'add':['node-1'],'remove':['node-3'],'phase':'"
            + phase
            + "'}]}");
  }

  private static Answer answer(int status, String body) {
    return new Answer(status, body.replace('\'', '"'));
  }
}
