package orders;

import static orders.Instances.JAR;
import static orders.Instances.NODES;
import static orders.Instances.PATIENCE;
import static orders.Instances.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.FolkmootClient;
import folkmoot.client.Publishers;
import folkmoot.client.Versioned;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes three members through a canary, a rollback, two restores and an erasure, under load. */
class IncidentsIT {
  private static final String MOOT = "../../target/folkmoot/bin/moot";
  private static final String PEERS =
      "127.0.0.1:" + NODES + ",127.0.0.1:" + (NODES + 1) + ",127.0.0.1:" + (NODES + 2);
  private static final String MEMBER = "--folkmoot.peers=" + PEERS;
  private static final String URL = "http://127.0.0.1:" + NODES;
  private static final int PIECES = 100_000;

  /** Has the orders that were answered, and that the present cluster must have. */
  private final Set<String> placed = new ConcurrentSkipListSet<>();

  /** Has the orders that are in the last backup, but whose charges are not. */
  private final List<String> replayed = new ArrayList<>();

  @AutoClose
  private final FolkmootClient client = FolkmootClient.builder(URL).timeout(PATIENCE).build();

  @AutoClose private Provider provider;
  @AutoClose private Instances instances;
  @TempDir private Path folder;
  private Postgres postgres;
  private String paying;
  private String reporting;

  @Test
  void noChargeGetsASecondKeyAndTheReportEqualsTheOrders(@TempDir Path tables) throws Exception {
    try (Postgres started = new Postgres(tables)) {
      postgres = started;
      postgres.sql(Files.readString(Path.of("report.sql")));
      provider = new Provider();
      paying = "--orders.provider=" + provider.url();
      reporting = "--orders.report=" + postgres.url();
      runUntilAllIsLost();
      Set<String> lost = restoreTheCluster();
      loseInstances(lost);
      assertEquals(List.of(), provider.ordersWithSeveralKeys());

      // Only what the cluster repeats keeps its key. A customer's new command does not.
      place("lost", Customers.ORDER);
      result("lost");
      assertEquals(List.of("lost"), provider.ordersWithSeveralKeys());
    }
  }

  private void runUntilAllIsLost() throws Exception {
    instances = new Instances(folder, "original");
    for (int member = 0; member < 3; member++)
      instances.start(member, JAR, MEMBER, paying, reporting);
    Path nextJar = NextVersion.build(JAR, folder);
    instances.awaitReady(0, 1, 2);
    instances.send(0, "POST", "/stock/other", "{\"count\":1,\"cents\":1}");
    client.keyspace("shop").entity(Stock.TYPE, "tea").ask(new Stock.Add(PIECES, 500)).join();
    place("silent", Customers.ORDER);
    Set<String> saved;
    try (Customers customers = new Customers(instances, "first", placed)) {
      customers.awaitMoreOrders();
      List<String> newer = tryCanary(nextJar);
      customers.awaitMoreOrders();
      rollBack(newer);
      restoreBesideTheOriginal();
      assertEquals(Orders.Status.CANCELLED, result("silent").status());
      awaitReportOf(Set.copyOf(placed));
      customers.awaitMoreOrders();
      saved = backUpBeforeCharges();
      place("lost", Customers.ORDER);
      awaitReportOf(Set.copyOf(placed));
      assertEquals(
          Orders.Status.RESERVING, order("trial", "copied").state().join().orElseThrow().status());
      assertEquals(List.of(), provider.keys("copied"));
      instances.close();
    }
    placed.retainAll(saved);
  }

  /** Returns the open orders that version 2 has written. */
  private List<String> tryCanary(Path nextJar) throws Exception {
    moot("entity", "pin", "shop", "order", "1");
    redeploy(nextJar);
    await(
        "version 2 is offered",
        () -> get("shop/entity-types").findValuesAsText("version").contains("2"));
    assertEquals(List.of(), placeTwelveAndFindNewer("pinned-"));
    moot("entity", "pin", "shop", "order", "1", "--except", "0,1");
    await(
        "version 2 hosts",
        () -> get("shop/entities/order?limit=1000&prefix=first-ann").findValue("points") != null);
    List<String> newer = placeTwelveAndFindNewer("canary-");
    assertTrue(!newer.isEmpty() && newer.size() < 12, newer.toString());
    for (String id : newer) await("a charge of version 2", () -> !provider.keys(id).isEmpty());
    return newer;
  }

  private List<String> placeTwelveAndFindNewer(String prefix) {
    List<String> ids = IntStream.range(0, 12).mapToObj(number -> prefix + number).toList();
    ids.forEach(id -> place(id, Customers.ORDER));
    return ids.stream()
        .filter(id -> get("shop/entities/order/" + id).get("stateVersion").asInt() == 2)
        .toList();
  }

  private void rollBack(List<String> newer) throws Exception {
    instances.stop(2);
    for (String id : newer) assertFalse(order("shop", id).state().join().orElseThrow().finished());
    provider.serveCanaries();
    redeploy(JAR);
    moot("entity", "unpin", "shop", "order");
    for (String id : newer) {
      result(id);
      JsonNode finished = get("shop/entities/order/" + id);
      assertEquals(2, finished.get("stateVersion").asInt());
      assertEquals(10, finished.at("/state/points").asInt(), "the old jar keeps the new field");
    }
  }

  private void redeploy(Path jar) throws IOException {
    instances.stop(2);
    instances.start(2, jar, MEMBER, paying, reporting);
    instances.awaitReady(2);
  }

  private void restoreBesideTheOriginal() throws Exception {
    moot("backup", "trial.zip");
    assertTrue(moot("restore", "trial.zip", "--keyspace", "shop=trial").contains("paused"));
    assertTrue(get("trial/entity-pause").get("paused").asBoolean());
    assertFalse(get("shop/entity-pause").get("paused").asBoolean());
    order("trial", "copied").ask(new Orders.Place(null, "tea", 1, null)).join();
  }

  /**
   * Under a pause, the answer, the timer and the charge of an order are sure to miss the backup.
   */
  private Set<String> backUpBeforeCharges() throws Exception {
    moot("entity", "pause", "shop");
    for (int number = 0; number < 6; number++) {
      place("answer-" + number, Customers.ORDER);
      place(
          "timer-" + number, Customers.ORDER.replace("}", ",\"payAt\":\"" + Instant.now() + "\"}"));
      replayed.addAll(List.of("answer-" + number, "timer-" + number));
    }
    Set<String> saved = Set.copyOf(placed);
    moot("backup", "last.zip");
    moot("entity", "resume", "shop");
    return saved;
  }

  /** Returns the orders that have cost money, but came too late for the backup. */
  private Set<String> restoreTheCluster() throws Exception {
    instances = new Instances(folder, "restored");
    // A consumer writes to the keyspace, so none may run before the restore has ended.
    for (int member = 0; member < 3; member++) instances.start(member, JAR, MEMBER, paying);
    instances.awaitReady(0, 1, 2);
    moot("restore", "last.zip");
    Set<String> lost = new TreeSet<>(provider.charged());
    orders().forEach(order -> lost.remove(order.key()));
    Map<String, Integer> requests = new TreeMap<>();
    for (String id : replayed) {
      assertEquals(
          Orders.Status.RESERVING, order("shop", id).state().join().orElseThrow().status());
      requests.put(id, provider.keys(id).size());
    }
    moot("entity", "resume", "shop");
    requests.forEach((id, before) -> {
      result(id);
      assertTrue(before > 0 && provider.keys(id).size() > before, "both clusters charge " + id);
    });
    return lost;
  }

  private void loseInstances(Set<String> lost) throws Exception {
    try (Customers customers = new Customers(instances, "second", placed)) {
      for (int spare : List.of(3, 4))
        instances.start(
            spare,
            JAR,
            "--folkmoot.join=" + PEERS,
            "--folkmoot.repair.spare-after=10m",
            paying,
            reporting);
      for (int spare : List.of(3, 4)) {
        instances.awaitReady(spare);
        instances.send(spare, "PUT", "/orders/spare-" + spare, Customers.ORDER);
        placed.add("spare-" + spare);
        instances.send(spare, "GET", "/orders/spare-" + spare + "/result", "");
      }
      assertEquals(List.of("lost"), postgres.sql("SELECT id FROM report WHERE id = 'lost'"));
      customers.awaitMoreOrders();
      instances.send(4, "POST", "/report/rebuild", "");
      instances.kill(3);
      customers.awaitMoreOrders();
      instances.kill(2);
      erase("silent");
      customers.awaitMoreOrders();
    }
    await("all orders end", () -> orders().stream().allMatch(order -> order.value().finished()));
    await("the report equals the orders", () -> report().equals(rows(orders().stream())));
    try (Customers customers = new Customers(instances, "third", placed)) {
      instances.stop(4);
      customers.awaitMoreOrders();
    }
    checkMoneyAndStock(lost);
  }

  private void erase(String id) throws Exception {
    assertTrue(report().contains(id + " CANCELLED 1"));
    String version = get("shop/entities/order/" + id).get("version").asText();
    moot("entity", "erase", "shop", "order", id, "--if-version", version);
    placed.remove(id);
    assertEquals(Optional.empty(), order("shop", id).state().join());
    assertEquals(
        List.of(EntityEvent.Kind.ERASED),
        Publishers.list(order("shop", id).events(0)).join().stream()
            .map(EntityEvent::kind)
            .toList());
  }

  private void checkMoneyAndStock(Set<String> lost) {
    await("all orders end", () -> orders().stream().allMatch(order -> order.value().finished()));
    List<Versioned<Orders.Order>> all = orders();
    assertTrue(all.stream().map(Versioned::key).toList().containsAll(placed));
    List<String> paid =
        all.stream()
            .filter(order -> order.value().status() == Orders.Status.PAID)
            .map(Versioned::key)
            .toList();
    assertEquals(paid, provider.charged().stream().filter(id -> !lost.contains(id)).toList());
    assertTrue(!paid.isEmpty() && paid.stream().noneMatch(id -> id.endsWith("7")));
    await(
        "the stock adds up",
        () ->
            instances.send(1, "GET", "/stock/tea", "").get("available").asInt()
                == PIECES - paid.size());
    System.out.println(all.size() + " orders, " + paid.size() + " paid, " + lost.size() + " lost");
  }

  /** Waits until these orders have ended, and the report says how. */
  private void awaitReportOf(Set<String> ids) {
    await(
        "the report follows",
        () -> {
          Set<String> ended =
              rows(
                  orders().stream()
                      .filter(order -> ids.contains(order.key()) && order.value().finished()));
          return ended.size() == ids.size() && report().containsAll(ended);
        });
  }

  private Set<String> report() {
    return Set.copyOf(postgres.sql("SELECT concat_ws(' ', id, status, pieces) FROM report"));
  }

  private static Set<String> rows(Stream<Versioned<Orders.Order>> orders) {
    return Set.copyOf(
        orders
            .map(order -> order.key() + " " + order.value().status() + " " + order.value().count())
            .toList());
  }

  private List<Versioned<Orders.Order>> orders() {
    return Publishers.list(client.keyspace("shop").entities(Orders.TYPE, "")).join();
  }

  private EntityRef<Orders.Command, Orders.Order, Orders.Order> order(String keyspace, String id) {
    return client.keyspace(keyspace).entity(Orders.TYPE, id);
  }

  private void place(String id, String body) {
    instances.send(0, "PUT", "/orders/" + id, body);
    placed.add(id);
  }

  private Orders.Order result(String id) {
    return order("shop", id).await(Orders.Order::finished, PATIENCE).join();
  }

  private JsonNode get(String path) {
    return client.call("GET", "/v1/keyspaces/" + path, "").join();
  }

  private String moot(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(Path.of(MOOT).toAbsolutePath().toString()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--url", URL));
    Path output = folder.resolve("moot.out");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) process.destroyForcibly();
    String printed = Files.readString(output);
    System.out.println(Instant.now() + " moot " + String.join(" ", arguments) + "\n" + printed);
    assertEquals(0, process.waitFor(), printed);
    return printed;
  }
}
