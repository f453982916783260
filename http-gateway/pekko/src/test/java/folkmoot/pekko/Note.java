package folkmoot.pekko;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * An entity whose state is its events, joined. The tag of an event is its first letter, and an
 * event that ends with an exclamation mark makes a snapshot.
 */
final class Note extends EventSourcedBehavior<Note.Add, String, String> {
  record Add(List<String> texts, CompletableFuture<String> state) {}

  private final String journal;
  private final String snapshots;
  private final CompletableFuture<String> stopped = new CompletableFuture<>();
  private ActorRef<Add> self;

  private Note(String id, String journal, String snapshots) {
    super(PersistenceId.ofUniqueId(id));
    this.journal = journal;
    this.snapshots = snapshots;
  }

  /** Starts an entity on these plug-ins. An empty id stands for the default one. */
  static Note start(ActorSystem system, String id, String journal, String snapshots) {
    Note note = new Note(id, journal, snapshots);
    note.self = Adapter.spawnAnonymous(system, note);
    Adapter.spawnAnonymous(
        system,
        Behaviors.<String>setup(context -> {
          context.watchWith(note.self, "stopped");
          return Behaviors.receiveMessage(stopped -> {
            note.stopped.complete(stopped);
            return Behaviors.stopped();
          });
        }));
    return note;
  }

  static Note start(ActorSystem system, String id) {
    return start(system, id, "", "");
  }

  /**
   * Returns the state after these events, or "stopped" if the entity has failed. Their snapshot is
   * stored only when the next call returns.
   */
  String add(String... texts) {
    CompletableFuture<String> state = new CompletableFuture<>();
    self.tell(new Add(List.of(texts), state));
    return Fixture.within(state.applyToEither(stopped, first -> first));
  }

  @Override
  public String journalPluginId() {
    return journal;
  }

  @Override
  public String snapshotPluginId() {
    return snapshots;
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<Add, String, String> commandHandler() {
    return (state, add) ->
        Effect().persist(add.texts()).thenRun((String now) -> add.state().complete(now));
  }

  @Override
  public EventHandler<String, String> eventHandler() {
    return String::concat;
  }

  @Override
  public Set<String> tagsFor(String event) {
    return Set.of(event.substring(0, 1));
  }

  @Override
  public boolean shouldSnapshot(String state, String event, long sequenceNr) {
    return event.endsWith("!");
  }
}
