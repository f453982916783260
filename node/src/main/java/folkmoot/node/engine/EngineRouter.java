package folkmoot.node.engine;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.ReplicaReport;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Sends each client request to the engine of its group, which it finds by the strategy of the
 * keyspace. Safe for use by many threads.
 */
public final class EngineRouter implements Consumer<ClientRequest> {
  /** An engine and its actor. */
  public record Started(Engine engine, ActorRef<Engine.Command> actor) {}

  private final KeyspaceCache keyspaces;
  private final List<Started> engines;
  private final AwaitedCopies awaited;
  private final SortedMap<String, Started> byStrategy = new TreeMap<>();

  /**
   * @param engines the first one answers for groups that are not known here
   */
  public EngineRouter(KeyspaceCache keyspaces, List<Started> engines) {
    this.keyspaces = keyspaces;
    this.engines = List.copyOf(engines);
    this.awaited = new AwaitedCopies(keyspaces, engines.stream().map(Started::engine).toList());
    for (Started each : engines) {
      for (EngineType type : each.engine().types()) byStrategy.put(type.strategy(), each);
    }
  }

  /** Hands a client's request to the engine that keeps its group. */
  @Override
  public void accept(ClientRequest request) {
    startedFor(request.group()).actor().tell(new Engine.Execute(request));
  }

  /** Returns the engine that gets the requests for a group. */
  public Engine engineOf(String group) {
    return startedFor(group).engine();
  }

  private Started startedFor(String group) {
    return keyspaces.strategy(group).map(byStrategy::get).orElse(engines.get(0));
  }

  /** All engines, in the order in which they were registered. */
  public List<Started> all() {
    return engines;
  }

  /**
   * Asks the engines that are in use for reports. One that is not ready gives none, so its groups
   * show as unknown.
   */
  public void report(String self, ActorRef<EngineReport> replyTo) {
    reportWithoutEngine(self, replyTo);
    for (Started each : engines) {
      boolean keepsCatalog = each == engines.get(0);
      if (keepsCatalog || isInUse(each.engine()) && each.engine().notReady().isEmpty())
        each.actor().tell(new Engine.Report(replyTo));
    }
  }

  /** A copy whose engine is missing must not count for a quorum. */
  private void reportWithoutEngine(String self, ActorRef<EngineReport> replyTo) {
    for (Keyspace keyspace : keyspaces.all()) {
      if (byStrategy.containsKey(keyspace.settings().strategy())) continue;
      for (Keyspace.Group group : keyspace.groups())
        if (group.isAt(self)) replyTo.tell(ReplicaReport.leaderless(group.id(), false, List.of()));
    }
  }

  private boolean isInUse(Engine engine) {
    for (EngineType type : engine.types()) if (keyspaces.isInUse(type.strategy())) return true;
    return false;
  }

  /** Tells every engine. */
  public void tellAll(Engine.Command command) {
    engines.forEach(each -> each.actor().tell(command));
  }

  /** Why this node cannot serve some keyspace that there is; empty if it can serve all. */
  public String notReady() {
    List<String> reasons = new ArrayList<>();
    for (Started each : engines) {
      String reason = isInUse(each.engine()) ? each.engine().notReady() : "";
      if (!reason.isEmpty()) reasons.add(reason);
    }
    return reasons.isEmpty() ? awaited.reason() : String.join("; ", reasons);
  }

  /** The catalog is up to date: the node is ready when the copies that it names are, too. */
  public void awaitCopies(String self) {
    awaited.begin(self);
  }

  /** A new disk has become a member: the node is ready when its engines have filled its copies. */
  public void awaitNewCopies(String self) {
    awaited.await(self);
  }
}
