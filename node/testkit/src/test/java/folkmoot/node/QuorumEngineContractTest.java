package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.engine.EngineData;
import folkmoot.node.health.DiskCalls;
import folkmoot.node.store.RowStore;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.JsonValue;
import folkmoot.testkit.EngineContract;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every rule of the contract holds for quorum keyspaces, although their operations are calls. */
@Tag("slow")
@Tag("real-time")
@Tag("long")
class QuorumEngineContractTest extends EngineContract {
  private static final String KEY = "/v1/keyspaces/stock/keys/a";

  @Override
  protected String engine() {
    return "quorum";
  }

  @Override
  protected String strategy() {
    return "quorum";
  }

  private static Operation call(String verb, String key, String w, String body) {
    TreeMap<String, String> parameters = new TreeMap<>();
    if (!w.isEmpty()) parameters.put("w", w);
    return new Operation.EngineCall(
        verb, key, parameters, body.getBytes(StandardCharsets.UTF_8), !verb.equals("read"));
  }

  @Override
  protected Operation write(String key, int number) {
    return call("put", key, "", Integer.toString(number));
  }

  /** One node has one copy. */
  @Override
  protected Operation rejected(String key) {
    return call("put", key, "two", "0");
  }

  @Override
  protected Operation read(String key) {
    return call("read", key, "", "");
  }

  @Override
  protected Optional<Integer> number(ClientReply reply) {
    return reply instanceof ClientReply.EngineAnswer answer && answer.status() == 200
        ? Optional.of(Integer.valueOf(value(answer)))
        : Optional.empty();
  }

  private static String value(ClientReply.EngineAnswer answer) {
    JsonValue.Fields fields = (JsonValue.Fields) JsonValue.parse(answer.json()).orElseThrow();
    return fields.values().get("value").text();
  }

  @Override
  protected boolean isAbsent(ClientReply reply) {
    return reply instanceof ClientReply.EngineAnswer answer && answer.status() == 404;
  }

  @Override
  protected boolean hasData(String group) {
    try (EngineData data = new EngineData(folder.resolve("node-1"), "quorum", new DiskCalls())) {
      boolean[] has = {false};
      RowStore store = data.open();
      byte[] from = (group + '\0').getBytes(StandardCharsets.UTF_8);
      byte[] to = (group + '\1').getBytes(StandardCharsets.UTF_8);
      store.forEach(
          from,
          to,
          row -> {
            has[0] = true;
            return false;
          });
      return has[0];
    }
  }

  @Test
  void clientsUseItThroughTheRoutesOfAllKeyspaces() {
    assertThat(http("PUT", KEY, "{\"n\":1}")).startsWith("200 ").contains("\"conflict\":false");
    assertThat(http("GET", KEY, "")).startsWith("200 ").contains("\"value\":{\"n\":1}");
    assertThat(http("GET", "/v1/keyspaces/stock/keys?consistency=eventual", ""))
        .startsWith("200 ")
        .contains("\"key\":\"a\"");
    assertThat(http("GET", KEY + "/replicas", "")).startsWith("200 ").contains("\"node-1\"");
    assertThat(http("DELETE", KEY, "")).startsWith("200 ");
    assertThat(http("GET", KEY, "")).startsWith("404 ").contains("key_not_found");
    assertThat(http("PUT", KEY, "{")).startsWith("400 ").contains("invalid_json");
    assertThat(http("PUT", KEY + "?w=9", "1")).startsWith("400 ").contains("invalid_w");
    assertThat(http("GET", KEY + "?r=two&consistency=one", "")).startsWith("400 ");
    assertThat(http("GET", KEY + "?consistency=causal", "")).contains("unknown_level", "quorum");
    assertThat(http("POST", "/v1/keyspaces/stock/batch", "{}")).contains("not_offered");
    assertThat(http("GET", "/v1/keyspaces/stock", "")).contains("\"conflicts\":\"lww\"");
  }

  @Test
  void aHeaderIsNoParameterAndAParameterNoHeader() {
    assertThat(http("PUT", KEY + "?x-causal-context=", "1")).contains("unknown_parameter");
    assertThat(http("PUT", KEY, "1", "W", "9")).startsWith("200 ");
    assertThat(http("PUT", KEY, "1", "X-Causal-Context", "x")).contains("invalid_context");
    assertThat(http("PUT", KEY, "1", "If-Match", "\"1\"")).contains("not_offered", "If-Match");
  }
}
