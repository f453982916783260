package folkmoot.pekko;

import static folkmoot.pekko.Fixture.failure;
import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.io.NotSerializableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.exception.DeleteRevisionException;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("long")
class StateStoreTest {
  private static final ActorSystem system = Fixture.application("states", "");

  @AfterAll
  static void stop() {
    Fixture.stop(system);
  }

  @SuppressWarnings("unchecked")
  private final DurableStateUpdateStore<Object> store =
      DurableStateStoreRegistry.get(system)
          .getDurableStateStoreFor(DurableStateUpdateStore.class, "folkmoot.pekko.state");

  @Test
  void onlyTheNextRevisionIsWrittenAlsoAfterADeletion() {
    assertThat(within(store.getObject("a"))).isEqualTo(new GetObjectResult<>(Optional.empty(), 0));
    within(store.upsertObject("a", 1, "one", ""));
    assertThat(failure(store.upsertObject("a", 1, "other", "")))
        .hasMessageContaining("second writer");
    assertThat(failure(store.deleteObject("a", 1))).isInstanceOf(DeleteRevisionException.class);
    assertThat(failure(store.upsertObject("a", 2, new Object(), "")))
        .isInstanceOf(NotSerializableException.class);
    assertThat(failure(store.upsertObject("a", 2, new byte[800 << 10], "")))
        .hasMessageContaining("1048576");
    assertThat(within(store.getObject("a")))
        .isEqualTo(new GetObjectResult<>(Optional.of("one"), 1));
    within(store.deleteObject("a", 2));
    assertThat(within(store.getObject("a"))).isEqualTo(new GetObjectResult<>(Optional.empty(), 2));
    assertThat(failure(store.upsertObject("a", 1, "from before", "")))
        .hasMessageContaining("second writer");
  }

  @Test
  void ofTwoApplicationsThatRaceOneWritesEachRevision() {
    DurableStateUpdateStore<Object> other =
        new StateStore((ExtendedActorSystem) system, ConfigFactory.parseString("keyspace = states"))
            .javadslDurableStateStore();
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

  /** Appends a text, and stops. */
  private static final class Note
      extends DurableStateBehavior<Pair<String, CompletableFuture<String>>, String> {
    Note() {
      super(PersistenceId.of("note", "1"));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Pair<String, CompletableFuture<String>>, String> commandHandler() {
      return (state, command) ->
          Effect()
              .persist(state + command.first())
              .thenRun((String now) -> command.second().complete(now))
              .thenStop();
    }
  }

  @Test
  void aDurableStateBehaviorGoesOnAfterEachRestart() {
    List<String> states = new ArrayList<>();
    for (String text : List.of("a", "b", "c")) {
      CompletableFuture<String> state = new CompletableFuture<>();
      Adapter.spawnAnonymous(system, new Note()).tell(Pair.create(text, state));
      states.add(within(state));
    }
    assertThat(states).containsExactly("a", "ab", "abc");
  }
}
