package folkmoot.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.health.DiskCalls;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.node.plugin.PlainRequests;
import folkmoot.node.plugin.Plugin;
import folkmoot.node.plugin.PluginData;
import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineTypes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * Runs the {@link EngineContract} on a plug-in that offers reads and puts. A subclass only has to
 * name the plug-in.
 */
public abstract class PluginContract extends EngineContract {
  /** Returns the plug-in to be tested. */
  protected abstract EnginePlugin plugin();

  @Override
  protected final List<EnginePlugin> plugins() {
    return List.of(plugin());
  }

  @Override
  protected final String engine() {
    return Plugin.actorName(plugin().name());
  }

  /** Returns the first strategy of the plug-in. */
  @Override
  protected String strategy() {
    return plugin().types().get(0).strategy();
  }

  private PlainRequests requests() {
    return new PlainRequests(new EngineTypes(plugin().types()).find(strategy()).orElseThrow());
  }

  @Override
  protected Operation write(String key, int number) {
    return requests().put(key, Integer.toString(number));
  }

  /** Returns a call that no engine offers. */
  @Override
  protected Operation rejected(String key) {
    return new Operation.EngineCall("unknown", key, new TreeMap<>(), new byte[] {'0'}, true);
  }

  @Override
  protected Operation read(String key) {
    return requests().read(key, requests().levels().get(0));
  }

  @Override
  protected Optional<Integer> number(ClientReply reply) {
    return PlainRequests.outcome(Action.READ, reply) instanceof Outcome.Saw saw
        ? saw.value().map(Integer::valueOf)
        : Optional.empty();
  }

  @Override
  protected boolean isAbsent(ClientReply reply) {
    return PlainRequests.outcome(Action.READ, reply).equals(Outcome.ABSENT);
  }

  /** Looks for a row whose key contains the id of the group. Override it for other storage. */
  @Override
  protected boolean hasData(String group) throws IOException {
    try (PluginData data = new PluginData(folder.resolve("node-1"), new DiskCalls())) {
      AtomicBoolean found = new AtomicBoolean();
      data.rows(plugin().name())
          .forEach(
              new byte[0],
              new byte[] {-1, -1},
              row -> {
                found.set(new String(row.key(), StandardCharsets.ISO_8859_1).contains(group));
                return !found.get();
              });
      return found.get();
    }
  }

  @Test
  void clientsReadAndWriteOverHttp() {
    String key = "/v1/keyspaces/stock/keys/a";
    // The default timeout is too short for a busy machine.
    String patient = key + "?timeout=30000";
    assertThat(http("GET", patient, "")).startsWith("404 ").contains("key_not_found", "\"key\"");
    assertThat(http("PUT", patient, "7")).startsWith("20");
    for (ReadLevel level : requests().levels()) {
      String path = key + "?consistency=" + level.label();
      assertThat(http("GET", path, "")).doesNotStartWith("400 ");
      PluginCluster.await(
          "the value at " + path,
          () -> http("GET", path, "").matches("(?s)200 .*\"value\" *: *7.*"));
    }
  }
}
