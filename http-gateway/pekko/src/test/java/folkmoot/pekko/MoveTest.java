package folkmoot.pekko;

import static folkmoot.pekko.Fixture.all;
import static folkmoot.pekko.Fixture.failure;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.pekko.JournalCopier.Phase;
import folkmoot.pekko.JournalCopier.Plugins;
import folkmoot.pekko.JournalCopier.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves an application from pekko-persistence-jdbc on PostgreSQL to Folkmoot, and back. */
@Tag("slow")
@Tag("long")
public class MoveTest {
  private static final String LONG_ID = "note|" + "ж".repeat(125);
  private static final List<String> NOTES =
      List.of("note|plain", "note|long", "note|trimmed", "note|emptied", "note|new", LONG_ID);
  private static final List<String> MEMOS =
      List.of("memo|often", "memo|once", "memo|deleted", "memo|new");

  @TempDir private Path folder;
  private Postgres postgres;

  /** Changes each event in both directions, so that a second pass shows. */
  public static final class Scaling implements EventAdapter {
    @Override
    public String manifest(Object event) {
      return "scaling";
    }

    @Override
    public Object toJournal(Object event) {
      return event instanceof Long number ? (Object) (number.intValue() * 10) : -1;
    }

    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return EventSeq.single(manifest + " " + event);
    }
  }

  @BeforeEach
  void start() throws IOException {
    postgres = new Postgres(folder);
    for (String database : List.of("shop", "empty")) {
      postgres.sql("postgres", "create database " + database);
      try (InputStream schema =
          MoveTest.class.getResourceAsStream("/schema/postgres/postgres-create-schema.sql")) {
        for (String statement :
            new String(schema.readAllBytes(), StandardCharsets.UTF_8).split(";", -1))
          postgres.sql(database, statement);
      }
    }
  }

  @AfterEach
  void stop() throws IOException {
    if (postgres != null) postgres.close();
  }

  private <T> T in(String database, Plugins plugins, Function<ActorSystem, T> work) {
    ActorSystem system =
        Fixture.application(
            "moved",
            """
            pekko-persistence-jdbc.shared-databases.slick {
              profile = "slick.jdbc.PostgresProfile$"
              db { driver = org.postgresql.Driver, url = "%s", numThreads = 4, maxConnections = 4, minConnections = 1 }
            }
            adapters { event-adapters.scaling = "folkmoot.pekko.MoveTest$Scaling", event-adapter-bindings { "java.lang.Long" = scaling, "java.lang.Integer" = scaling } }
            jdbc-journal = ${adapters} { use-shared-db = slick, circuit-breaker.call-timeout = 3m }
            jdbc-snapshot-store { use-shared-db = slick, circuit-breaker.call-timeout = 3m }
            jdbc-durable-state-store.use-shared-db = slick
            folkmoot.pekko.journal = ${adapters}
            pekko.persistence { journal.plugin = "%s", snapshot-store.plugin = "%s", state.plugin = "%s" }
            """
                .formatted(
                    postgres.url(database),
                    plugins.journal(),
                    plugins.snapshots(),
                    plugins.states()));
    try {
      return work.apply(system);
    } finally {
      Fixture.stop(system);
    }
  }

  /** Returns the state of each entity, with its highest number or its revision. */
  private static List<Object> recovered(ActorSystem system) {
    List<Object> all = new ArrayList<>();
    for (String id : NOTES)
      all.addAll(List.of(Note.start(system, id).add(), new Writer(system, id).replay(0)));
    all.add(new Writer(system, "adapted").replay(10));
    for (String id : MEMOS) {
      String state = Memo.write(system, id, "");
      all.add(state.isEmpty() ? "none" : state + within(states(system).getObject(id)).revision());
    }
    return all;
  }

  @SuppressWarnings("unchecked")
  private static DurableStateUpdateStore<Object> states(ActorSystem system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(DurableStateUpdateStore.class, "");
  }

  private static List<Object> fill(ActorSystem system) {
    Note.start(system, "note|plain").add("a1", "b2", "a3");
    Note.start(system, "note|long")
        .add(IntStream.range(0, 700).mapToObj(number -> "c" + number).toArray(String[]::new));
    Note trimmed = Note.start(system, "note|trimmed");
    trimmed.add("d1", "d2!");
    trimmed.add("d3", "a4");
    new Writer(system, "note|trimmed").deleteTo(2);
    Note emptied = Note.start(system, "note|emptied");
    emptied.add("e1", "e2!");
    emptied.add();
    new Writer(system, "note|emptied").deleteTo(2);
    Note.start(system, LONG_ID).add("f1!");
    new Writer(system, "adapted").write(1, List.of(1L), List.of(new Object()), List.of(3L));
    Memo.write(system, "memo|often", "", "a", "b", "c");
    Memo.write(system, "memo|once", "", "x");
    Memo.write(system, "memo|deleted", "", "y");
    return recovered(system);
  }

  private static List<Object> goOn(ActorSystem system) {
    for (String id : NOTES.subList(0, 5)) Note.start(system, id).add("a+");
    Note plain = Note.start(system, "note|plain");
    plain.add("g!");
    plain.add("g");
    new Writer(system, "note|plain").deleteTo(5);
    Note trimmed = Note.start(system, "note|trimmed");
    trimmed.add("h!");
    trimmed.add();
    new Writer(system, "note|trimmed").deleteTo(Long.MAX_VALUE);
    new Writer(system, "adapted").write(4, List.of(new Object()), List.of(5L));
    Memo.write(system, "memo|often", "", "d", "e");
    Memo.write(system, "memo|new", "", "m", "n");
    Memo.write(system, "memo|deleted", "", Memo.DELETE);
    return recovered(system);
  }

  /** It is the procedure of the docs. */
  private JournalCopier toFolkmoot(ActorSystem system) {
    return JournalCopier.of(system, Plugins.JDBC, Plugins.FOLKMOOT)
        .ids(
            JournalCopier.sql(
                () -> postgres.connect("shop"),
                "select persistence_id from event_journal union select persistence_id from snapshot"))
        .stateIds(
            JournalCopier.sql(
                () -> postgres.connect("shop"), "select persistence_id from durable_state"))
        .tags((id, event) ->
            id.startsWith("note|") ? Set.of(event.toString().substring(0, 1)) : Set.of())
        .stateTag((id, state) -> "memo");
  }

  private List<String> dump(String database) {
    return Stream.of("event_journal", "event_tag", "snapshot", "durable_state")
        .flatMap(table ->
            postgres.sql(database, "select row::text from " + table + " row order by 1").stream())
        .toList();
  }

  private List<String> tagged(String database) {
    return postgres.sql(
        database,
        "select tag || persistence_id || sequence_number from event_journal join event_tag on ordering = event_id where not deleted order by 1");
  }

  @Test
  void everyEntityRecoversTheSameStateEachTime() {
    List<Object> before = in("shop", Plugins.JDBC, MoveTest::fill);
    assertThat(before)
        .contains(
            "d1d2!d3a4", "e1e2!", List.of(2L), "abc3", List.of("scaling 10", "scaling 30", 3L));
    List<String> source = dump("shop");

    in("shop", Plugins.JDBC, this::interruptedCopy);
    assertThat(within(Fixture.NODE.client().keyspace("moved").stream("note|long").version()))
        .isEqualTo(256);
    List<Progress> told = new CopyOnWriteArrayList<>();
    Progress compared =
        in("shop", Plugins.JDBC, system -> within(toFolkmoot(system).onProgress(told::add).run()));
    assertThat(compared).isEqualTo(new Progress(Phase.COMPARE, 708, 3, 3));
    assertThat(told)
        .filteredOn(progress -> progress.phase() == Phase.COPY)
        .last()
        .matches(copied -> copied.events() <= 708 - 256);
    assertThat(dump("shop")).isEqualTo(source);

    List<Object> later =
        in(
            "shop",
            Plugins.FOLKMOOT,
            system -> {
              assertThat(recovered(system)).isEqualTo(before);
              assertTagsAndTimes(system);
              return goOn(system);
            });
    assertThat(later).contains("e1e2!a+", List.of(3L), "abcde5");

    Throwable refused =
        in(
            "shop",
            Plugins.JDBC,
            system -> failure(JournalCopier.of(system, Plugins.FOLKMOOT, Plugins.JDBC).run()));
    assertThat(refused)
        .hasMessageContainingAll(
            "CHECK",
            "\"note|plain\": the target has an event 1, which the source lacks",
            "\"memo|often\"");
    assertThat(dump("shop")).isEqualTo(source);

    for (String database : List.of("shop", "empty")) {
      in(
          database,
          Plugins.JDBC,
          system -> {
            JournalCopier back = JournalCopier.of(system, Plugins.FOLKMOOT, Plugins.JDBC);
            return within((database.equals("shop") ? back.overEarlierCopy() : back).run());
          });
      assertThat(in(database, Plugins.JDBC, MoveTest::recovered)).isEqualTo(later);
      assertThat(postgres.sql(database, "select distinct tag from durable_state"))
          .containsExactly("memo");
    }
    assertThat(tagged("empty")).isEqualTo(tagged("shop")).contains("cnote|long700", "anote|new1");
  }

  /** Ends the actor system when the copy has read the second page of the longest entity. */
  private Throwable interruptedCopy(ActorSystem system) {
    AtomicBoolean isCopying = new AtomicBoolean();
    CompletableFuture<Void> isHalfDone = new CompletableFuture<>();
    CompletionStage<Progress> copy =
        toFolkmoot(system)
            .onProgress(progress -> isCopying.compareAndSet(false, progress.states() == 3))
            .tags((id, event) -> {
              if (isCopying.get() && event.equals("c300")) {
                isHalfDone.complete(null);
                within(system.getWhenTerminated());
                throw new IllegalStateException("the process has ended");
              }
              return id.startsWith("note|") ? Set.of(event.toString().substring(0, 1)) : Set.of();
            })
            .run();
    within(isHalfDone.applyToEither(copy.thenApply(done -> null), first -> null));
    Fixture.stop(system);
    return failure(copy);
  }

  private void assertTagsAndTimes(ActorSystem system) {
    assertThat(all(Fixture.queries(system).currentEventsByTag("a", Offset.noOffset()), system))
        .map(event -> event.persistenceId() + " " + event.sequenceNr() + " " + event.timestamp())
        .hasSize(3)
        .containsExactlyInAnyOrderElementsOf(
            postgres.sql(
                "shop",
                "select persistence_id || ' ' || sequence_number || ' ' || write_timestamp from event_journal join event_tag on ordering = event_id where tag = 'a'"));
    assertThat(
            all(
                ((FolkmootStateStore<Object>) states(system))
                    .currentChanges("memo", Offset.noOffset()),
                system))
        .hasSize(3);
  }
}
