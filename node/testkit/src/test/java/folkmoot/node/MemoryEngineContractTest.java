package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.engine.EngineContext;
import folkmoot.node.memory.MemoryEngine;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.node.plugin.Plugin;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.testkit.EngineContract;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the contract on a plug-in that has files of its own and uses the common operations. */
@Tag("slow")
@Tag("real-time")
@Tag("long")
class MemoryEngineContractTest extends EngineContract {
  private static final String KEY = "/v1/keyspaces/stock/keys/a";

  private MemoryEngine engine;

  @Override
  protected List<EnginePlugin> plugins() {
    engine = new MemoryEngine();
    return List.of(engine);
  }

  private Path files() {
    return folder.resolve("node-1/plugins/memory/own.files");
  }

  @Override
  protected String engine() {
    return Plugin.actorName("memory");
  }

  @Override
  protected String strategy() {
    return "memory";
  }

  @Override
  protected Operation write(String key, int number) {
    return new Operation.Put(key, RaftEngineContractTest.text(number), new WriteConcern.Majority());
  }

  @Override
  protected Operation rejected(String key) {
    byte[] lines = "[\n]".getBytes(StandardCharsets.UTF_8);
    return new Operation.Put(key, lines, new WriteConcern.Majority());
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
    return MemoryEngine.files(files()).contains(group);
  }

  @Test
  void clientsUseItThroughTheRoutesOfAllKeyspaces() {
    assertThat(http("PUT", KEY, "7")).startsWith("200 ");
    assertThat(http("GET", KEY, "")).startsWith("200 ").contains("\"value\":7");
    assertThat(http("DELETE", KEY, "")).isEqualTo("202 {\"left\":0}");
    assertThat(http("DELETE", KEY + "?r=2", "")).startsWith("400 ").contains("offered: timeout");
    assertThat(http("POST", "/v1/keyspaces/stock/batch", "{}"))
        .startsWith("400 ")
        .contains("not_offered", "PUT /v1/keyspaces/{keyspace}/keys/{key}");
    assertThat(http("GET", "/v1/keyspaces/stock", "")).contains("linearizable on one node");
  }

  @Test
  void theCatalogHasThePublicKeyOfItsNode() {
    EngineContext node = engine.context();
    String publicKey = HexFormat.of().formatHex(node.signatures().publicKey());
    assertThat(node.directory().keys()).containsExactly(Map.entry("node-1", publicKey));
  }

  @Test
  void itsSettingsAreItsOwn() {
    assertThat(create("memory", "\"maxKeys\":0")).startsWith("400 ").contains("999999");
    assertThat(create("raft", "\"maxKeys\":5")).startsWith("400 ").contains("\\\"raft\\\"");
    assertThat(create("memory", "\"maxKeys\":5")).startsWith("201 ");
  }

  @Test
  void aStrategyThatANodeDoesNotUnderstandIsRefusedUntilItIsUpdated() {
    String later = "{\"name\":\"other\",\"strategy\":\"later\",\"maxKeys\":5}";
    assertThat(http("POST", "/v1/keyspaces?timeout=300", later))
        .startsWith("409 ")
        .contains("needs a newer release on node-1")
        .contains("not_all_updated", "\"nodes\":[\"node-1\"]", "\"outcome\":\"not_applied\"");
  }

  private String create(String strategy, String option) {
    String body = "{\"name\":\"other\",\"strategy\":\"" + strategy + "\"," + option + "}";
    return http("POST", "/v1/keyspaces", body);
  }
}
