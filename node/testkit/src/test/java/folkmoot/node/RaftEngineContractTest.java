package folkmoot.node;

import folkmoot.node.store.rocks.RocksSettings;
import folkmoot.node.store.rocks.RocksStores;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.testkit.EngineContract;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("long")
@Tag("real-time")
class RaftEngineContractTest extends EngineContract {
  @Override
  protected String engine() {
    return "groups";
  }

  @Override
  protected String strategy() {
    return "raft";
  }

  @Override
  protected Operation write(String key, int number) {
    return new Operation.Put(key, text(number), new WriteConcern.Majority());
  }

  /** There is one copy. */
  @Override
  protected Operation rejected(String key) {
    return new Operation.Put(key, text(0), new WriteConcern.Copies(2));
  }

  static byte[] text(int number) {
    return Integer.toString(number).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  protected Operation read(String key) {
    return new Operation.Read(key, ReadLevel.STRONG, 0);
  }

  @Override
  protected Optional<Integer> number(ClientReply reply) {
    return reply instanceof ClientReply.Found found
        ? Optional.of(Integer.valueOf(new String(found.value(), StandardCharsets.UTF_8)))
        : Optional.empty();
  }

  @Override
  protected boolean hasData(String group) {
    try (RocksStores stores =
        RocksStores.open(folder.resolve("node-1/state"), RocksSettings.DEFAULT, new Random(1))) {
      return stores.groups().contains(group);
    }
  }
}
