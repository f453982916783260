package folkmoot.pekko;

import static folkmoot.pekko.Fixture.all;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.Txn;
import folkmoot.client.Versioned;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.SourceProvider;
import org.apache.pekko.projection.jdbc.JdbcSession;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import scala.jdk.javaapi.CollectionConverters;

@Tag("slow")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProjectionTest {
  private static final String QUERY = FolkmootReadJournal.IDENTIFIER;
  private static final ActorSystem system =
      Fixture.application(
          "projected",
          """
          folkmoot.pekko.journal.event-adapters.twice = "folkmoot.pekko.QueryTest$Twice"
          folkmoot.pekko.journal.event-adapter-bindings { "java.lang.Integer" = twice }
          """);

  private final KeyspaceClient view = Fixture.NODE.client().keyspace("default");

  private static LinkedApplication nodes;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    nodes = new LinkedApplication(folder);
  }

  @AfterAll
  static void stop() throws IOException {
    Fixture.stop(system);
    nodes.close();
  }

  private static SourceProvider<Offset, EventEnvelope<String>> bySlices(
      ActorSystem of, String type) {
    return EventSourcedProvider.eventsBySlices(Adapter.toTyped(of), QUERY, type, 0, 1023);
  }

  /** Counts each event in a key of its own. */
  private static CompletionStage<Txn> counting(String prefix, Stream<?> events) {
    return CompletableFuture.completedFuture(
        Txn.when()
            .then(events.map(event -> Txn.increment(prefix + event, 1)).toArray(Txn.Step[]::new)));
  }

  private static void assertEachCountsOnce(KeyspaceClient view, String prefix, int events) {
    Fixture.eventually(
        system,
        () ->
            assertThat(all(FolkmootSources.scan(view, prefix, Long.class), system))
                .hasSize(events)
                .map(Versioned::value)
                .containsOnly(1L));
  }

  @Test
  void theEventsOfAnAdapterCommitTogetherAlsoBesideARivalAndAfterFailures() {
    Queue<List<String>> batches = new ConcurrentLinkedQueue<>();
    AtomicInteger calls = new AtomicInteger();
    Behavior<ProjectionBehavior.Command> projection =
        FolkmootProjection.exactlyOnce(
            view,
            "offset of pairs",
            bySlices(system, "pair"),
            3,
            envelopes -> {
              if (calls.incrementAndGet() == 5) throw new IllegalStateException("on purpose");
              batches.add(envelopes.stream().map(EventEnvelope::getEvent).toList());
              return counting("pair/", envelopes.stream().map(EventEnvelope::getEvent));
            });
    List<ActorRef<ProjectionBehavior.Command>> rivals =
        List.of(
            Adapter.spawnAnonymous(system, projection), Adapter.spawnAnonymous(system, projection));
    Writer writer = new Writer(system, "pair|1");
    writer.write(1, IntStream.range(0, 100).boxed().toList());
    for (int number = 101; number <= 110; number++) writer.write(number, List.of(number));
    assertEachCountsOnce(view, "pair/", 220);
    assertThat(batches)
        .allSatisfy(batch ->
            assertThat(batch)
                .containsExactly(batch.get(0), batch.get(0).replace("first", "second")));
    TestKit watcher = new TestKit(system);
    for (ActorRef<ProjectionBehavior.Command> rival : rivals) {
      rival.tell(ProjectionBehavior.stopMessage());
      watcher.expectTerminated(watcher.watch(Adapter.toClassic(rival)));
    }
  }

  @Test
  void inScalaItGoesOnFromANumberOrWithinAnEvent() {
    new Writer(system, "scala|1").write(1, List.of(1, 2));
    long last = PartitionQueries.position(within(Fixture.queries(system).lastOffset(0)));
    within(view.put("offset of number/", last - 1));
    within(view.put("offset of within/", Map.of("position", last, "done", 1)));
    for (String prefix : List.of("number/", "within/"))
      Adapter.spawnAnonymous(
          system,
          ScalaProjection.exactlyOnce(
              view,
              "offset of " + prefix,
              org.apache.pekko.projection.eventsourced.scaladsl.EventSourcedProvider
                  .<String>eventsBySlices(Adapter.toTyped(system), QUERY, "scala", 0, 1023),
              10,
              envelopes ->
                  Stages.toScala(
                      counting(
                          prefix,
                          CollectionConverters.asJava(envelopes).stream()
                              .map(EventEnvelope::getEvent)))));
    assertEachCountsOnce(view, "number/", 2);
    assertEachCountsOnce(view, "within/", 1);
  }

  /** It resumes one before its stored position, which is the end of the skipped range here. */
  @Test
  void itRestartsRightAfterTheFirstEventThatFollowsARestore() {
    Writer writer = new Writer(system, "restored|1");
    TestKit watcher = new TestKit(system);
    for (int number = 1; number <= 3; number++) {
      if (number == 2)
        within(
            Fixture.NODE
                .client()
                .call("POST", "/v1/keyspaces/projected/import?positions=new", null));
      writer.write(number, List.of("event " + number));
      var projection =
          Adapter.spawnAnonymous(
              system,
              FolkmootProjection.exactlyOnce(
                  view,
                  "offset of restored",
                  bySlices(system, "restored"),
                  10,
                  envelopes ->
                      counting("restored/", envelopes.stream().map(EventEnvelope::getEvent))));
      assertEachCountsOnce(view, "restored/", number);
      projection.tell(ProjectionBehavior.stopMessage());
      watcher.expectTerminated(watcher.watch(Adapter.toClassic(projection)));
    }
    JsonNode offset = within(view.get("offset of restored", JsonNode.class)).orElseThrow().value();
    assertThat(offset.path("position").asLong()).isGreaterThan(1L << 50);
  }

  @Test
  void anUnreadableEventStopsItAfterAllThatCameBefore() {
    new Writer(system, "broken|1").write(1, List.of("a", "b"));
    within(
        Fixture.NODE.client().keyspace("projected").stream("broken|1")
            .append(2, List.of(new NewEvent("foreign", 1))));
    var projection =
        Adapter.spawnAnonymous(
            system,
            FolkmootProjection.exactlyOnce(
                view,
                "offset of broken",
                bySlices(system, "broken"),
                10,
                envelopes -> counting("broken/", envelopes.stream().map(EventEnvelope::getEvent))));
    assertEachCountsOnce(view, "broken/", 2);
    projection.tell(ProjectionBehavior.stopMessage());
  }

  private record Session(Connection connection) implements JdbcSession {
    static Session of(Postgres postgres) {
      try {
        Connection connection = postgres.connect("postgres");
        connection.setAutoCommit(false);
        return new Session(connection);
      } catch (SQLException failed) {
        throw new IllegalStateException(failed);
      }
    }

    void count(String projection, Object event) {
      try (PreparedStatement insert =
          connection.prepareStatement("insert into seen values (?, ?)")) {
        insert.setString(1, projection);
        insert.setString(2, event.toString());
        insert.execute();
      } catch (SQLException failed) {
        throw new IllegalStateException(failed);
      }
    }

    @Override
    public <R> R withConnection(Function<Connection, R> work) throws Exception {
      return work.apply(connection);
    }

    @Override
    public void commit() throws SQLException {
      connection.commit();
    }

    @Override
    public void rollback() throws SQLException {
      connection.rollback();
    }

    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }

  /** Starts a projection of Pekko on PostgreSQL, and one of Folkmoot, on the same source. */
  private static <E> void project(
      ActorSystem application,
      Postgres postgres,
      KeyspaceClient view,
      String name,
      SourceProvider<Offset, E> source,
      java.util.function.Function<E, String> event) {
    Adapter.spawnAnonymous(
        application,
        ProjectionBehavior.create(
            JdbcProjection.exactlyOnce(
                ProjectionId.of(name, "0"),
                source,
                () -> Session.of(postgres),
                () ->
                    JdbcHandler.fromFunction(
                        (BiConsumer<Session, E>)
                            (session, envelope) -> session.count(name, event.apply(envelope))),
                Adapter.toTyped(application))));
    Adapter.spawnAnonymous(
        application,
        FolkmootProjection.exactlyOnce(
            view,
            "offset " + name,
            source,
            20,
            envelopes -> counting(name + "/", envelopes.stream().map(event))));
  }

  @Test
  void aJournalGrowsFromOneToEightPartitionsWhileNodesCrash() {
    try (GrowingJournal journal = new GrowingJournal(nodes.nodes())) {
      journal.splitWhileItsLeaderCrashes(4);
      journal.splitWhileItsLeaderCrashes(8);
      journal.assertThatAllHaveEachEventOnceAndInOrder();
    }
  }

  @Test
  @Order(Integer.MAX_VALUE) // It leaves a node down.
  void eachEventCountsOnceThroughAFailover(@TempDir Path ofPostgres) throws IOException {
    try (Postgres postgres = new Postgres(ofPostgres)) {
      ActorSystem application =
          nodes.application(
              "pekko.projection.jdbc { dialect = postgres-dialect, blocking-jdbc-dispatcher.thread-pool-executor.fixed-pool-size = 2 }");
      KeyspaceClient counts = nodes.client().keyspace("default");
      postgres.sql("postgres", "create table seen (projection text, event text)");
      within(
          JdbcProjection.createTablesIfNotExists(
              () -> Session.of(postgres), Adapter.toTyped(application)));
      project(
          application,
          postgres,
          counts,
          "slices",
          bySlices(application, "note"),
          EventEnvelope::getEvent);
      project(
          application,
          postgres,
          counts,
          "tag",
          EventSourcedProvider.<String>eventsByTag(Adapter.toTyped(application), QUERY, "t"),
          envelope -> envelope.event());
      CompletionStage<List<Object>> ofOne =
          Fixture.queries(application)
              .eventsByPersistenceId("note|0", 1, 30)
              .map(envelope -> envelope.event())
              .runWith(Sink.seq(), application);

      List<Note> notes =
          IntStream.range(0, 4).mapToObj(id -> Note.start(application, "note|" + id)).toList();
      CompletableFuture<Void> failover = new CompletableFuture<>();
      for (int round = 0; round < 30; round++) {
        if (round == 10)
          failover.completeAsync(nodes::loseLeader, task -> new Thread(task).start());
        if (round == 20) within(failover);
        for (int id = 0; id < 4; id++)
          assertThat(notes.get(id).add("t" + id + "-" + round)).isNotEqualTo("stopped");
      }

      assertThat(within(ofOne))
          .isEqualTo(IntStream.range(0, 30).mapToObj(round -> "t0-" + round).toList());
      for (String name : List.of("slices", "tag")) {
        assertEachCountsOnce(counts, name + "/", 120);
        Fixture.eventually(
            system,
            () ->
                assertThat(
                        postgres.sql(
                            "postgres", "select event from seen where projection = '" + name + "'"))
                    .hasSize(120)
                    .doesNotHaveDuplicates());
      }
    }
  }
}
