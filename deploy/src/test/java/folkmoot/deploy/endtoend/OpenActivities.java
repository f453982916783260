package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Activities of {@link Errands} in the keyspace {@code bank}, which one release has stored and
 * another one must finish.
 *
 * @param prefix begins the ids of their entities
 */
record OpenActivities(String prefix, String finisher) {
  /** These are enough for a split to put some into each of its partitions. */
  private static final int COUNT = 8;

  static OpenActivities start(int port, String prefix, Path finisher) throws IOException {
    OpenActivities open = new OpenActivities(prefix, Release.nativeLibraries(finisher));
    try (FolkmootClient client =
        FolkmootClient.builder(GrowingData.url(port)).timeout(PATIENCE).build()) {
      KeyspaceClient bank = client.keyspace("bank");
      for (int number = 0; number < COUNT; number++)
        bank.entity(Errands.TYPE, prefix + number).ask(new Errands.Start(open.finisher)).join();
    }
    return open;
  }

  void assertOpenAt(int port) {
    awaitStates(port, "started");
  }

  void assertFinishedOnceAt(int port) {
    awaitStates(port, "started, finished by " + finisher);
  }

  private void awaitStates(int port, String state) {
    Poll.untilAsserted(() -> {
      HttpAnswer found = Http.get(port, "/v1/keyspaces/bank/entities/errand?prefix=" + prefix);
      assertThat(found.json().findValuesAsText("state"))
          .as(found.text())
          .hasSize(COUNT)
          .containsOnly(state);
    });
  }
}
