package folkmoot.node.catalog;

import folkmoot.node.engine.Engine;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Makes the changes to the catalog that no client asks for, one after the other.
 *
 * <p>Every node records the steps that its engines have finished. The node that leads the group
 * {@code system} also creates the keyspace {@code default}, records the public keys that keyspaces
 * need, and begins moves. A node with a plug-in that others lack does that too, since the leader
 * may be one of them.
 */
final class BackgroundRequests {
  static final Duration PATIENCE = Duration.ofSeconds(5);

  private final ActorContext<Keyspaces.Command> context;
  private final Consumer<CatalogRequest> requests;
  private final SortedMap<String, CatalogRequest.Step> steps = new TreeMap<>();
  private boolean leads;
  private boolean waiting;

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

  boolean isLeader() {
    return leads;
  }

  void onStep(Engine.StepDone done) {
    steps.put(done.group(), new CatalogRequest.Step(done.group(), done.revision(), done.isLast()));
  }

  /** Asks for the next change if this node has to make one now. */
  void askForNext(Catalog catalog, CatalogPlanner planner) {
    if (waiting) return;
    steps
        .values()
        .removeIf(
            step ->
                catalog
                    .anyGroup(step.group())
                    .filter(group -> group.revision() <= step.revision())
                    .isEmpty());
    if (!steps.isEmpty()) {
      ask(new CatalogRequest.Advance(List.copyOf(steps.values()), PATIENCE, replyTo()));
      steps.clear();
    } else if (leads || planner.membership().plugins().knowsMoreThanOthers(catalog)) {
      askAsLeader(catalog, planner);
    }
  }

  private void askAsLeader(Catalog catalog, CatalogPlanner planner) {
    KnownNodes nodes = planner.membership().nodes();
    if (catalog.find(Keyspace.DEFAULT).isEmpty()) {
      KeyspaceSettings settings =
          new KeyspaceSettings(
              RaftStrategy.RAFT.strategy(), nodes.sites(catalog).size(), 1, new TreeSet<>());
      ask(new CatalogRequest.Create(Keyspace.DEFAULT, settings, PATIENCE, replyTo()));
    } else if (planner.lacksKeys(catalog)) {
      ask(new CatalogRequest.RecordKeys(PATIENCE, replyTo()));
    } else {
      Optional<Inputs> inputs = Optional.of(new Inputs(catalog, nodes));
      if (inputs.equals(idle) || planner.membership().schedule(catalog).equals(catalog))
        idle = inputs;
      else ask(new CatalogRequest.Advance(List.of(), PATIENCE, replyTo()));
    }
  }

  /** Asks for a repair, unless another change is under way, which would outdate its checks. */
  void repair(Predicate<Catalog> isValid, Catalog next) {
    if (!waiting) ask(new CatalogRequest.Repair(isValid, next, PATIENCE, replyTo()));
  }

  void raiseFormat(int format) {
    if (!waiting) ask(new CatalogRequest.RaiseLevel(format, PATIENCE, replyTo()));
  }

  private void ask(CatalogRequest request) {
    waiting = true;
    requests.accept(request);
  }

  private ActorRef<CatalogReply> replyTo() {
    return context.messageAdapter(CatalogReply.class, Keyspaces.Replied::new);
  }

  /** The catalog has answered; if it has refused, the next {@link #askForNext} asks again. */
  void onReply(CatalogReply reply) {
    waiting = false;
    if (!(reply instanceof CatalogReply.Advanced))
      context.getLog().info("the catalog has answered this node: {}", reply);
  }
}
