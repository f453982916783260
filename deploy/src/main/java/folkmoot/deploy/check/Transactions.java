package folkmoot.deploy.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.client.transport.RetryRule;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.protocol.checker.check.CounterOrder;
import folkmoot.protocol.checker.check.CounterOrder.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The workload of transactions. Clients increment and read several counters at once, or one alone,
 * and move money between accounts under a comparison. They repeat each request with its idempotency
 * key until it is answered.
 */
public final class Transactions implements JudgedClients {

  private static final int FUNDS = 100;
  private static final int MOST_STEPS = 4;

  /** One transaction reads all counters or all accounts. */
  public static final int MAX_KEYS = 128;

  private final List<ClusterNode> nodes;
  private final Workload workload;
  private final String path;
  private final List<String> counters;
  private final List<String> accounts;
  private final CounterOrder order = new CounterOrder();
  private final Queue<String> wrongBalances = new ConcurrentLinkedQueue<>();
  private final Queue<String> wrongRepetitions = new ConcurrentLinkedQueue<>();
  private final AtomicLong requests = new AtomicLong();
  private final List<Finding> findings = new ArrayList<>();

  /** Creates the workload. There is a counter and an account for each key of {@code workload}. */
  public Transactions(List<ClusterNode> nodes, Workload workload) {
    this.nodes = nodes;
    this.workload = workload;
    this.path = "/v1/keyspaces/" + KeyPath.segmentOf(workload.keyspace());
    this.counters = names("counter-");
    this.accounts = names("account-");
  }

  private List<String> names(String kind) {
    return IntStream.range(0, workload.keys())
        .mapToObj(number -> workload.prefix() + kind + number)
        .toList();
  }

  @Override
  public void begin() {
    ObjectNode batch = JsonNodeFactory.instance.objectNode();
    accounts.forEach(account -> batch.withObjectProperty("updates").put(account, FUNDS));
    try (RetryingClient client = client(0)) {
      post(client, "/batch", batch, false);
    }
  }

  @Override
  public Runnable client(int number, BooleanSupplier over) {
    return JudgedClients.loop(workload, number, over, this::client, this::act);
  }

  private RetryingClient client(int number) {
    return JudgedClients.connect(nodes, number);
  }

  private void act(RetryingClient client, Random chance) {
    List<String> chosen =
        chance
            .ints(1 + chance.nextInt(MOST_STEPS), 0, counters.size())
            .distinct()
            .mapToObj(counters::get)
            .toList();
    switch (chance.nextInt(10)) {
      case 0 -> readAlone(client, chosen.get(0));
      case 1 -> incrementAlone(client, chosen.get(0));
      case 2, 3 -> transfer(client, chance);
      case 4 -> audit(client);
      default -> count(client, chosen, key -> chance.nextBoolean(), chance.nextInt(5) == 0);
    }
  }

  private void readAlone(RetryingClient client, String counter) {
    long invoked = System.nanoTime();
    HttpAnswer answer =
        client.insist("GET", path + "/keys/" + counter + "?consistency=strong", new byte[0]);
    long sum = answer.status() == 404 ? 0 : JudgedClients.requireOk(answer).path("value").asLong();
    note(requests.incrementAndGet(), invoked, List.of(new Access(counter, false, sum)));
  }

  private void incrementAlone(RetryingClient client, String counter) {
    long invoked = System.nanoTime();
    JsonNode answer =
        post(
            client,
            "/keys/" + counter + "/increment",
            JsonNodeFactory.instance.objectNode().put("by", 1),
            false);
    note(
        requests.get(), invoked, List.of(new Access(counter, true, answer.path("value").asLong())));
  }

  private void count(
      RetryingClient client, List<String> keys, Predicate<String> increments, boolean isRepeated) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    for (String key : keys)
      if (increments.test(key)) step(body, "increment", key).put("by", 1);
      else step(body, "get", key);
    long invoked = System.nanoTime();
    List<Access> accesses = new ArrayList<>();
    for (JsonNode result : post(client, "/txn", body, isRepeated).path("results"))
      accesses.add(
          new Access(
              result.findPath("key").asText(),
              result.has("increment"),
              result.findPath("value").asLong()));
    note(requests.get(), invoked, accesses);
  }

  private void note(long number, long invoked, List<Access> accesses) {
    order.answered("request " + number, invoked, System.nanoTime(), accesses);
  }

  private void transfer(RetryingClient client, Random chance) {
    String from = accounts.get(chance.nextInt(accounts.size()));
    int amount = 1 + chance.nextInt(FUNDS);
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    body.putArray("compare").addObject().put("key", from).put("op", "ge").put("value", amount);
    step(body, "increment", from).put("by", -amount);
    step(body, "increment", accounts.get(chance.nextInt(accounts.size()))).put("by", amount);
    post(client, "/txn", body, false);
  }

  private void audit(RetryingClient client) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    accounts.forEach(account -> step(body, "get", account));
    judgeBalances(
        "a transaction", post(client, "/txn", body, false).path("results").findValues("value"));
  }

  private void judgeBalances(String reader, List<JsonNode> balances) {
    LongSummaryStatistics all = balances.stream().mapToLong(JsonNode::asLong).summaryStatistics();
    if (all.getSum() != (long) FUNDS * accounts.size() || all.getMin() < 0)
      wrongBalances.add(reader + " that has read " + balances);
  }

  private static ObjectNode step(ObjectNode body, String kind, String key) {
    return body.withArrayProperty("then").addObject().putObject(kind).put("key", key);
  }

  private JsonNode post(RetryingClient client, String route, JsonNode body, boolean isRepeated) {
    String key = RetryRule.OWN_KEY_PREFIX + workload.prefix() + requests.incrementAndGet();
    Supplier<JsonNode> send =
        () ->
            JudgedClients.requireOk(
                client.insist(
                    "POST",
                    path + route,
                    body.toString().getBytes(UTF_8),
                    Map.of("Idempotency-Key", key)));
    JsonNode answer = send.get();
    if (isRepeated && !send.get().equals(answer)) wrongRepetitions.add(key);
    return answer;
  }

  @Override
  public void onCut(long invokedNanos, long returnedNanos, Map<String, JsonNode> values) {
    Function<String, JsonNode> value = key -> values.getOrDefault(key, MissingNode.getInstance());
    order.answered(
        "a cut",
        invokedNanos,
        returnedNanos,
        counters.stream()
            .map(counter -> new Access(counter, false, value.apply(counter).asLong()))
            .toList());
    judgeBalances("a cut", accounts.stream().map(value).toList());
  }

  @Override
  public long operations() {
    return requests.get();
  }

  /** The last reads get through only if no key has stayed held. */
  @Override
  public void end() {
    try (RetryingClient client = client(0)) {
      count(client, counters, key -> false, false);
      audit(client);
    }
    findings.add(
        Finding.of("transactions are strictly serializable, and take effect once", order.judge()));
    findings.add(
        Finding.of(
            "the sum of the accounts stays, and none is overdrawn", List.copyOf(wrongBalances)));
    findings.add(Finding.of("a repetition gets the first answer", List.copyOf(wrongRepetitions)));
  }

  @Override
  public List<Finding> findings() {
    return List.copyOf(findings);
  }
}
