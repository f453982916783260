package folkmoot.pow;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.testkit.PluginCluster;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole nodes in this process mine real blocks, and answer over HTTP as the manual says. */
@Tag("long")
@Tag("alone")
class ProofOfWorkIT {
  private static final String MINING = "folkmoot.engines.proof_of_work.cpu-share = 0.02";
  private static final String KEYS = "/v1/keyspaces/chain/keys/";

  /** A busy machine is no reason to refuse a request. */
  private static final String PATIENT =
      "folkmoot.gateway { default-timeout = 30s, leader-wait = 30s }\n";

  @TempDir Path folder;
  private PluginCluster nodes;

  private void start(int count, String settings) throws IOException {
    nodes = new PluginCluster(count, folder, PATIENT + settings, List.of(new ProofOfWork()));
    assertThat(create("chain", "\"blockMillis\":100,\"difficulty\":16")).startsWith("201 ");
    for (int node = 0; node < count; node++) await(node, KEYS + "a", "key_not_found");
  }

  @AfterEach
  void stop() throws IOException {
    nodes.close();
  }

  private String create(String name, String options) {
    return send(
        "POST",
        0,
        "/v1/keyspaces",
        "{\"name\":\"" + name + "\",\"strategy\":\"proof_of_work\"," + options + "}");
  }

  private String send(String method, int node, String path, String body) {
    HttpResponse<String> response = nodes.send(method, node, path, body);
    return response.statusCode() + " " + response.body();
  }

  private void await(int node, String path, String text) {
    PluginCluster.await(
        path + " at node " + node, () -> send("GET", node, path, "").contains(text));
  }

  /** Repeats a write while its node is catching up. */
  private String write(String method, int node, String key, String value) {
    String[] answer = {""};
    PluginCluster.await(
        "a write", () -> !(answer[0] = send(method, node, KEYS + key, value)).startsWith("503 "));
    assertThat(answer[0]).startsWith("200 ");
    return answer[0];
  }

  @Test
  void nothingIsMinedByDefaultAndBadInputIsNamed() throws IOException {
    start(1, "");
    assertThat(send("PUT", 0, KEYS + "a", "1"))
        .startsWith("503 ")
        .contains("no_miner", "POW_CPU_SHARE");
    for (String wrong : List.of("0", "101", "-1", "", "six", "99999999999"))
      assertThat(send("PUT", 0, KEYS + "a?confirmations=" + wrong, "1"))
          .startsWith("400 ")
          .contains("1 to 100");
    assertThat(send("GET", 0, KEYS + "a?consistency=strong", ""))
        .startsWith("400 ")
        .contains("eventual");
    for (String field : List.of("blockMillis", "difficulty", "partitions", "replicas", "w"))
      assertThat(create("other", "\"" + field + "\":2")).startsWith("400 ").contains(field);

    String metrics = send("GET", 0, "/metrics", "");
    assertThat(metrics).containsPattern("folkmoot_pow_hashes_total\\S* 0");
    assertThat(metricNames(Files.readString(Path.of("../docs/proof-of-work.md"))))
        .isEqualTo(metricNames(metrics));
  }

  private static List<String> metricNames(String text) {
    return Pattern.compile("folkmoot_pow_\\w+")
        .matcher(text)
        .results()
        .map(name -> name.group())
        .distinct()
        .sorted()
        .toList();
  }

  @Test
  void theWritesOfTwoChainsEndUpInOne() throws IOException {
    start(3, MINING);
    write("PUT", 0, "a", "1");
    await(1, KEYS + "a", "\"rivalShare\":0.1,");

    String cut =
        "{\"kind\":\"partition\",\"groups\":[[\"node-1\"],[\"node-2\",\"node-3\"]],\"durationSeconds\":300}";
    assertThat(send("POST", 0, "/v1/faults", cut)).startsWith("20");
    assertThat(write("PUT", 0, "minority", "2")).contains("\"undoChance\":1.0}");
    String large = "\"" + "x".repeat((1 << 20) - 2) + "\"";
    write("PUT", 1, "majority", large);
    write("DELETE", 1, "a", "");
    await(1, KEYS + "majority", "\"rivalShare\":0.333");

    for (int node = 0; node < 3; node++)
      assertThat(send("DELETE", node, "/v1/faults", "")).startsWith("200 ");
    for (int node = 0; node < 3; node++) {
      await(node, KEYS + "minority?confirmations=6", "\"value\":2");
      await(node, KEYS + "majority", large);
      await(node, KEYS + "a", "key_not_found");
    }
    await(0, "/v1/cluster", "\"confirmed\"");
  }
}
