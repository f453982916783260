package folkmoot.pekko;

import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Txn;
import folkmoot.client.Versioned;
import folkmoot.node.InProcessNode;
import folkmoot.node.KeyspaceSplit;
import folkmoot.node.Poll;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.SourceProvider;

/** Runs an application that writes, projects and queries without a pause or a restart. */
final class GrowingJournal implements AutoCloseable {
  private static final String KEYSPACE = "growing";
  private static final int RANGES = 8;
  private static final int WIDTH = 1024 / RANGES;

  /** Each of the future partitions has two of them. */
  private static final List<String> IDS =
      IntStream.range(0, 2 * RANGES)
          .mapToObj(each -> "note|" + (char) (0x4e00 + each * WIDTH / 2))
          .toList();

  private final List<InProcessNode> nodes;
  private final FolkmootClient client;
  private final KeyspaceClient view;
  private final ActorSystem system;
  private final FolkmootReadJournal queries;
  private final Queue<String> liveEvents = new ConcurrentLinkedQueue<>();
  private final Queue<String> liveIds = new ConcurrentLinkedQueue<>();
  private final Map<String, AtomicInteger> written = new HashMap<>();
  private final List<CompletableFuture<Void>> writers = new ArrayList<>();
  private volatile boolean isOver;

  GrowingJournal(List<InProcessNode> nodes) {
    this.nodes = nodes;
    client =
        FolkmootClient.builder(
                nodes.stream()
                    .map(node -> "http://127.0.0.1:" + node.port())
                    .toArray(String[]::new))
            .timeout(Fixture.PATIENCE)
            .build();
    view = client.keyspace("default");
    system =
        ActorSystem.create(
            "application",
            ActorSystemSetup.create(
                BootstrapSetup.create(
                    Fixture.config(KEYSPACE, "folkmoot.pekko.query.slices = 896-1023")),
                FolkmootSetup.create(client)));
    queries = Fixture.queries(system);
    startReaders();
    for (String id : IDS) {
      AtomicInteger count = new AtomicInteger();
      written.put(id, count);
      writers.add(
          CompletableFuture.runAsync(() -> write(id, count), task -> new Thread(task).start()));
    }
    awaitWrites();
  }

  private void startReaders() {
    String query = FolkmootReadJournal.IDENTIFIER;
    for (Pair<Integer, Integer> range : queries.sliceRanges(RANGES))
      project(
          "range " + range.first() / WIDTH,
          EventSourcedProvider.<String>eventsBySlices(
              Adapter.toTyped(system), query, "note", range.first(), range.second()),
          envelope -> envelope.getEvent());
    project(
        "tag",
        EventSourcedProvider.<String>eventsByTag(Adapter.toTyped(system), query, "n"),
        envelope -> envelope.event());
    queries.persistenceIds().runForeach(liveIds::add, system);
    for (String id : IDS)
      queries
          .eventsByPersistenceId(id, 1, Long.MAX_VALUE)
          .runForeach(envelope -> liveEvents.add((String) envelope.event()), system);
  }

  /** The view has all events of the projection, in their order. */
  private <E> void project(
      String name, SourceProvider<Offset, E> source, Function<E, String> event) {
    Adapter.spawnAnonymous(
        system,
        FolkmootProjection.exactlyOnce(
            view,
            "growing offset " + name,
            source,
            50,
            envelopes ->
                projected(name)
                    .thenApply(earlier ->
                        Txn.when()
                            .then(
                                Txn.put(
                                    "growing " + name,
                                    Stream.concat(earlier.stream(), envelopes.stream().map(event))
                                        .toList())))));
  }

  private CompletableFuture<List<String>> projected(String name) {
    return view.get("growing " + name, new TypeReference<List<String>>() {})
        .thenApply(found -> found.map(Versioned::value).orElse(List.of()));
  }

  private void write(String id, AtomicInteger count) {
    Note note = Note.start(system, id);
    while (!isOver) {
      int number = count.get() + 1;
      assertThat(note.add(event(id, number))).isNotEqualTo("stopped");
      within(states().upsertObject(id, number, event(id, number), ""));
      count.set(number);
    }
  }

  private FolkmootStateStore<Object> states() {
    return Fixture.states(system, FolkmootStateStore.IDENTIFIER);
  }

  /** Every fifth event makes a snapshot. */
  private static String event(String id, int number) {
    return id + number + (number % 5 == 0 ? "!" : "");
  }

  private List<String> events(String id) {
    return IntStream.rangeClosed(1, written.get(id).get())
        .mapToObj(number -> event(id, number))
        .toList();
  }

  /** Waits until each entity has begun and ended another write. */
  private void awaitWrites() {
    Map<String, Integer> before = new HashMap<>();
    written.forEach((id, count) -> before.put(id, count.get()));
    Poll.until(
        () -> "writes after " + before + ": " + written,
        () ->
            writers.stream().anyMatch(CompletableFuture::isDone)
                || IDS.stream().allMatch(id -> written.get(id).get() > before.get(id) + 1));
    writers.stream().filter(CompletableFuture::isDone).forEach(Fixture::within);
  }

  void splitWhileItsLeaderCrashes(int partitions) {
    KeyspaceSplit split = KeyspaceSplit.begin(client, KEYSPACE, partitions);
    crashALeader();
    split.await();
    awaitWrites();
  }

  /** Takes any node while the first partition has no leader. */
  private void crashALeader() {
    String id =
        within(client.call("GET", "/v1/keyspaces/" + KEYSPACE, "")).at("/groups/0/leader").asText();
    InProcessNode leader =
        nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElse(nodes.get(0));
    leader.crash();
    leader.start().awaitReady();
  }

  void assertThatAllHaveEachEventOnceAndInOrder() {
    isOver = true;
    writers.forEach(Fixture::within);
    for (int range = 0; range < RANGES; range++) {
      String name = "range " + range;
      assertHasEventsOf(idsOf(range), () -> within(projected(name)));
    }
    assertHasEventsOf(idsOf(RANGES - 1), () -> within(projected("tag")));
    assertHasEventsOf(IDS, () -> List.copyOf(liveEvents));
    for (String id : IDS) {
      assertThat(Note.start(system, id).add()).isEqualTo(String.join("", events(id)));
      assertThat(within(states().getObject(id)).value()).contains(event(id, written.get(id).get()));
    }
    List<String> all = new ArrayList<>(IDS);
    for (String id : IDS) {
      all.add("late " + id);
      Note.start(system, "late " + id).add("first");
    }
    Poll.untilAsserted(() -> assertThat(liveIds).containsExactlyInAnyOrderElementsOf(all));
  }

  private List<String> idsOf(int range) {
    return IDS.stream().filter(id -> queries.sliceForPersistenceId(id) / WIDTH == range).toList();
  }

  private void assertHasEventsOf(List<String> ids, Supplier<List<String>> reader) {
    int count = ids.stream().mapToInt(id -> written.get(id).get()).sum();
    Poll.until(() -> count + " events in " + reader.get(), () -> reader.get().size() >= count);
    List<String> seen = reader.get();
    assertThat(seen).isNotEmpty().hasSize(count);
    for (String id : ids)
      assertThat(seen).filteredOn(event -> event.startsWith(id)).isEqualTo(events(id));
  }

  @Override
  public void close() {
    isOver = true;
    Fixture.stop(system);
    within(client.call("DELETE", "/v1/keyspaces/" + KEYSPACE, ""));
    client.close();
  }
}
