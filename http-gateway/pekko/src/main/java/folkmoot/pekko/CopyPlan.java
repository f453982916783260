package folkmoot.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.KeyspaceClient;
import folkmoot.pekko.JournalCopier.Plugins;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Flow;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Holds what a {@link JournalCopier} is told, and finds the plug-ins and the ids of each kind of
 * data.
 */
final class CopyPlan {
  enum Kind {
    EVENTS,
    SNAPSHOTS,
    STATES
  }

  record Job(Kind kind, Source<String, ?> ids, CopiedPart part) {}

  private static final Set<String> OUR_CLASSES =
      Set.of(Journal.class.getName(), SnapshotStore.class.getName(), StateStore.class.getName());

  final ExtendedActorSystem system;
  private final Plugins from;
  private final Plugins to;
  private final Serialization serialization;
  Optional<Source<String, ?>> ids = Optional.empty();
  Optional<Source<String, ?>> stateIds = Optional.empty();
  Optional<BiFunction<String, Object, Set<String>>> tags = Optional.empty();
  Optional<BiFunction<String, Object, String>> stateTag = Optional.empty();
  boolean overEarlierCopy;

  CopyPlan(ExtendedActorSystem system, Plugins from, Plugins to) {
    this.system = system;
    this.from = from;
    this.to = to;
    this.serialization = SerializationExtension.get(system);
  }

  List<Job> jobs() {
    if (ids.isPresent() && from.journal().isEmpty() && from.snapshots().isEmpty())
      throw unused("ids", "no journal and no snapshot store");
    if (stateIds.isPresent() && from.states().isEmpty())
      throw unused("stateIds", "no store of durable states");
    List<Job> jobs = new ArrayList<>();
    if (isCopied(from.journal(), to.journal())) jobs.add(events());
    if (isCopied(from.snapshots(), to.snapshots())) jobs.addAll(snapshots());
    if (isCopied(from.states(), to.states())) jobs.addAll(states());
    return jobs;
  }

  private static IllegalArgumentException unused(String method, String lack) {
    return new IllegalArgumentException(
        "JournalCopier." + method + " was called, but the source names " + lack);
  }

  private boolean isCopied(String source, String target) {
    if (source.isEmpty()) return false;
    for (String id : List.of(source, target))
      if (id.isEmpty() || !system.settings().config().hasPath(id + ".class"))
        throw new IllegalArgumentException("The actor system has no plug-in \"" + id + "\"");
    if (source.equals(target)
        || (ours(source).isPresent() && connection(source).equals(connection(target))))
      throw new IllegalArgumentException(source + " and " + target + " have the same data");
    return true;
  }

  /** Returns the settings of a plug-in of Folkmoot. */
  private Optional<Config> ours(String id) {
    return Optional.of(system.settings().config().getConfig(id))
        .filter(own -> OUR_CLASSES.contains(own.getString("class")))
        .map(own -> PluginSettings.of(system, own, id));
  }

  private Optional<Connection> connection(String id) {
    return ours(id).map(Connections.of(system)::keyspace);
  }

  private Optional<Source<String, ?>> listed(
      String id, Function<KeyspaceClient, Flow.Publisher<String>> list) {
    return connection(id).map(source -> source.names(list));
  }

  /** A keyspace of the source that is missing must fail the copy, and must not be created. */
  private Job job(Kind kind, String source, Source<String, ?> itsIds, CopiedPart part) {
    Source<String, NotUsed> all = itsIds.mapMaterializedValue(any -> NotUsed.notUsed());
    return new Job(
        kind,
        connection(source)
            .map(ours -> Stages.later(() -> ours.describe().thenApply(exists -> all)))
            .orElse(all),
        part);
  }

  private static <T> T given(Optional<T> value, String method, String plugin) {
    return value.orElseThrow(() ->
        new IllegalArgumentException(
            "The plug-in " + plugin + " cannot tell this itself: call JournalCopier." + method));
  }

  private Source<String, ?> journalIds() {
    return given(
        ids.or(() -> listed(from.journal(), keyspace -> keyspace.streams(""))),
        "ids",
        from.journal());
  }

  private Job events() {
    CopiedJournal source =
        streams(from.journal(), tags)
            .orElseGet(() -> plugin(from.journal(), given(tags, "tags", from.journal())));
    CopiedJournal target =
        streams(to.journal(), Optional.empty())
            .orElseGet(() -> plugin(to.journal(), (id, event) -> Set.of()));
    return job(
        Kind.EVENTS,
        from.journal(),
        journalIds(),
        new EventCopy(source, target, serialization, overEarlierCopy));
  }

  private Optional<CopiedJournal> streams(
      String id, Optional<BiFunction<String, Object, Set<String>>> expectedTags) {
    return ours(id)
        .map(settings ->
            new CopiedStreams(
                Connections.of(system).keyspace(settings),
                new EventCodec(serialization),
                settings.getBytes("max-write-size"),
                expectedTags));
  }

  private CopiedJournal plugin(String id, BiFunction<String, Object, Set<String>> tagsOfEvent) {
    return new CopiedPlugin(
        new PluginActor(system, JournalWithoutAdapters.start(system, id)), tagsOfEvent);
  }

  private List<Job> snapshots() {
    long maxBytes =
        ours(to.snapshots()).map(settings -> settings.getBytes("max-size")).orElse(Long.MAX_VALUE);
    SnapshotCopy copy =
        new SnapshotCopy(
            snapshotStore(from.snapshots()),
            snapshotStore(to.snapshots()),
            serialization,
            maxBytes,
            overEarlierCopy);
    // An entity may have a snapshot and no event, so the journal does not know all of these ids.
    Source<String, ?> withSnapshots =
        given(
            ids.or(() ->
                listed(from.snapshots(), keyspace -> keyspace.streamsWith(SnapshotIndex.KEY, ""))),
            "ids",
            from.snapshots());
    Job present = job(Kind.SNAPSHOTS, from.snapshots(), withSnapshots, copy);
    boolean mayHaveDeleted =
        overEarlierCopy
            && ids.isEmpty()
            && !from.journal().isEmpty()
            && ours(from.journal()).isPresent();
    return mayHaveDeleted
        ? List.of(present, job(Kind.SNAPSHOTS, from.snapshots(), journalIds(), copy.ofDeleted()))
        : List.of(present);
  }

  private PluginActor snapshotStore(String id) {
    return new PluginActor(
        system, Persistence.get(system).snapshotStoreFor(id, ConfigFactory.empty()));
  }

  private List<Job> states() {
    Optional<BiFunction<String, Object, String>> tag =
        ours(from.states()).isPresent()
            ? stateTag
            : Optional.of(given(stateTag, "stateTag", from.states()));
    Source<String, ?> ofSource =
        given(stateIds.or(() -> listedStates(from.states())), "stateIds", from.states());
    DurableStateUpdateStore<Object> source = stateStore(from.states());
    DurableStateUpdateStore<Object> target = stateStore(to.states());
    StateCopy copy = new StateCopy(source, target, serialization, tag, overEarlierCopy);
    Optional<Source<String, ?>> ofTarget = listedStates(to.states());
    if (overEarlierCopy || ofTarget.isEmpty())
      return List.of(job(Kind.STATES, from.states(), ofSource, copy));
    LeftoverStates leftovers = new LeftoverStates(source, target);
    return List.of(
        job(Kind.STATES, from.states(), ofSource.map(leftovers::noted), copy),
        job(Kind.STATES, from.states(), ofTarget.get(), leftovers));
  }

  private Optional<Source<String, ?>> listedStates(String id) {
    return listed(id, keyspace -> keyspace.streamsWith(StoredState.KEY, ""));
  }

  @SuppressWarnings("unchecked") // The copier takes states of any class.
  private DurableStateUpdateStore<Object> stateStore(String id) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(DurableStateUpdateStore.class, id);
  }
}
