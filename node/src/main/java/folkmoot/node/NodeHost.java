package folkmoot.node;

import com.typesafe.config.Config;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.node.store.RowStore;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStores;
import folkmoot.protocol.raft.Voter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;

/** Offers one engine the parts of a running node. */
record NodeHost(
    NodeDependencies parts,
    PeerDirectory board,
    Supplier<UnavailableEngine> whileStarting,
    String engine,
    Config settings)
    implements EngineHost {
  @Override
  public boolean hasRows() {
    return parts.pluginData().hasRows(engine);
  }

  @Override
  public RowStore rows() {
    return DiskReserve.of(parts).guard(parts.pluginData().rows(engine));
  }

  @Override
  public Optional<Path> folder() {
    return Optional.of(parts.pluginData().folder(engine).resolve("own.files"));
  }

  @Override
  public StateStore state(String storageName) {
    return parts.stores().store(storageName, parts.rules().state());
  }

  @Override
  public StateStores states() {
    return parts.stores().with(parts.rules().state());
  }

  @Override
  public Props diskThreads() {
    return DispatcherSelector.fromConfig("folkmoot.state-machine-dispatcher");
  }

  @Override
  public Props cpuThreads() {
    return DispatcherSelector.fromConfig("folkmoot.plugin-dispatcher");
  }

  @Override
  public SortedSet<Voter> heard() {
    return board.votersHeard();
  }

  @Override
  public PeerLiveness heartbeats() {
    return board.heartbeats();
  }

  @Override
  public String placeOf(String nodeId) {
    return nodeId.equals(parts.self().nodeId())
        ? parts.settings().region() + "/" + parts.settings().datacenter()
        : board.placeOf(nodeId);
  }

  @Override
  public UnavailableEngine starting() {
    return whileStarting.get();
  }
}
