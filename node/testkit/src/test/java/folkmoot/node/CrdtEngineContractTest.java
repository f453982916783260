package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.crdt.CrdtDisk;
import folkmoot.node.crdt.StoredEntries;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.merge.Shown;
import folkmoot.protocol.merge.Update;
import folkmoot.protocol.raft.Voter;
import folkmoot.testkit.EngineContract;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("real-time")
@Tag("long")
class CrdtEngineContractTest extends EngineContract {
  private Voter self;

  /** Only the disk that has written the data may open them. */
  @BeforeEach
  void askForTheDisk() {
    String told = http("PUT", "/v1/cluster/nodes/node-1/disk", "");
    self = new Voter("node-1", told.replaceFirst(".*\"diskId\":\"([^\"]*)\".*", "$1"));
  }

  @Override
  protected String engine() {
    return "crdt";
  }

  @Override
  protected String strategy() {
    return "crdt";
  }

  @Override
  protected Operation write(String key, int number) {
    return new Operation.Merge(key, "g_counter", new Update.Increment(number), new Breadth.Local());
  }

  /** There is one node. */
  @Override
  protected Operation rejected(String key) {
    return new Operation.Merge(key, "g_counter", new Update.Increment(1), new Breadth.Nodes(2));
  }

  @Override
  protected Operation read(String key) {
    return new Operation.ReadMerged(key, new Breadth.Local());
  }

  @Override
  protected Optional<Integer> number(ClientReply reply) {
    return reply instanceof ClientReply.Merged merged
            && merged.value() instanceof Shown.Number number
        ? Optional.of(number.number().intValueExact())
        : Optional.empty();
  }

  @Override
  protected boolean hasData(String group) throws IOException {
    try (CrdtDisk disk = CrdtDisk.open(folder.resolve("node-1/crdt"), self, 1_000_000)) {
      return StoredEntries.hasAny(disk, group);
    }
  }

  @Test
  void aNodeCanGrantRightsToItselfAndToNoNodeThatItDoesNotKnow() {
    String path = "/v1/keyspaces/stock/keys/seats/ops";
    String type = "{\"type\":\"bounded_counter\",\"op\":";
    assertThat(http("POST", path, type + "\"increment\",\"by\":5}")).startsWith("200 ");
    assertThat(http("POST", path, type + "\"grant\",\"to\":\"node-1\",\"by\":2}"))
        .startsWith("200 ");
    assertThat(http("POST", path, type + "\"grant\",\"to\":\"node-9\",\"by\":2}"))
        .startsWith("400 ")
        .contains("unknown_node");
  }
}
