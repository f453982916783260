package folkmoot.deploy.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.crdt.CrdtStrategy;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A workload refuses a keyspace that it cannot judge, and names the workloads that can. */
class WorkloadNeedsTest {
  private static final Map<String, EngineType> TYPES =
      Map.of("raft", RaftStrategy.RAFT, "quorum", QuorumStrategy.QUORUM, "crdt", CrdtStrategy.CRDT);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          counters     | default   | raft   | keys     |       | a raft keyspace of keys                | keys, transactions, streams, locks
          streams      | a         | raft   | keys     |       | a raft keyspace of keys                | keys, transactions, locks
          keys         | a         | raft   | streams  |       | a raft keyspace of streams             | streams, locks
          transactions | a         | raft   | entities |       | a raft keyspace of entities            | keys, locks
          keys         | _services | raft   | keys     |       | internal                               | locks
          transactions | a         | quorum |          | lww   | a quorum keyspace of keys              | keys, locks
          keys         | a         | quorum |          | merge | a quorum keyspace that merges by field | locks
          keys         | a         | crdt   |          |       | a crdt keyspace of keys                | locks, counters
          """)
  void theRefusalNamesTheCauseAndWhatIsAllowed(
      String workload,
      String name,
      String strategy,
      String content,
      String conflicts,
      String cause,
      String allowed) {
    ObjectNode description =
        JsonNodeFactory.instance
            .objectNode()
            .put("name", name)
            .put("strategy", strategy)
            .put("content", content)
            .put("conflicts", conflicts);
    EngineType type = TYPES.get(strategy);
    type.features().forEach(each -> description.withArrayProperty("features").add(each.label()));
    type.levelNames().forEach(description.withArrayProperty("readLevels")::add);
    assertThatThrownBy(() -> WorkloadNeeds.require(workload, description))
        .hasMessageStartingWith("the workload " + workload + " needs ")
        .hasMessageEndingWith(name + " is " + cause + "; with it, --workload may be " + allowed);
  }
}
