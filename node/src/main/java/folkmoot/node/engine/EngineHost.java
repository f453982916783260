package folkmoot.node.engine;

import com.typesafe.config.Config;
import folkmoot.gateway.CountedHeap;
import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.store.RowStore;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStores;
import folkmoot.protocol.Internal;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.raft.Voter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Props;

/**
 * Offers an engine the settings, disk and threads of its node. The simulation implements it too, so
 * an engine that takes nothing from elsewhere runs there unchanged. Any thread may call it.
 */
public interface EngineHost {
  /** Returns the block {@code folkmoot.engines.<name>} of the settings of the node. */
  Config settings();

  /** Tells whether {@link #rows} was ever called on this disk. */
  boolean hasRows();

  /** Returns the database of this engine. The first call opens it, and the node closes it. */
  RowStore rows();

  /** Returns a folder that the engine may create for files of its own. The simulation has none. */
  Optional<Path> folder();

  /** Opens the state of a group for a state machine. The node deletes it with the group. */
  StateStore state(String storageName);

  /** Returns the same states, for an engine that has many created at once. */
  default StateStores states() {
    return this::state;
  }

  /** Returns the limit that all engines share for large answers on their way to the gateway. */
  @Internal
  default ReadBudget reads() {
    return new ReadBudget(heap().account(Share.READS));
  }

  /** Returns the free space that all engines share for the copies that they receive. */
  @Internal
  default DiskBudget disk() {
    return new DiskBudget(() -> Long.MAX_VALUE, 0, () -> 0);
  }

  /** Returns the accounts in which all parts of the node count what they hold in the heap. */
  @Internal
  default Heap heap() {
    return CountedHeap.smallest();
  }

  /** Returns where to spawn actors that wait for the disk. */
  Props diskThreads();

  /** Returns where to spawn actors that compute for long. All plug-ins share this one thread. */
  Props cpuThreads();

  /** Returns the other nodes that were heard lately. */
  SortedSet<Voter> heard();

  /** Returns those of the {@link #heard} nodes that say that their disks hang. */
  @Internal
  default SortedSet<Voter> hanging() {
    return new TreeSet<>();
  }

  /** Returns the processor time that this process has used. */
  @Internal
  default long processorNanos() {
    return 0;
  }

  /** Returns when heartbeats were last exchanged with other nodes. */
  PeerLiveness heartbeats();

  /** Returns the {@code region/datacenter} of a node. */
  String placeOf(String nodeId);

  /** Returns what answers requests while the node knows of no keyspaces. */
  UnavailableEngine starting();
}
