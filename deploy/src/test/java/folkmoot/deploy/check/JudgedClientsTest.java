package folkmoot.deploy.check;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each workload finds the wrong answers of a node. */
@Tag("long")
class JudgedClientsTest {
  private static final int STEPS = 20;

  @TempDir private Path home;
  private final AtomicLong count = new AtomicLong();

  private List<String> broken(String name, Function<StubNode.Asked, String> answers)
      throws IOException {
    Workload workload =
        new Workload(
            "any",
            Workload.Writes.ORDERED,
            new Offer(List.of(), List.of()),
            Optional.empty(),
            1,
            1,
            Duration.ZERO,
            Duration.ZERO,
            Duration.ofSeconds(1),
            List.of(),
            Duration.ZERO,
            "k",
            1);
    try (StubNode node =
        new StubNode(asked -> new StubNode.Answer(200, answers.apply(asked).replace('\'', '"')))) {
      JudgedClients clients = JudgedClients.of(name, List.of(node.as("node-1", home)), workload);
      clients.client(1, () -> clients.operations() >= STEPS).run();
      clients.end();
      return clients.findings().stream()
          .filter(finding -> !finding.held())
          .map(JudgedClients.Finding::promise)
          .toList();
    }
  }

  @Test
  void anAppendThatIsStoredTwiceAndEventsThatAreMissing() throws IOException {
    assertThat(
            broken(
                "streams",
                asked ->
                    "{'version':" + count.addAndGet(asked.method().equals("POST") ? 2 : 0) + "}"))
        .containsExactly(
            "appends are linearizable, and take effect once",
            "reads have the events that were appended");
  }

  @ParameterizedTest
  @CsvSource({"1,0", "0,1", "-1,1"})
  void tokensThatDoNotRise(int step, int violations) throws IOException {
    assertThat(broken("locks", asked -> "{'fencingToken':" + count.addAndGet(step) + "}"))
        .hasSize(violations);
  }

  @Test
  void twoHoldersAtOneTime() {
    List<Locks.Grant> grants =
        List.of(new Locks.Grant("a", 1, 0, 10, 30), new Locks.Grant("a", 2, 5, 20, 40));
    assertThat(Locks.judge(grants))
        .extracting(JudgedClients.Finding::held)
        .containsExactly(false, true);
  }

  @ParameterizedTest
  @CsvSource({"0,0", "-1,1", "1,1"})
  void aCounterThatIsOff(int error, int violations) throws IOException {
    assertThat(broken("counters", asked -> "{'key':'k0','value':" + (STEPS + error) + "}"))
        .hasSize(violations);
  }
}
