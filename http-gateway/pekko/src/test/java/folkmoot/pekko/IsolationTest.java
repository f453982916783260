package folkmoot.pekko;

import static folkmoot.pekko.Fixture.all;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.EventStream;
import folkmoot.client.WriteOptions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One entity or query never harms another. */
@Tag("slow")
@Tag("long")
class IsolationTest {
  /** More failures in a row than Pekko's circuit breakers take by default. */
  private static final int MANY = 12;

  private static final ActorSystem system =
      Fixture.application("isolation", "folkmoot.pekko.new-keyspace.partitions = 2");

  @AfterAll
  static void stop() {
    Fixture.stop(system);
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "ж", "."})
  void anIdMayHave255Bytes(String letter) {
    String id = letter.repeat(254 / letter.getBytes(StandardCharsets.UTF_8).length) + "/";
    assertThat(Note.start(system, id).add("a!")).isEqualTo("a!");
    assertThat(Note.start(system, id).add("b")).isEqualTo("a!b");
  }

  static Stream<String> badIds() {
    return Stream.of("x".repeat(256), "x".repeat(600), "line\nbreak", "half\ud800");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("badIds")
  void anEntityWithABadIdFailsAlone(String id) {
    for (int start = 0; start < MANY; start++) {
      assertThat(Note.start(system, id).add("a")).isEqualTo("stopped");
      assertThat(new Writer(system, id).replay(1).toString()).contains("ReplayMessagesFailure");
    }
    assertThat(Note.start(system, "beside " + id.length()).add("a!")).isEqualTo("a!");
  }

  @Test
  void secondWritersFailAlone() {
    for (int writer = 0; writer < MANY; writer++)
      assertThat(new Writer(system, "late").write(5, List.of("e")).toString())
          .contains("second writer");
    assertThat(Note.start(system, "beside writers").add("a")).isEqualTo("a");
  }

  @Test
  void anUnreadableSnapshotFailsAlone() {
    Note writer = Note.start(system, "unreadable");
    writer.add("a!");
    writer.add();
    EventStream stream = Fixture.NODE.client().keyspace("isolation").stream("unreadable");
    within(stream.put("snapshots", List.of(Map.of("state", "UNKNOWN")), WriteOptions.NONE));
    for (int start = 0; start < MANY; start++)
      assertThat(Note.start(system, "unreadable").add()).isEqualTo("stopped");
    assertThat(Note.start(system, "beside snapshots").add("a")).isEqualTo("a");
  }

  @Test
  void twoThousandLiveQueriesGetTheirEventsAlsoBesideOneThatReadsNothing() {
    FolkmootReadJournal queries = Fixture.queries(system);
    new Writer(system, "live 0").write(1, List.of("old"));
    UniqueKillSwitch stalled =
        queries
            .eventsByPersistenceId("live 0", 0, Long.MAX_VALUE)
            .viaMat(KillSwitches.single(), Keep.right())
            .to(Sink.foreachAsync(1, never -> new CompletableFuture<>()))
            .run(system);
    List<CompletionStage<List<Object>>> live =
        IntStream.range(0, 2000)
            .mapToObj(id ->
                queries
                    .eventsByPersistenceId("live " + id, 0, id == 0 ? 100 : 1)
                    .map(EventEnvelope::event)
                    .runWith(Sink.seq(), system))
            .toList();
    assertThat(all(queries.currentEventsBySlices("none", 0, 511, Offset.noOffset()), system))
        .isEmpty();
    for (int number = 2; number <= 100; number++)
      new Writer(system, "live 0").write(number, List.of("new"));
    IntStream.range(1, 2000)
        .parallel()
        .forEach(id -> new Writer(system, "live " + id).write(1, List.of("event " + id)));
    assertThat(within(live.get(0))).hasSize(100).startsWith("old", "new");
    for (int id = 1; id < 2000; id++)
      assertThat(within(live.get(id))).containsExactly("event " + id);
    stalled.shutdown();
  }
}
