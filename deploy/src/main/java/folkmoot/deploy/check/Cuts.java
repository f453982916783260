package folkmoot.deploy.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.terminal.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * Takes a cut as a backup does, which freezes all partitions, and gives its values to the clients.
 *
 * @param clients nothing if they judge no cuts
 */
record Cuts(Workload workload, Optional<? extends Check.Clients> clients) implements FaultType {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final byte[] NO_BODY = new byte[0];

  @Override
  public String kind() {
    return "cut";
  }

  @Override
  public ActiveFault strike(List<ClusterNode> nodes, ClusterNode leader, Random chance) {
    String path = "/v1/keyspaces/" + KeyPath.segmentOf(workload.keyspace());
    try (RetryingClient client =
        new RetryingClient(
            nodes, chance.nextInt(nodes.size()), PATIENCE, "check", perhapsApplied -> {})) {
      long invoked = System.nanoTime();
      HttpAnswer taken = client.insist("POST", path + "/cuts", NO_BODY);
      long returned = System.nanoTime();
      if (!taken.ok()) throw Failure.of(Verdict.of(taken, false), "no cut: " + taken.error());
      String cut = taken.json().path("cut").asText();
      if (clients.isPresent())
        read(
                client,
                path + "/export?purpose=comparison&cut=" + cut,
                taken.json().path("partitions").asInt())
            .ifPresent(values -> clients.get().onCut(invoked, returned, values));
      client.insist("POST", path + "/cuts/close", ("{\"cut\":\"" + cut + "\"}").getBytes(UTF_8));
    }
    return new ActiveFault(List.of(), () -> {});
  }

  /** Returns the keys of this check, or nothing if the cut was lost. */
  private Optional<Map<String, JsonNode>> read(
      RetryingClient client, String export, int partitions) {
    Map<String, JsonNode> values = new TreeMap<>();
    for (int partition = 0; partition < partitions; partition++)
      for (String cursor = ""; cursor != null; ) {
        HttpAnswer page =
            client.insist("GET", export + "&partition=" + partition + cursor, NO_BODY);
        if (!page.ok()) return Optional.empty();
        List<JsonNode> lines =
            page.text()
                .lines()
                .map(line -> new HttpAnswer(200, page.headers(), line.getBytes(UTF_8)).json())
                .toList();
        for (JsonNode line : lines)
          if (line.path("key").asText().startsWith(workload.prefix()))
            values.put(line.path("key").asText(), line.path("value"));
        cursor =
            lines.get(0).hasNonNull("cursor")
                ? "&cursor=" + lines.get(0).get("cursor").asText()
                : null;
      }
    return Optional.of(values);
  }
}
