package folkmoot.node;

import com.typesafe.config.Config;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.GuardedStates;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.store.RowStore;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStores;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.raft.Voter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Props;

/** Offers one engine the parts of a running node. */
record NodeHost(
    NodeEnvironment environment,
    PeerDirectory peers,
    Supplier<UnavailableEngine> whileStarting,
    ReadBudget reads,
    DiskBudget disk,
    String engine,
    Config settings)
    implements EngineHost {
  @Override
  public Heap heap() {
    return environment.heap();
  }

  @Override
  public boolean hasRows() {
    return environment.pluginRows(engine).exist().getAsBoolean();
  }

  @Override
  public RowStore rows() {
    return DiskReserve.of(environment).guard(environment.pluginRows(engine).open().get());
  }

  @Override
  public Optional<Path> folder() {
    return environment.pluginFolder(engine);
  }

  @Override
  public StateStore state(String storageName) {
    return states().open(storageName);
  }

  @Override
  public StateStores states() {
    return new GuardedStates(environment.states(), disk);
  }

  @Override
  public Props diskThreads() {
    return environment.threads(NodeEnvironment.Pool.STATE_MACHINE);
  }

  @Override
  public Props cpuThreads() {
    return environment.threads(NodeEnvironment.Pool.PLUGIN);
  }

  @Override
  public SortedSet<Voter> heard() {
    return peers.votersHeard();
  }

  @Override
  public SortedSet<Voter> hanging() {
    SortedSet<Voter> hanging = heard();
    hanging.removeIf(peer -> !peers.diskOf(peer.nodeId()).hangs());
    return hanging;
  }

  @Override
  public long processorNanos() {
    return environment.processorNanos();
  }

  @Override
  public PeerLiveness heartbeats() {
    return peers.heartbeatsForPlugin();
  }

  @Override
  public String placeOf(String nodeId) {
    return peers.placeOf(nodeId);
  }

  @Override
  public UnavailableEngine starting() {
    return whileStarting.get();
  }
}
