package folkmoot.deploy.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.protocol.merge.Shown;
import folkmoot.protocol.merge.Update;
import folkmoot.protocol.merge.check.AllowedValues;
import folkmoot.protocol.merge.check.Asked;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * The workload of a CRDT keyspace. Clients increment counters, and repeat no update that may have
 * been made. In the end every node must show the same sums, and the updates must allow them.
 */
final class Counters implements JudgedClients {
  private static final String TYPE = "pn_counter";
  private static final String INCREMENT = "{\"type\":\"" + TYPE + "\",\"op\":\"increment\"}";
  private static final Duration CONVERGENCE = Duration.ofMinutes(1);

  private final List<ClusterNode> nodes;
  private final Workload workload;
  private final Map<String, Queue<Asked>> updates = new TreeMap<>();
  private final AtomicLong requests = new AtomicLong();
  private final List<Finding> findings = new ArrayList<>();

  Counters(List<ClusterNode> nodes, Workload workload) {
    this.nodes = nodes;
    this.workload = workload;
    workload.allKeys().forEach(key -> updates.put(key, new ConcurrentLinkedQueue<>()));
  }

  @Override
  public Runnable client(int number, BooleanSupplier over) {
    return JudgedClients.loop(
        workload, number, over, first -> JudgedClients.connect(nodes, first), this::increment);
  }

  private String path(String key) {
    return "/v1/keyspaces/" + KeyPath.segmentOf(workload.keyspace()) + "/keys/" + key;
  }

  /** It awaits a majority, since a replaced disk takes along the updates that only it has. */
  private void increment(RetryingClient client, Random chance) {
    String key = workload.key(chance.nextInt(workload.keys()));
    long invoked = System.nanoTime();
    RetryingClient.Delivery delivery =
        client.deliver(
            "POST",
            path(key) + "/ops?w=majority&timeout=" + workload.timeout().toMillis(),
            INCREMENT.getBytes(UTF_8));
    boolean isUnknown = delivery.code() == ExitCode.UNKNOWN_OUTCOME;
    if (!isUnknown && !delivery.settled())
      throw Failure.of(delivery.code(), delivery.reason().orElseThrow());
    if (!isUnknown) JudgedClients.requireOk(delivery.last().orElseThrow().answer());
    requests.incrementAndGet();
    updates
        .get(key)
        .add(new Asked("", new Update.Increment(1), invoked, System.nanoTime(), !isUnknown));
  }

  @Override
  public long operations() {
    return requests.get();
  }

  @Override
  public void end() {
    List<String> different = new ArrayList<>();
    List<String> wrong = new ArrayList<>();
    long deadline = System.nanoTime() + CONVERGENCE.toNanos();
    updates.forEach((key, asked) -> {
      List<Optional<Shown>> shown = readAtAllNodes(key);
      while (shown.size() > 1 && System.nanoTime() - deadline < 0) {
        NodeProcess.rest(Duration.ofMillis(200));
        shown = readAtAllNodes(key);
      }
      if (shown.size() > 1) different.add(key);
      AllowedValues.judge(TYPE, List.copyOf(asked), shown.get(0))
          .ifPresent(why -> wrong.add(key + ": " + why));
    });
    findings.add(Finding.of("all nodes come to the same values", different));
    findings.add(Finding.of("each increment counts once", wrong));
  }

  /** Returns the different values that the nodes have. */
  private List<Optional<Shown>> readAtAllNodes(String key) {
    return nodes.stream().map(node -> read(node, key)).distinct().toList();
  }

  private Optional<Shown> read(ClusterNode node, String key) {
    try (RetryingClient client = JudgedClients.connect(List.of(node), 0)) {
      HttpAnswer answer = client.insist("GET", path(key) + "?r=local", new byte[0]);
      return answer.status() == 404
          ? Optional.empty()
          : Optional.of(
              new Shown.Number(JudgedClients.requireOk(answer).path("value").bigIntegerValue()));
    }
  }

  @Override
  public List<Finding> findings() {
    return List.copyOf(findings);
  }
}
