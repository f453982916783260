package folkmoot.pekko;

import static folkmoot.pekko.Fixture.all;
import static folkmoot.pekko.Fixture.failure;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.client.EventStream;
import folkmoot.client.WriteOptions;
import java.io.NotSerializableException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.exception.DeleteRevisionException;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.Option;

@Tag("slow")
@Tag("long")
class StateStoreTest {
  private static final ActorSystem system =
      Fixture.application(
          "states",
          """
          second = ${folkmoot.pekko.state}
          pekko.persistence.typed.recurse-when-unstashing-read-only-commands = true
          """);

  @AfterAll
  static void stop() {
    Fixture.stop(system);
  }

  private final FolkmootStateStore<Object> store = Fixture.states(system, "");
  private final FolkmootStateStore<Object> other = Fixture.states(system, "second");

  /** Pekko ignores that a deletion has failed, and counts on. */
  @Test
  void aWriterWhoseDeletionIsRefusedFailsUntilItHasReadAgain() {
    within(store.upsertObject("stale", 1, "of A", ""));
    within(other.upsertObject("stale", 2, "of B", ""));
    assertThat(failure(store.deleteObject("stale", 2))).hasMessageContaining("second writer");
    assertThat(failure(store.deleteObject("stale", 3))).hasMessageContaining("read");
    assertThat(failure(store.upsertObject("stale", 3, "of A", ""))).hasMessageContaining("read");
    assertThat(within(store.getObject("stale")).value()).contains("of B");
    within(store.upsertObject("stale", 3, "of A", ""));
  }

  @Test
  void onlyTheNextRevisionIsWrittenAlsoAfterADeletion() {
    assertThat(within(store.getObject("a"))).isEqualTo(new GetObjectResult<>(Optional.empty(), 0));
    within(store.upsertObject("a", 1, "one", ""));
    assertThat(failure(store.upsertObject("a", 1, "other", "")))
        .hasMessageContaining("second writer");
    assertThat(failure(store.upsertObject("a", 2, new Object(), "")))
        .isInstanceOf(NotSerializableException.class);
    assertThat(failure(store.upsertObject("a", 2, new byte[800 << 10], "")))
        .hasMessageContaining("1048576");
    assertThat(failure(store.deleteObject("a", 1))).isInstanceOf(DeleteRevisionException.class);
    assertThat(within(store.getObject("a")))
        .isEqualTo(new GetObjectResult<>(Optional.of("one"), 1));
    within(store.deleteObject("a", 2));
    assertThat(within(store.getObject("a"))).isEqualTo(new GetObjectResult<>(Optional.empty(), 2));
    assertThat(failure(store.upsertObject("a", 1, "from before", "")))
        .hasMessageContaining("second writer");
  }

  @Test
  void ofTwoApplicationsThatRaceOneWritesEachRevision() {
    for (long revision = 1; revision <= 20; revision++) {
      CompletionStage<Boolean> first =
          store
              .upsertObject("race", revision, "first", "")
              .handle((done, failure) -> failure == null);
      CompletionStage<Boolean> second =
          other
              .upsertObject("race", revision, "second", "")
              .handle((done, failure) -> failure == null);
      assertThat(within(first)).isNotEqualTo(within(second));
      assertThat(within(store.getObject("race")).value())
          .contains(within(first) ? "first" : "second");
    }
  }

  @Test
  void aDurableStateBehaviorGoesOnAfterEachRestart() {
    assertThat(Stream.of("a", "b", "c").map(text -> Memo.write(system, "memo|1", "", text)))
        .containsExactly("a", "ab", "abc");
  }

  @Test
  void aWriteMayFollowADeletionAtOnceWithTheSettingThatTheDocsName() {
    assertThat(Memo.write(system, "memo|2", "", "a", Memo.DELETE, "b")).isEqualTo("b");
    assertThat(within(store.getObject("memo|2")))
        .isEqualTo(new GetObjectResult<>(Optional.of("b"), 3));
  }

  private static String told(DurableStateChange<Object> change) {
    return change instanceof UpdatedDurableState<Object> updated
        ? updated.persistenceId() + " " + updated.revision() + " " + updated.value()
        : change.persistenceId()
            + " "
            + ((DeletedDurableState<Object>) change).revision()
            + " deleted";
  }

  @Test
  void eachStateHasItsLastChangeWhichNoQueryOfEventsSees() {
    within(store.upsertObject("box|a", 1, "a1", "red"));
    within(store.upsertObject("box|b", 1, "b1", "red"));
    within(store.upsertObject("box|c", 1, "c1", "blue"));
    within(store.upsertObject("box|a", 2, "a2", "red"));
    List<DurableStateChange<Object>> red =
        all(store.currentChanges("red", Offset.noOffset()), system);
    assertThat(red).map(StateStoreTest::told).containsExactly("box|b 1 b1", "box|a 2 a2");

    ScalaStateStore<Object> inScala =
        DurableStateStoreRegistry.get(system).durableStateStoreFor("");
    var live = inScala.changes("red", red.get(1).offset()).asJava().runWith(Sink.head(), system);
    within(store.deleteObject("box|b", 2));
    assertThat(told(within(live))).isEqualTo("box|b 2 deleted");
    assertThat(
            all(inScala.currentChangesBySlices("box", 0, 1023, Offset.noOffset()).asJava(), system))
        .map(StateStoreTest::told)
        .containsExactly("box|c 1 c1", "box|a 2 a2", "box|b 2 deleted");
    assertThat(all(inScala.currentPersistenceIds(Option.apply("box|a"), 2).asJava(), system))
        .containsExactly("box|b", "box|c");

    FolkmootReadJournal queries = Fixture.queries(system);
    assertThat(all(queries.currentEventsBySlices("box", 0, 1023, Offset.noOffset()), system))
        .isEmpty();
    assertThat(all(queries.currentPersistenceIds(), system)).isEmpty();
    assertThat(new Writer(system, "box|a").replay(1)).containsExactly(0L);
  }

  /** Earlier releases of the plug-in have stored such states. */
  @Test
  void theKeyIsTheTruthForAStateThatWasWrittenWithoutAChange() {
    within(store.upsertObject("mixed|a", 1, "new", "green"));
    EventStream stream = Fixture.NODE.client().keyspace("states").stream("mixed|a");
    ObjectNode stored = within(stream.get(StoredState.KEY, ObjectNode.class)).orElseThrow().value();
    within(stream.put(StoredState.KEY, stored.put("revision", 2), WriteOptions.NONE));

    assertThat(all(store.currentChanges("green", Offset.noOffset()), system))
        .map(StateStoreTest::told)
        .containsExactly("mixed|a 2 new");
  }
}
