package folkmoot.node.engine;

import folkmoot.node.journal.Journal;
import folkmoot.node.store.Inheritance;
import folkmoot.node.store.StateStores;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.split.SplitRule;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Owns what former groups have left in the journal and in the stores of the state machine. It
 * removes that, or uses it for the heirs of a split. All engines with a log share both, so one
 * actor does it for all. It waits for the disk, and takes one order at a time, so it deletes
 * nothing that it has open.
 */
public final class GroupStorage {

  public sealed interface Command {}

  /** The node sends these, and they wait for their turn. */
  public sealed interface Order extends Command {}

  /**
   * The catalog is complete again: there were these groups on this disk, and no other is needed.
   */
  public record CatalogRecovered(SortedSet<String> groups) implements Order {
    public CatalogRecovered {
      groups = Collections.unmodifiableSortedSet(new TreeSet<>(groups));
    }
  }

  /**
   * Delete the groups of which this is true; no engine touches them.
   *
   * @param isKept true of those that stay for their heirs. They lose only a log that their state
   *     has
   */
  public record Delete(Predicate<String> isDeleted, Predicate<String> isKept) implements Order {}

  /** The former partitions of this keyspace are closed, and no crash brings them back. */
  public record ForHeirs(Keyspace keyspace, HeirRequest request) implements Order {}

  private record LogsListed(ForHeirs order, SortedMap<String, Optional<LogTerms>> logs)
      implements Command {}

  private record Step(List<LogEntry> entries) implements Command {}

  /** The states on the disk. */
  public interface States {
    /** Returns their storage names. */
    SortedSet<String> all();

    /** There were these groups, and no other that is needed. */
    void settle(SortedSet<String> groups);

    /** Removes the states of the groups of which this is true. */
    void forget(Predicate<String> isDeleted);
  }

  /**
   * Holds the parts of the node that it uses.
   *
   * @param deleteLogs has the journal forget the groups of which its argument is true
   */
  public record Dependencies(
      ActorRef<Journal.Command> journal,
      Consumer<Predicate<String>> deleteLogs,
      States states,
      StateStores stores,
      SplitRule rule) {}

  private record Work(Inheritance inheritance, KeptCopies copies, Runnable then) {}

  private static final int PAGE_BYTES = 256 << 10;

  private final ActorContext<Command> context;
  private final Dependencies node;
  private final ActorRef<Journal.Event> pages;
  private final Deque<Order> orders = new ArrayDeque<>();

  /** The states of these kept copies have all of their logs. */
  private final Set<String> replayed = new TreeSet<>();

  /** These kept copies could not be read. */
  private final Set<String> damaged = new TreeSet<>();

  /** All children of a parent ask about it, within the time of one request. */
  private final Map<String, KeptCopies.State> known = new HashMap<>();

  private Optional<Delete> lastDelete = Optional.empty();
  private Optional<Work> work = Optional.empty();
  private boolean isBusy;

  private GroupStorage(ActorContext<Command> context, Dependencies node) {
    this.context = context;
    context.setLoggerName(GroupStorage.class);
    this.node = node;
    this.pages =
        context.messageAdapter(
            Journal.Event.class, page -> new Step(((Journal.Entries) page).entries()));
  }

  public static Behavior<Command> create(Dependencies node) {
    return Behaviors.setup(context -> new GroupStorage(context, node).running());
  }

  private Behavior<Command> running() {
    return Behaviors.receive(Command.class)
        .onAnyMessage(this::onCommand)
        .onSignal(PostStop.class, stopped -> onPostStop())
        .build();
  }

  private Behavior<Command> onCommand(Command command) {
    switch (command) {
      case Order order -> orders.add(order);
      case LogsListed listed ->
          begin(
              listed.order(),
              new KeptCopies(node.stores(), node.states().all(), listed.logs(), known));
      case Step step -> advance(work.orElseThrow(), step.entries());
    }
    while (!isBusy && !orders.isEmpty()) take(orders.remove());
    return Behaviors.same();
  }

  private Behavior<Command> onPostStop() {
    work.ifPresent(unfinished -> unfinished.inheritance().close());
    return Behaviors.same();
  }

  private void take(Order order) {
    switch (order) {
      case CatalogRecovered recovered -> {
        node.journal().tell(new Journal.CatalogRecovered(recovered.groups()));
        node.states().settle(recovered.groups());
      }
      case Delete delete -> delete(delete);
      case ForHeirs heirs -> {
        isBusy = true;
        ActorRef<Command> self = context.getSelf();
        node.journal()
            .tell(new Journal.ListLogs(needsLog(), logs -> self.tell(new LogsListed(heirs, logs))));
      }
    }
  }

  private void delete(Delete delete) {
    lastDelete = Optional.of(delete);
    Predicate<String> isGone = delete.isDeleted().and(delete.isKept().negate());
    node.deleteLogs().accept(delete.isDeleted().and(delete.isKept().and(needsLog()).negate()));
    node.states().forget(isGone);
    replayed.removeIf(isGone);
    damaged.removeIf(isGone);
    known.clear();
  }

  /** The result is tested on the thread of the journal. */
  private Predicate<String> needsLog() {
    Set<String> inState = new TreeSet<>(replayed);
    return storage -> node.rule().needsLogOfParent(inState.contains(storage));
  }

  private void begin(ForHeirs order, KeptCopies copies) {
    isBusy = false;
    Keyspace keyspace = order.keyspace();
    List<Ancestor> needed = copies.needed(new Ancestry(keyspace).of(order.request().heir()));
    boolean isSound =
        needed.stream().map(copy -> copies.storageOf(copy.group())).noneMatch(damaged::contains);
    switch (order.request()) {
      case HeirRequest.Inspect inspect ->
          inspect.replyTo().accept(copies.historyOf(needed).filter(any -> isSound));
      case HeirRequest.Replay _ -> {
        if (isSound && copies.historyOf(needed).isPresent())
          replay(keyspace, needed.getFirst(), copies);
      }
      case HeirRequest.Divide divide -> {
        context.getLog().warn("{} are made from the partitions before a split", divide.heirs());
        Inheritance inheritance = Inheritance.of(keyspace, divide.heirs(), copies, node.rule());
        goOn(new Work(inheritance, copies, divide.then()));
      }
    }
  }

  /** A log that nobody compacts would keep the journal from removing any later segment. */
  private void replay(Keyspace keyspace, Ancestor copy, KeptCopies copies) {
    String storage = copies.storageOf(copy.group());
    if (replayed.contains(storage)) return;
    Inheritance replay = Inheritance.replaying(keyspace, copy, copies, node.rule());
    Runnable deleteLog =
        () -> {
          if (replay.endOf(copy.group()).isEmpty()) return;
          replayed.add(storage);
          lastDelete.ifPresent(this::delete);
        };
    goOn(new Work(replay, copies, deleteLog));
  }

  private void advance(Work running, List<LogEntry> entries) {
    running.inheritance().advance(entries);
    goOn(running);
  }

  private void goOn(Work running) {
    isBusy = !running.inheritance().isDone();
    work = Optional.of(running).filter(any -> isBusy);
    if (!isBusy) {
      end(running);
      return;
    }
    KeptCopies copies = running.copies();
    running
        .inheritance()
        .wanted()
        .filter(next -> copies.logOf(next.group()).filter(log -> log.has(next.after())).isPresent())
        .map(next ->
            new Journal.Read(
                copies.storageOf(next.group()), next.after().index() + 1, PAGE_BYTES, 0, pages))
        .ifPresentOrElse(node.journal()::tell, () -> context.getSelf().tell(new Step(List.of())));
  }

  private void end(Work ended) {
    known.clear();
    ended
        .inheritance()
        .failures()
        .forEach((group, failure) -> {
          context.getLog().warn("the kept copy of {} is not used: {}", group, failure.getMessage());
          if (failure.isForDamage()) damaged.add(ended.copies().storageOf(group));
        });
    ended.then().run();
  }
}
