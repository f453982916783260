package folkmoot.deploy.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.protocol.checker.check.CounterOrder;
import folkmoot.protocol.checker.check.CounterOrder.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * The workload of streams. Clients append events, read the newest ones, and trim the old ones. An
 * append counts as an increment of the version of its stream.
 */
final class Streams implements JudgedClients {
  private static final int KEPT_EVENTS = 100;
  private static final int EVENTS_PER_READ = 5;

  private record Place(String stream, long version) {}

  private final List<ClusterNode> nodes;
  private final Workload workload;
  private final CounterOrder order = new CounterOrder();
  private final Map<Place, Long> events = new ConcurrentHashMap<>();
  private final Queue<String> wrongEvents = new ConcurrentLinkedQueue<>();
  private final AtomicLong requests = new AtomicLong();
  private final List<Finding> findings = new ArrayList<>();

  Streams(List<ClusterNode> nodes, Workload workload) {
    this.nodes = nodes;
    this.workload = workload;
  }

  @Override
  public Runnable client(int number, BooleanSupplier over) {
    return JudgedClients.loop(
        workload, number, over, first -> JudgedClients.connect(nodes, first), this::act);
  }

  private void act(RetryingClient client, Random chance) {
    String stream = workload.key(chance.nextInt(workload.keys()));
    if (chance.nextInt(3) == 0) read(client, stream);
    else append(client, stream);
  }

  private String path(String stream) {
    String keyspace =
        workload.keyspace().equals(CheckedKeyspace.DEFAULT)
            ? ""
            : "/keyspaces/" + KeyPath.segmentOf(workload.keyspace());
    return "/v1" + keyspace + "/streams/" + stream + "/events";
  }

  private void append(RetryingClient client, String stream) {
    long number = requests.incrementAndGet();
    long invoked = System.nanoTime();
    String body = "{\"events\":[{\"type\":\"check\",\"data\":" + number + "}]}";
    long version =
        JudgedClients.requireOk(client.insist("POST", path(stream), body.getBytes(UTF_8)))
            .path("version")
            .asLong();
    order.answered(
        "request " + number,
        invoked,
        System.nanoTime(),
        List.of(new Access(stream, true, version)));
    note(new Place(stream, version), number);
    if (version % KEPT_EVENTS == 0 && version > KEPT_EVENTS)
      JudgedClients.requireOk(
          client.insist(
              "DELETE", path(stream) + "?before=" + (version - KEPT_EVENTS), new byte[0]));
  }

  private void read(RetryingClient client, String stream) {
    long number = requests.incrementAndGet();
    long invoked = System.nanoTime();
    JsonNode page =
        JudgedClients.requireOk(
            client.insist(
                "GET", path(stream) + "?reverse=true&limit=" + EVENTS_PER_READ, new byte[0]));
    long version = page.path("version").asLong();
    order.answered(
        "request " + number,
        invoked,
        System.nanoTime(),
        List.of(new Access(stream, false, version)));
    for (int back = 0; back < Math.min(version, EVENTS_PER_READ); back++)
      note(new Place(stream, version - back), page.path("events").path(back).path("data").asLong());
  }

  /** A read may see an event before its append is answered. */
  private void note(Place place, long data) {
    Long known = events.putIfAbsent(place, data);
    if (known != null && known != data)
      wrongEvents.add(
          "event "
              + place.version()
              + " of "
              + place.stream()
              + ", which is both "
              + known
              + " and "
              + data);
  }

  @Override
  public long operations() {
    return requests.get();
  }

  @Override
  public void end() {
    try (RetryingClient client = JudgedClients.connect(nodes, 0)) {
      workload.allKeys().forEach(stream -> read(client, stream));
    }
    findings.add(Finding.of("appends are linearizable, and take effect once", order.judge()));
    findings.add(Finding.of("reads have the events that were appended", List.copyOf(wrongEvents)));
  }

  @Override
  public List<Finding> findings() {
    return List.copyOf(findings);
  }
}
