package folkmoot.node.catalog;

import folkmoot.node.engine.Engine;
import folkmoot.node.logging.Routine;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Makes the changes to the catalog that no client asks for. It has one request open for each {@link
 * Task}.
 *
 * <p>Every node records the steps that its engines have finished. The node that leads the group
 * {@code system} also creates the keyspace {@code default}, records the public keys that keyspaces
 * need, and begins moves. A node with a plug-in that others lack does that too, since the leader
 * may be one of them. {@link FormatUpgrade} says who raises the format.
 */
final class BackgroundRequests {
  static final Duration PATIENCE = Duration.ofSeconds(5);

  enum Task {
    RECORD_STEPS,
    CREATE_DEFAULT,
    RECORD_KEYS,
    BEGIN_MOVES,
    REPAIR,
    RAISE_FORMAT
  }

  private final ActorContext<Keyspaces.Command> context;
  private final Consumer<CatalogRequest> requests;
  private final SortedMap<String, CatalogRequest.Step> steps = new TreeMap<>();
  private final Set<Task> open = EnumSet.noneOf(Task.class);
  private boolean leads;

  /** The inputs for which no move could begin. Planning is too costly to repeat for them. */
  private Optional<Inputs> idle = Optional.empty();

  private record Inputs(Catalog catalog, KnownNodes nodes) {}

  /**
   * @param requests takes a request to the catalog, as from a client
   */
  BackgroundRequests(ActorContext<Keyspaces.Command> context, Consumer<CatalogRequest> requests) {
    this.context = context;
    this.requests = requests;
  }

  /**
   * @param self true if this node leads the group {@code system}
   */
  void setLeader(boolean self) {
    leads = self;
  }

  boolean isOpen(Task task) {
    return open.contains(task);
  }

  void onStep(Engine.StepDone done) {
    steps.put(done.group(), new CatalogRequest.Step(done.group(), done.revision(), done.isLast()));
  }

  /** Asks for the next change if this node has to make one now. */
  void askForNext(Catalog catalog, CatalogPlanner planner, boolean mayBeginMoves) {
    steps
        .values()
        .removeIf(step ->
            catalog
                .anyGroup(step.group())
                .filter(group -> group.revision() <= step.revision())
                .isEmpty());
    if (!steps.isEmpty() && !isOpen(Task.RECORD_STEPS)) {
      List<CatalogRequest.Step> done = List.copyOf(steps.values());
      steps.clear();
      ask(Task.RECORD_STEPS, to -> new CatalogRequest.Advance(done, PATIENCE, to));
    }
    OptionalInt format = FormatUpgrade.next(catalog, planner, leads);
    if (format.isPresent())
      ask(Task.RAISE_FORMAT, to -> new CatalogRequest.RaiseLevel(format.getAsInt(), PATIENCE, to));
    else if (leads || planner.membership().plugins().knowsMoreThanOthers(catalog))
      askAsLeader(catalog, planner, mayBeginMoves);
  }

  private void askAsLeader(Catalog catalog, CatalogPlanner planner, boolean mayBeginMoves) {
    KnownNodes nodes = planner.membership().nodes();
    if (catalog.find(Keyspace.DEFAULT).isEmpty()) {
      KeyspaceSettings settings =
          new KeyspaceSettings(
              RaftStrategy.RAFT.strategy(), nodes.sites(catalog).size(), 1, new TreeSet<>());
      ask(
          Task.CREATE_DEFAULT,
          to -> new CatalogRequest.Create(Keyspace.DEFAULT, settings, PATIENCE, to));
    } else if (planner.lacksKeys(catalog)) {
      ask(Task.RECORD_KEYS, to -> new CatalogRequest.RecordKeys(PATIENCE, to));
    } else if (mayBeginMoves && !isOpen(Task.BEGIN_MOVES)) {
      Optional<Inputs> inputs = Optional.of(new Inputs(catalog, nodes));
      if (inputs.equals(idle) || planner.membership().schedule(catalog).equals(catalog))
        idle = inputs;
      else ask(Task.BEGIN_MOVES, to -> new CatalogRequest.Advance(List.of(), PATIENCE, to));
    }
  }

  void repair(UnaryOperator<Catalog> step) {
    ask(Task.REPAIR, to -> new CatalogRequest.Repair(step, PATIENCE, to));
  }

  private void ask(Task task, Function<ActorRef<CatalogReply>, CatalogRequest> request) {
    if (open.add(task)) requests.accept(request.apply(replyTo(task)));
  }

  /** An actor has only one adapter for each class, which could not tell the tasks apart. */
  private ActorRef<CatalogReply> replyTo(Task task) {
    ActorRef<Keyspaces.Command> parent = context.getSelf();
    return context.spawnAnonymous(
        Behaviors.receiveMessage(reply -> {
          parent.tell(new Keyspaces.Replied(task, reply));
          return Behaviors.stopped();
        }));
  }

  /** The catalog has answered; if it has refused, the next {@link #askForNext} asks again. */
  void onReply(Task task, CatalogReply reply) {
    open.remove(task);
    if (!(reply instanceof CatalogReply.Advanced))
      Routine.STEP.log(context, "the catalog has answered this node: {}", reply);
  }
}
