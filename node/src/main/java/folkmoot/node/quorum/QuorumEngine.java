package folkmoot.node.quorum;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.store.RowStore;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/** Serves quorum keyspaces: every copy takes writes, and there is no leader. */
public final class QuorumEngine implements Engine {
  /**
   * The parts of the node that this engine uses and others do not.
   *
   * @param hasData whether a keyspace of this engine has ever had data on this disk
   * @param store opens these data
   * @param datacenters where nodes are, by node id
   * @param heard the other nodes that were heard lately, and whose disks do not hang
   * @param starting answers while the node knows of no keyspaces
   * @param disk where the disk is written: a sync takes a thread for long
   * @param replicas where replicas run: they read the disk
   * @param partBytes most bytes of states that a member that catches up gets at once
   * @param observer is told the steps of the replicas
   */
  public record Dependencies(
      QuorumRules rules,
      BooleanSupplier hasData,
      Supplier<RowStore> store,
      UnaryOperator<String> datacenters,
      Supplier<SortedSet<Voter>> heard,
      Supplier<UnavailableEngine> starting,
      Props disk,
      Props replicas,
      int partBytes,
      ReadBudget reads,
      Heap heap,
      DiskBudget diskBudget,
      QuorumObserver observer) {}

  /** The usual {@code partBytes}. */
  public static final int PART_BYTES = 1 << 20;

  private final Dependencies dependencies;
  private final Set<String> filled = ConcurrentHashMap.newKeySet();

  public QuorumEngine(Dependencies dependencies) {
    this.dependencies = dependencies;
  }

  @Override
  public String name() {
    return "quorum";
  }

  @Override
  public List<QuorumStrategy> types() {
    return List.of(QuorumStrategy.values());
  }

  @Override
  public boolean isCatchingUp(String group) {
    return !filled.contains(group);
  }

  @Override
  public Behavior<Command> create(EngineContext context) {
    return QuorumGroups.create(context, dependencies, filled);
  }
}
