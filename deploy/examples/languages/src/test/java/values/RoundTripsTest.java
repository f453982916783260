package values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.module.kotlin.KotlinModule;
import com.fasterxml.jackson.module.scala.DefaultScalaModule;
import folkmoot.client.EventStream;
import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.Txn;
import folkmoot.client.WriteOptions;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.EntityRef;
import folkmoot.entity.json.ValueJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends generated values through each way into and out of a node. Each comes back equal, or its
 * call fails before anything is stored. {@code -Dseed} and {@code -Dvalues} choose other values.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RoundTripsTest {
  private static final long SEED = Long.getLong("seed", 100);
  private static final int VALUES = Integer.getInteger("values", 24);
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Path DEPLOY = Path.of("../../src");

  private static final Map<String, Relay<?>> RELAYS =
      Map.of(
          "java", relay("java", "values.JavaSamples"),
          "kotlin", relay("kotlin", "seats.KotlinSamples", new KotlinModule.Builder().build()),
          "scala", relay("scala", "carts.ScalaSamples", new DefaultScalaModule()));

  private static EmbeddedNode node;

  /** The compilers of Kotlin and Scala may run after that of Java. */
  @SuppressWarnings("unchecked")
  private static Relay<?> relay(String name, String generator, Module... modules) {
    try {
      var samples =
          (BiFunction<Random, Boolean, Object>)
              Class.forName(generator).asSubclass(BiFunction.class).getConstructor().newInstance();
      return new Relay<>(name, samples.apply(new Random(0), true).getClass(), samples, modules);
    } catch (ReflectiveOperationException missing) {
      throw new IllegalStateException(missing);
    }
  }

  @BeforeAll
  static void start(@TempDir Path folder) {
    EmbeddedNode.Builder builder = EmbeddedNode.builder(folder).timeout(PATIENCE);
    RELAYS.values().forEach(relay -> offer(builder, relay));
    node = builder.start();
    node.ready().join();
    Map.of(
            "entities", Map.of("content", "entities"),
            "streams", Map.of("content", "streams"),
            "quorum", Map.of("strategy", "quorum"),
            "crdt", Map.of("strategy", "crdt"))
        .forEach((name, settings) -> node.client().ensureKeyspace(name, settings).join());
  }

  private static <V> void offer(EmbeddedNode.Builder builder, Relay<V> relay) {
    builder.entities(relay.type).activities(relay.echo.with((attempt, input) -> input));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String url() {
    return "http://127.0.0.1:" + node.httpPort();
  }

  private static long[] seeds() {
    return LongStream.range(SEED, SEED + VALUES).toArray();
  }

  @ParameterizedTest
  @ValueSource(strings = {"java", "kotlin", "scala"})
  void throughEntities(String language) {
    for (Relay.Way way : Relay.Way.values())
      for (long seed : seeds()) throughAnEntity(RELAYS.get(language), way, seed);
  }

  private static <V> void throughAnEntity(Relay<V> relay, Relay.Way way, long seed) {
    KeyspaceClient entities = node.client().keyspace("entities");
    String id = way + " " + seed;
    EntityRef<V, V, V> entity = entities.entity(relay.type, id);
    V value = relay.value(seed);
    CompletableFuture<V> reply = entity.ask(way == Relay.Way.COMMAND ? value : relay.blank);
    if (isRefused(reply)) {
      assertFalse(Relay.isSound(seed), () -> id + " is refused: " + reply.exceptionNow());
      assertEquals(Optional.empty(), entity.state().join(), id);
      return;
    }
    Object back =
        switch (way) {
          case REPLY -> reply.join();
          case EVENT -> first(entity.events(0), any -> true).as(relay.valueClass);
          case STATE -> first(entities.entities(relay.type, id), any -> true).value();
          case COMMAND, TIMER, MESSAGE, ANSWER, ACTIVITY ->
              entity.await(state -> !state.equals(relay.blank), PATIENCE).join();
        };
    assertSameValue(value, back, id);
  }

  @ParameterizedTest
  @ValueSource(strings = {"java", "kotlin", "scala"})
  void throughKeysStreamsAndCrdts(String language) throws IOException {
    Relay<?> relay = RELAYS.get(language);
    List<Module> modules = relay.type.jacksonModules();
    ObjectMapper mapper =
        modules.isEmpty() ? ValueJson.MAPPER : new ObjectMapper().registerModules(modules);
    int stored = 0;
    try (FolkmootClient client =
        FolkmootClient.builder(url()).timeout(PATIENCE).mapper(mapper).build()) {
      for (long seed : seeds())
        if (throughKeys(client, mapper, language + "/" + seed + "/", relay.value(seed))) stored++;
    }
    assertTrue(stored > 0, "no value was stored");
  }

  /** Returns false if the value is refused. */
  private static boolean throughKeys(
      FolkmootClient client, ObjectMapper mapper, String key, Object value) throws IOException {
    @SuppressWarnings("unchecked") // It is the class of that value.
    Class<Object> type = (Class<Object>) value.getClass();
    KeyspaceClient keys = client.keyspace("default");
    KeyspaceClient quorum = client.keyspace("quorum");
    KeyspaceClient crdts = client.keyspace("crdt");
    EventStream stream = client.keyspace("streams").stream(key.replace('/', '-'));
    List<Boolean> refusals =
        List.of(
            isRefused(keys.put(key + "put", value)),
            isRefused(keys.transact(Txn.when().then(Txn.put(key + "txn", value)))),
            isRefused(quorum.put(key, value)),
            isRefused(crdts.register(key, type).set(value)),
            isRefused(stream.append(0, List.of(new NewEvent("sample", value)))),
            isRefused(stream.put("key", value, WriteOptions.NONE)));
    assertEquals(1, refusals.stream().distinct().count(), key + refusals);
    List<Optional<Object>> backs =
        List.of(
            keys.get(key + "put", type).join().map(found -> found.value()),
            keys.transact(Txn.when().then(Txn.get(key + "txn")))
                .join()
                .get(0, type)
                .map(found -> found.value()),
            quorum.siblings(key, type).join().values().stream().findFirst(),
            stream.get("key", type).join().map(found -> found.value()));
    Optional<Object> canonical = crdts.register(key, type).get().join();
    if (refusals.getFirst()) {
      assertTrue(backs.stream().allMatch(Optional::isEmpty) && canonical.isEmpty(), key);
      assertEquals(0, stream.version().join(), key);
      return false;
    }
    for (Optional<Object> back : backs) assertSameValue(value, back.orElseThrow(), key);
    assertSameValue(value, first(keys.scan(key, type), any -> true).value(), key);
    assertSameValue(
        value, first(keys.watch(key, type, "0"), change -> change.value() != null).value(), key);
    String data = stream.page(1, 1).join().getFirst().data().toString();
    assertSameValue(value, mapper.readValue(data, type), key);
    assertSameJson(mapper.valueToTree(value), mapper.valueToTree(canonical.orElseThrow()), key);
    return true;
  }

  /** Each script also copies the JSON of the values of Java, whose numbers are the hardest. */
  @ParameterizedTest
  @CsvSource({"python3, round_trips.py", "node, round_trips.mjs"})
  void throughTheClientsOfOneFile(String program, String script) throws Exception {
    KeyspaceClient keys = node.client().keyspace("default");
    List<JsonNode> trees = new ArrayList<>();
    for (long seed : seeds()) {
      trees.add(ValueJson.MAPPER.valueToTree(new JavaSamples().apply(new Random(seed), true)));
      keys.put(program + "/original/" + (trees.size() - 1), trees.getLast()).join();
    }
    String path = DEPLOY.resolve("test/clients").resolve(script).toString();
    ProcessBuilder builder =
        new ProcessBuilder(program, path, url(), program, "" + SEED, "" + VALUES);
    builder.environment().put("PYTHONPATH", DEPLOY.resolve("main/dist/share/clients").toString());
    builder.environment().put("PYTHONDONTWRITEBYTECODE", "1");
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    for (int number = 0; number < VALUES; number++) {
      String key = program + "/copy/" + number;
      assertSameJson(
          trees.get(number), keys.get(key, JsonNode.class).join().orElseThrow().value(), key);
    }
  }

  private static boolean isRefused(CompletableFuture<?> call) {
    try {
      call.join();
      return false;
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof FolkmootException refusal
          && refusal.getMessage().contains("does not survive JSON")
          && refusal.outcome() == FolkmootException.Outcome.NOT_APPLIED) return true;
      throw failed;
    }
  }

  private static void assertSameValue(Object given, Object back, String where) {
    assertEquals(given.toString(), back.toString(), where);
    assertEquals(given, back, where);
  }

  /** Ignores the order of fields, and how a number is spelt. */
  private static void assertSameJson(JsonNode given, JsonNode back, String where) {
    boolean isSame =
        given.equals(
            (one, other) ->
                one.isNumber() && other.isNumber()
                    ? new BigDecimal(one.asText()).compareTo(new BigDecimal(other.asText()))
                    : one.equals(other) ? 0 : 1,
            back);
    assertTrue(isSame, () -> where + ": " + given + " came back as " + back);
  }

  private static <T> T first(Flow.Publisher<T> items, Predicate<T> isWanted) {
    CompletableFuture<T> found = new CompletableFuture<>();
    items.subscribe(
        new Flow.Subscriber<T>() {
          @Override
          public void onSubscribe(Flow.Subscription subscription) {
            var _ = found.thenRun(subscription::cancel);
            subscription.request(Long.MAX_VALUE);
          }

          @Override
          public void onNext(T item) {
            if (isWanted.test(item)) found.complete(item);
          }

          @Override
          public void onError(Throwable failure) {
            found.completeExceptionally(failure);
          }

          @Override
          public void onComplete() {
            found.completeExceptionally(new AssertionError("nothing has come"));
          }
        });
    return found.join();
  }
}
