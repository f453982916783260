import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.Txn;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;

/**
 * Does the work of {@code survey}. Each line of the input is an order: {@code VERB KEYSPACE NAME
 * UNITS}. A verb that begins with {@code http-} sends plain requests, which the client never joins.
 */
@SuppressWarnings({"DefaultPackage", "FutureReturnValueIgnored"})
final class OperationLoad {
  private static final int OPEN = 64;
  private static final int PAGE = 100;
  private static final int PATIENCE_MINUTES = 10;
  private static final String VALUE = "v".repeat(100);
  private static final String JSON = '"' + VALUE + '"';

  private final FolkmootClient client;
  private final KeyspaceClient keyspace;
  private final String route;
  private final String name;
  private final int units;

  private OperationLoad(FolkmootClient client, String keyspace, String name, int units) {
    this.client = client;
    this.keyspace = client.keyspace(keyspace);
    this.route = "/v1/keyspaces/" + keyspace;
    this.name = name;
    this.units = units;
  }

  /** Takes the URLs of the nodes. */
  public static void main(String[] urls) throws InterruptedException {
    try (FolkmootClient client = FolkmootClient.builder(urls).timeout(Duration.ofSeconds(30)).build()) {
      for (Scanner orders = new Scanner(System.in, StandardCharsets.US_ASCII); orders.hasNext(); ) {
        String verb = orders.next();
        new OperationLoad(client, orders.next(), orders.next(), orders.nextInt()).run(verb);
        System.out.println("BENCH 0");
      }
    }
  }

  private void run(String verb) throws InterruptedException {
    switch (verb) {
      case "put" -> each(unit -> keyspace.put(key(unit), VALUE));
      case "http-put" -> each(unit -> client.call("PUT", route + "/keys/" + key(unit), JSON));
      case "get" -> each(unit -> keyspace.get(key(unit), String.class));
      case "http-get" -> each(unit -> client.call("GET", route + "/keys/" + key(unit), ""));
      case "delete" -> each(unit -> keyspace.delete(key(unit)));
      case "transact" -> each(unit -> keyspace.transact(transfer(unit)));
      case "http-transact" -> each(unit -> client.call("POST", route + "/txn", transferAsJson(unit)));
      case "scan" -> take(keyspace.scan(name + "-", String.class), () -> {});
      case "http-scan" -> scanPages();
      case "watch" -> watch();
      case "lock" -> each(unit -> client.lock(key(unit), "bench", Duration.ofMinutes(1))
          .thenCompose(held -> held.orElseThrow().release()));
      case "http-lock" -> each(unit -> client.call("PUT", "/v1/locks/" + key(unit),
          "{\"owner\":\"bench\",\"ttlMs\":60000}"));
      case "append" -> each(unit -> keyspace.stream(key(unit)).append(0, List.of(new NewEvent("e", VALUE))));
      case "http-append" -> each(unit -> client.call("POST", route + "/streams/" + name + "/events",
          "{\"events\":[{\"type\":\"e\",\"data\":" + JSON + "}]}"));
      case "replay" -> take(keyspace.stream(name).read(1), () -> {});
      case "http-saga" -> each(this::saga);
      case "count" -> each(unit -> keyspace.counter(key(unit)).increment(1));
      case "add" -> each(unit -> keyspace.set(name, Integer.class).add(unit));
      case "http-add" -> each(unit -> client.call("POST", route + "/keys/" + name + "/ops",
          "{\"type\":\"or_set\",\"op\":\"add\",\"value\":" + unit + "}"));
      case "ask", "emit" -> each(unit ->
          keyspace.entity(EmittingCounters.TYPE, key(unit)).ask(new EmittingCounters.Add(verb.equals("emit"))));
      case "http-ask" -> each(unit ->
          client.call("POST", route + "/entities/emitting/" + key(unit) + "/Add", "{\"emits\":false}"));
      case "consume" -> EmittingCounters.read(keyspace, units);
      case "http-consume" -> consumePages();
      default -> throw new IllegalArgumentException("there is no verb " + verb);
    }
  }

  private String key(int unit) {
    return String.format(Locale.ROOT, "%s-%08d", name, unit);
  }

  /** Makes a call for each unit, and fails if one of them does. */
  private void each(IntFunction<CompletableFuture<?>> call) throws InterruptedException {
    Semaphore free = new Semaphore(OPEN);
    AtomicReference<Throwable> failure = new AtomicReference<>();
    for (int unit = 0; unit < units && failure.get() == null; unit++) {
      free.acquire();
      call.apply(unit).whenComplete((result, failed) -> {
        failure.compareAndSet(null, failed);
        free.release();
      });
    }
    free.acquire(OPEN);
    if (failure.get() != null) throw new IllegalStateException(failure.get());
  }

  private Txn transfer(int unit) {
    return Txn.when(Txn.absent(key(unit))).then(Txn.increment(key(unit), -1), Txn.increment(key(unit) + "-to", 1));
  }

  private String transferAsJson(int unit) {
    return """
        {"compare":[{"key":"KEY","op":"absent"}],
         "then":[{"increment":{"key":"KEY","by":-1}},{"increment":{"key":"KEY-to","by":1}}]}"""
        .replace("KEY", key(unit));
  }

  private CompletableFuture<?> saga(int unit) {
    String step = """
        {"name":"STEP","action":{"txn":{"keyspace":"%s","then":[{"increment":{"key":"%s-STEP"}}]}}}"""
        .formatted(keyspace.name(), key(unit));
    String steps = step.replace("STEP", "first") + "," + step.replace("STEP", "second");
    return client.call("POST", "/v1/sagas", "{\"name\":\"bench\",\"steps\":[" + steps + "]}")
        .thenCompose(begun -> completion(begun.path("id").asText()));
  }

  private CompletableFuture<JsonNode> completion(String saga) {
    return client.call("GET", "/v1/sagas/" + saga + "?waitMs=5000", "").thenCompose(told ->
        switch (told.path("state").asText()) {
          case "completed" -> CompletableFuture.completedFuture(told);
          case "running" -> completion(saga);
          default -> throw new IllegalStateException("a saga has failed: " + told);
        });
  }

  private void scanPages() {
    String cursor = "";
    for (int left = units; left > 0; left -= PAGE) {
      JsonNode page = client.call("GET", route + "/keys?prefix=" + name + "-&limit=" + PAGE + cursor, "").join();
      cursor = "&cursor=" + URLEncoder.encode(page.path("cursor").asText(), StandardCharsets.UTF_8);
    }
  }

  private void consumePages() {
    String feed = route + "/feeds/emitting/bench";
    client.call("PUT", feed, "{}").join();
    for (int left = units; left > 0; ) {
      JsonNode page = client.call("GET", feed, "").join();
      left -= page.path("events").size();
      client.call("PUT", feed, "{\"token\":" + page.path("token") + "}").join();
    }
  }

  /** The watch begins behind a put, so it misses none of the later ones. */
  private void watch() throws InterruptedException {
    String seen = Long.toString(keyspace.put(name, VALUE).join());
    take(keyspace.watch(name + "-", String.class, seen), () -> run("put"));
  }

  private interface Work {
    void run() throws InterruptedException;
  }

  /** Takes an item for each unit, while other work runs. */
  private <T> void take(Flow.Publisher<T> items, Work meanwhile) throws InterruptedException {
    Semaphore taken = new Semaphore(0);
    CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    AtomicReference<Throwable> failure = new AtomicReference<>();
    items.subscribe(new Flow.Subscriber<T>() {
      @Override
      public void onSubscribe(Flow.Subscription given) {
        subscription.complete(given);
        given.request(units);
      }

      @Override
      public void onNext(T item) {
        taken.release();
      }

      @Override
      public void onError(Throwable failed) {
        failure.set(failed);
        taken.release(units);
      }

      @Override
      public void onComplete() {}
    });
    meanwhile.run();
    if (!taken.tryAcquire(units, PATIENCE_MINUTES, TimeUnit.MINUTES) || failure.get() != null)
      throw new IllegalStateException("some items have not come", failure.get());
    subscription.join().cancel();
  }
}
