package folkmoot.pekko;

import static folkmoot.pekko.Fixture.all;
import static folkmoot.pekko.Fixture.failure;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import folkmoot.client.Change;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.Publishers;
import folkmoot.client.StoredEvent;
import folkmoot.client.Versioned;
import folkmoot.node.KeyspaceSplit;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventTimestampQuery;
import org.apache.pekko.persistence.query.typed.javadsl.LoadEventQuery;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.Option;

@Tag("slow")
@Tag("long")
public class QueryTest {
  private static final ActorSystem system =
      Fixture.application(
          "queries",
"""
folkmoot.pekko.journal.event-adapters.twice = "folkmoot.pekko.QueryTest$Twice"
folkmoot.pekko.journal.event-adapter-bindings { "java.lang.Integer" = twice }
""");

  @AfterAll
  static void stop() {
    Fixture.stop(system);
  }

  private static final Offset START = Offset.noOffset();

  private final FolkmootReadJournal queries = Fixture.queries(system);

  public static final class Twice implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return EventSeq.create("first " + event, "second " + event);
    }
  }

  private static List<Object> events(Source<EventEnvelope, ?> source) {
    return all(source.map(EventEnvelope::event), system);
  }

  @Test
  void byPersistenceIdHasBoundsAndAdaptersAndNoFillers() {
    Writer writer = new Writer(system, "one");
    writer.write(1, List.of("a"), List.of(new Object()), List.of("c", 4));
    assertThat(events(queries.currentEventsByPersistenceId("one", 0, Long.MAX_VALUE)))
        .containsExactly("a", "c", "first 4", "second 4");
    assertThat(events(queries.currentEventsByPersistenceId("one", 2, 3))).containsExactly("c");
    assertThat(events(queries.currentEventsByPersistenceId("none", 0, Long.MAX_VALUE))).isEmpty();
    assertThat(events(queries.eventsByPersistenceId("one", 1, 2))).containsExactly("a");
    CompletionStage<List<EventEnvelope>> live =
        queries.eventsByPersistenceId("one", 5, 6).runWith(Sink.seq(), system);
    writer.write(5, List.of("e", "f", "g"));
    assertThat(within(live)).extracting(EventEnvelope::event).containsExactly("e", "f");
    writer.deleteTo(6);
    assertThat(events(queries.eventsByPersistenceId("one", 1, 6))).isEmpty();
    ScalaReadJournal inScala =
        PersistenceQuery.get(system).readJournalFor(FolkmootReadJournal.IDENTIFIER);
    assertThat(events(inScala.currentEventsByPersistenceId("one", 7, 9).asJava()))
        .containsExactly("g");
  }

  @Test
  void byTagGoesOnAfterAnOffsetAndPastDeletedEvents() {
    new Writer(system, "x")
        .write(
            1,
            List.of(
                new Tagged("x1", Set.of("red", "blue")), "x2", new Tagged("x3", Set.of("blue"))));
    Writer other = new Writer(system, "y");
    other.write(1, List.of(new Tagged("y1", Set.of("red"))));
    List<EventEnvelope> red = all(queries.currentEventsByTag("red", START), system);
    assertThat(red).extracting(EventEnvelope::event).containsExactly("x1", "y1");
    assertThat(events(queries.currentEventsByTag("red", red.get(0).offset())))
        .containsExactly("y1");
    assertThat(events(queries.currentEventsByTag("red", red.get(1).offset()))).isEmpty();
    other.deleteTo(1);
    assertThat(events(queries.currentEventsByTag("red", START))).containsExactly("x1");
    CompletionStage<EventEnvelope> live =
        queries.eventsByTag("red", red.get(1).offset()).runWith(Sink.head(), system);
    other.write(2, List.of(new Tagged("y2", Set.of("red"))));
    assertThat(within(live).event()).isEqualTo("y2");
  }

  @Test
  void pekkoProjectionsFindWhatTheyNeedBySlices() {
    new Writer(system, "single|1").write(1, List.of("a"), List.of(new Object()), List.of("c"));
    var provider =
        EventSourcedProvider.eventsBySlices(
            Adapter.toTyped(system), FolkmootReadJournal.IDENTIFIER, "single", 0, 1023);
    var last =
        all(
                within(provider.source(() -> CompletableFuture.completedFuture(Optional.empty())))
                    .take(2),
                system)
            .get(1);
    LoadEventQuery loader = (LoadEventQuery) provider;
    assertThat(within(loader.loadEnvelope("single|1", 3))).isEqualTo(last);
    EventTimestampQuery times = (EventTimestampQuery) provider;
    assertThat(within(times.timestampOf("single|1", 3)))
        .contains(Instant.ofEpochMilli(last.timestamp()));
    for (long missing : List.of(0L, 2L, 4L)) {
      assertThat(failure(loader.loadEnvelope("single|1", missing)))
          .isInstanceOf(NoSuchElementException.class);
      assertThat(within(times.timestampOf("single|1", missing))).isEmpty();
    }
  }

  @Test
  void anOffsetThatCannotBeRightFails() {
    assertThat(failure(queries.eventsByTag("red", Offset.sequence(1L << 40)).run(system)))
        .hasMessageContaining("ahead of the stream");
    assertThat(
            failure(
                queries.eventsByTag("red", Offset.timeBasedUUID(new UUID(0x1000, 0))).run(system)))
        .hasMessageContaining("allowed are Sequence");
  }

  @Test
  void rangesOfSlicesSeeEachEventOfSixteenWritersOnceAndInOrder() {
    ActorSystem parted =
        Fixture.application("parted", "folkmoot.pekko.new-keyspace.partitions = 2");
    try {
      FolkmootReadJournal bySlices = Fixture.queries(parted);
      List<String> ids =
          IntStream.range(0, 16).mapToObj(number -> "cart|" + number * 7919).toList();
      new Writer(parted, "carts|other type").write(1, List.of("foreign"));
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<String>, NotUsed> live =
          Source.from(bySlices.sliceRanges(4))
              .flatMapMerge(
                  4,
                  range ->
                      bySlices.<String>eventsBySlices(
                          "cart", range.first(), range.second(), START));
      var seen = live.take(16 * 20).runWith(Sink.seq(), parted);
      ids.stream()
          .map(id ->
              CompletableFuture.runAsync(
                  () -> {
                    for (int number = 1; number <= 20; number++)
                      new Writer(parted, id).write(number, List.of(id + number));
                  },
                  task -> new Thread(task).start()))
          .toList()
          .forEach(Fixture::within);
      for (String id : ids)
        assertThat(
                within(seen).stream()
                    .filter(event -> event.persistenceId().equals(id))
                    .map(event -> event.getEvent()))
            .isEqualTo(IntStream.rangeClosed(1, 20).mapToObj(number -> id + number).toList());
      assertThat(all(bySlices.currentEventsBySlices("cart", 512, 1023, START), parted))
          .hasSize(
              20
                  * (int)
                      ids.stream().filter(id -> bySlices.sliceForPersistenceId(id) >= 512).count())
          .isNotEmpty();
      assertThat(failure(bySlices.eventsBySlices("cart", 0, 1023, START).run(parted)))
          .hasMessageContaining("one range of 512");
      assertThat(failure(bySlices.eventsByTag("red", START).run(parted)))
          .hasMessageContaining("one of the 2 partitions");
    } finally {
      Fixture.stop(parted);
    }
  }

  @Test
  void idsAndTagsSpanPartitions() {
    ActorSystem parted =
        Fixture.application(
            "listed",
            """
            folkmoot.pekko.new-keyspace.partitions = 2
            query-0 = ${folkmoot.pekko.query} { partition = 0 }
            query-1 = ${folkmoot.pekko.query} { partition = 1 }
            """);
    try {
      // Their slices are 97, 98, 1000 and 54.
      List<String> ids = List.of("a", "b", "Ϩ", "ж");
      for (String id : ids) new Writer(parted, id).write(1, List.of(new Tagged(id, Set.of("all"))));
      new Writer(parted, "b").deleteTo(1);
      ScalaReadJournal inScala =
          PersistenceQuery.get(parted).readJournalFor(FolkmootReadJournal.IDENTIFIER);
      assertThat(all(inScala.currentPersistenceIds().asJava(), parted)).isEqualTo(ids);
      assertThat(all(inScala.currentPersistenceIds(Option.apply("a"), 2).asJava(), parted))
          .containsExactly("b", "Ϩ");
      assertThat(
              Stream.of("query-0", "query-1")
                  .map(id ->
                      PersistenceQuery.get(parted).getReadJournalFor(FolkmootReadJournal.class, id))
                  .map(ofPartition -> events(ofPartition.currentEventsByTag("all", START))))
          .containsExactly(List.of("a", "ж"), List.of("Ϩ"));

      SinkQueueWithCancel<String> live =
          inScala.persistenceIds().asJava().runWith(Sink.queue(), parted);
      for (String id : ids) assertThat(within(live.pull())).contains(id);
      new Writer(parted, "a").write(2, List.of("again"));
      within(
          Fixture.NODE.client().keyspace("listed").stream("copied")
              .beginAt(7, List.of(EventCodec.FILLER)));
      assertThat(within(live.pull())).contains("copied");
    } finally {
      Fixture.stop(parted);
    }
  }

  @Test
  void queriesAndTheCopierBeginAfterASplitWithoutARestart() {
    ActorSystem grown =
        Fixture.application(
            "grown",
            """
            upper = ${folkmoot.pekko} { query.slices = 768-1023, state.slices = 768-1023 }
            query-0 = ${folkmoot.pekko.query} { partition = 0 }
            copy = ${folkmoot.pekko} { keyspace = grown-copy }
            """);
    try {
      // Their slices are 97 and 1000.
      for (String id : List.of("a", "Ϩ")) {
        new Writer(grown, id).write(1, List.of(new Tagged(id, Set.of("all"))));
        Memo.write(grown, id, "", "text");
      }
      KeyspaceSplit.begin(Fixture.NODE.client(), "grown", 4).await();
      FolkmootReadJournal upper =
          PersistenceQuery.get(grown).getReadJournalFor(FolkmootReadJournal.class, "upper.query");
      FolkmootReadJournal first =
          PersistenceQuery.get(grown).getReadJournalFor(FolkmootReadJournal.class, "query-0");

      assertThat(events(upper.currentEventsByTag("all", START))).containsExactly("Ϩ");
      assertThat(all(Fixture.states(grown, "upper.state").currentChanges("memo", START), grown))
          .map(change -> change.persistenceId())
          .containsExactly("Ϩ");
      assertThat(within(upper.lastOffset(256, 511))).isEqualTo(Offset.sequence(4));
      for (FolkmootReadJournal tooWide : List.of(first, Fixture.queries(grown)))
        assertThat(failure(tooWide.currentEventsByTag("all", START).run(grown)))
            .hasMessageContaining("slices within one range of 256");

      SinkQueueWithCancel<String> ids = first.persistenceIds().runWith(Sink.queue(), grown);
      for (String id : List.of("a", "Ϩ")) assertThat(within(ids.pull())).contains(id);
      new Writer(grown, "ϩ").write(1, List.of("late"));
      assertThat(within(ids.pull())).contains("ϩ");

      within(
          JournalCopier.of(
                  grown,
                  JournalCopier.Plugins.FOLKMOOT,
                  new JournalCopier.Plugins("copy.journal", "copy.snapshot-store", "copy.state"))
              .run());
      assertThat(within(Publishers.list(Fixture.NODE.client().keyspace("grown-copy").streams(""))))
          .containsExactly("a", "Ϩ", "ϩ");
    } finally {
      Fixture.stop(grown);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"slices = 7", "slices = 9-1", "slices = 0-1024", "slices = 0-1, partition = 0"})
  void wrongSlicesAreRefused(String settings) {
    assertThatThrownBy(() -> PartitionQueries.scopeOf(ConfigFactory.parseString(settings)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("slices");
  }

  @Test
  void theSourcesOfTheClientScanWatchAndSubscribe() {
    KeyspaceClient keys = Fixture.NODE.client().keyspace("default");
    within(keys.put("source/a", 1));
    assertThat(all(FolkmootSources.scan(keys, "source/", Integer.class), system))
        .extracting(Versioned::value)
        .containsExactly(1);
    String begun =
        all(FolkmootSources.watch(keys, "source/", Integer.class).take(1), system).get(0).id();
    within(keys.put("source/b", 2));
    assertThat(
            all(
                FolkmootSources.watch(keys, "source/", Integer.class, begun)
                    .filter(change -> change.kind() == Change.Kind.PUT)
                    .take(1),
                system))
        .extracting(Change::value)
        .containsExactly(2);
    within(keys.stream("source").append(0, List.of(new NewEvent("made", 3))));
    assertThat(all(FolkmootSources.subscribe(keys.stream("source"), 1).take(1), system))
        .extracting(StoredEvent::type)
        .containsExactly("made");
  }
}
