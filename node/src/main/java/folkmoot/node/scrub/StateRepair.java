package folkmoot.node.scrub;

import folkmoot.gateway.Answer;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.verify.IntactCopies;
import folkmoot.node.journal.Journal;
import folkmoot.node.journal.JournalScrub;
import folkmoot.node.store.rocks.RocksStores;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Has damaged states rebuilt, each only if its own log and another node's state have all of it.
 * Until then the state stays in place, and raises an alert. It blocks on the disk.
 */
public final class StateRepair {
  public sealed interface Command {}

  /**
   * Holds the parts of the node that it uses.
   *
   * @param restart takes the damage, and what returns the states to rebuild once the node has ended
   */
  public record Dependencies(
      RocksStores stores,
      ActorRef<Journal.Command> journal,
      StoreClient store,
      BiConsumer<String, Supplier<Set<String>>> restart,
      Findings findings,
      RandomGenerator random) {}

  private record Look() implements Command {}

  private record LogsListed(Map<String, LogPosition> starts) implements Command {}

  private record Checked(String storage, boolean othersHaveIt) implements Command {}

  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final String FINDING = "damaged state";

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Dependencies node;
  private final Set<String> atOthers = new TreeSet<>();
  private SortedMap<String, String> damaged = new TreeMap<>();
  private Iterator<String> unchecked = Collections.emptyIterator();
  private Map<String, LogPosition> logStarts = Map.of();

  private StateRepair(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies node) {
    this.context = context;
    this.timers = timers;
    this.node = node;
  }

  public static Behavior<Command> create(Dependencies node) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new StateRepair(context, timers, node).start()));
  }

  private Behavior<Command> start() {
    node.stores().awaitOnly(this::mayBeOnlyCopy);
    ActorRef<Command> self = context.getSelf();
    node.journal().tell(JournalScrub.logStarts(starts -> self.tell(new LogsListed(starts))));
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case LogsListed listed -> onLogsListed(listed);
          case Look _ -> onLook();
          case Checked checked -> onChecked(checked);
        });
  }

  private Behavior<Command> onLogsListed(LogsListed listed) {
    logStarts = listed.starts();
    return lookLater();
  }

  private Behavior<Command> lookLater() {
    timers.startSingleTimer(new Look(), LOOK);
    return Behaviors.same();
  }

  private Behavior<Command> onLook() {
    damaged = new TreeMap<>(node.stores().damage().all());
    unchecked = damaged.keySet().iterator();
    return checkNext();
  }

  private Behavior<Command> checkNext() {
    if (!unchecked.hasNext()) return decide();
    String storage = unchecked.next();
    ActorRef<Command> self = context.getSelf();
    Optional<Keyspace.Group> group = groupOf(storage);
    if (group.isEmpty()) self.tell(new Checked(storage, false));
    else
      new IntactCopies(
              node.store(),
              group.get(),
              node.stores().storedIndex(storage),
              fitsLog(storage),
              node.random().nextLong(),
              CopyVerifier.TIMEOUT)
          .suffice(suffice -> self.tell(new Checked(storage, suffice)));
    return Behaviors.same();
  }

  /** Returns how to ask a node whether its copy and the log here make a whole state. */
  private BiConsumer<String, Consumer<Boolean>> fitsLog(String storage) {
    Optional<LogPosition> start = logStart(storage);
    // The log of a state that is in use may be compacted at any time.
    if (start.isEmpty() || node.stores().isInUse(storage))
      return (other, then) -> then.accept(false);
    return (other, then) ->
        node.store()
            .submitAt(
                Keyspace.groupOfStorage(storage),
                other,
                new Operation.EngineCall(
                    LogStatus.INSPECT, "", new TreeMap<>(), new byte[0], false),
                CopyVerifier.TIMEOUT,
                answer -> then.accept(reaches(other, answer, start.get())));
  }

  /**
   * A copy that has a leader will get further, so it is waited for. One that has the entry and has
   * not applied it is told during the rebuild that it is committed.
   */
  private static boolean reaches(String other, Answer answer, LogPosition start) {
    if (!(answer.clientReply().orElse(null) instanceof ClientReply.EngineAnswer told)
        || !told.served().nodeId().equals(other)) return false;
    LogStatus copy = LogStatus.decode(told.json());
    return copy.isSound()
        && !copy.hearsLeader()
        && (copy.log().has(start) || copy.log().base().index() > start.index());
  }

  /** The catalog does not list its own group, which is on every node, as {@code default} is. */
  private Optional<Keyspace.Group> groupOf(String storage) {
    String id = Keyspace.groupOfStorage(storage);
    KeyspaceCache keyspaces = node.store().keyspaces();
    return id.equals(Keyspace.SYSTEM)
        ? keyspaces
            .find(Keyspace.DEFAULT)
            .map(all -> new Keyspace.Group(id, all.groups().get(0).settled()))
        : keyspaces.group(id);
  }

  private Behavior<Command> onChecked(Checked checked) {
    if (checked.othersHaveIt()) atOthers.add(checked.storage());
    return checkNext();
  }

  private Behavior<Command> decide() {
    Optional<String> first = rebuildable().stream().findFirst();
    if (first.isPresent()) {
      // A log may be compacted while the node stops, so the choice is made again afterwards.
      node.restart().accept(damaged.get(first.get()), this::rebuildable);
      return Behaviors.ignore();
    }
    node.findings().set(FINDING, damaged.isEmpty() ? Optional.empty() : Optional.of(finding()));
    return lookLater();
  }

  private Set<String> rebuildable() {
    Set<String> storages = new TreeSet<>(damaged.keySet());
    storages.removeIf(storage -> !atOthers.contains(storage) && !isInLog(storage));
    return storages;
  }

  private boolean isInLog(String storage) {
    return logStart(storage).filter(start -> start.index() == 0).isPresent();
  }

  /** Only Raft is known to rebuild a state from its log. */
  private Optional<LogPosition> logStart(String storage) {
    boolean isRaft =
        Keyspace.groupOfStorage(storage).equals(Keyspace.SYSTEM)
            || typeOf(storage).filter(RaftStrategy.class::isInstance).isPresent();
    return isRaft ? Optional.ofNullable(logStarts.get(storage)) : Optional.empty();
  }

  /** The other built-in engines have no state here, or always other copies, and report nothing. */
  private boolean mayBeOnlyCopy(String storage) {
    return typeOf(storage)
        .map(type -> type instanceof RaftStrategy || type.exportKind().isEmpty())
        .orElse(true);
  }

  private Optional<EngineType> typeOf(String storage) {
    KeyspaceCache keyspaces = node.store().keyspaces();
    return keyspaces.strategy(Keyspace.groupOfStorage(storage)).flatMap(keyspaces.types()::find);
  }

  private String finding() {
    return "The disk has damage in "
        + damaged.firstKey()
        + ": "
        + damaged.get(damaged.firstKey())
        + ". Nothing was changed, since no other intact copy was found. Save the rest with moot backup.";
  }
}
