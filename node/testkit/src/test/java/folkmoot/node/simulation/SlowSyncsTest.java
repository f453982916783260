package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A simulated disk costs time for each sync, and not for each write that joins a batch. */
class SlowSyncsTest {
  private static final Duration SYNC = Duration.ofMillis(200);
  private static final int WRITES = 40;

  @Test
  void writesWaitForASyncAndShareIt() {
    try (ScriptedCluster cluster = ScriptedCluster.open(StageSettings.of(1))) {
      cluster.run(Duration.ofSeconds(1));
      cluster.slowSyncs(1, SYNC);
      List<ClientReply> replies = new ArrayList<>();
      for (int client = 0; client < WRITES; client++) {
        cluster.ask(
            "client-" + client,
            1,
            new Operation.Put("key-" + client, new byte[1], new WriteConcern.Majority()),
            SessionToken.EMPTY,
            Duration.ofMinutes(1),
            replies::add);
        cluster.run(Duration.ofMillis(4));
      }
      assertThat(replies).isEmpty();

      cluster.run(SYNC.multipliedBy(3));
      assertThat(replies).hasSize(WRITES).hasOnlyElementsOfType(ClientReply.Written.class);
    }
  }
}
