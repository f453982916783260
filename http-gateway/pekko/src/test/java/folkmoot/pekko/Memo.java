package folkmoot.pekko;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.Effect;

/** A durable state with the tag "memo", to which each command appends a text. */
final class Memo extends DurableStateBehavior<String, String> {
  static final String DELETE = "delete";
  private static final String STOP = "stop";

  private final String store;
  private final CompletableFuture<String> last = new CompletableFuture<>();

  private Memo(String id, String store) {
    super(PersistenceId.ofUniqueId(id));
    this.store = store;
  }

  /** Starts an entity, sends it all commands at once, and returns its last state. */
  static String write(ActorSystem system, String id, String store, String... commands) {
    Memo memo = new Memo(id, store);
    ActorRef<String> entity = Adapter.spawnAnonymous(system, memo);
    Stream.of(commands).forEach(entity::tell);
    entity.tell(STOP);
    return Fixture.within(memo.last);
  }

  @Override
  public String durableStateStorePluginId() {
    return store;
  }

  @Override
  public String tag() {
    return "memo";
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<String, String> commandHandler() {
    return (state, command) ->
        switch (command) {
          case DELETE -> deletion();
          case STOP -> Effect().stop().thenRun((String now) -> last.complete(now));
          default -> Effect().persist(state + command);
        };
  }

  /** Only the API for Scala has this effect. */
  @SuppressWarnings("unchecked")
  private static Effect<String> deletion() {
    return (Effect<String>)
        org.apache.pekko.persistence.typed.state.scaladsl.Effect.<String>delete();
  }
}
