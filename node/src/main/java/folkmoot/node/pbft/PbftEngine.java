package folkmoot.node.pbft;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.ServesWithoutDisk;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.ReadBudget;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.pbft.PbftStrategy;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Serves PBFT keyspaces: they stay correct while some of their nodes lie. */
public final class PbftEngine implements ServesWithoutDisk, Engine {
  /** Starts the state machine of a group as a child of its replica. */
  @FunctionalInterface
  public interface StateMachineStarter {
    ActorRef<StateMachine.Command> start(
        String group,
        long versionBase,
        ActorContext<?> replica,
        ActorRef<StateMachine.Event> replyTo);
  }

  /** Chooses who is told the steps of a replica. The group has the members of its epoch. */
  @FunctionalInterface
  public interface Observers {
    PbftObserver of(EngineContext engine, Keyspace.Group group);
  }

  /**
   * The parts of the node that this engine uses and others do not.
   *
   * @param heard the other nodes that were heard lately
   * @param starting answers while the node knows of no keyspaces
   * @param adversary decides what the node really sends; {@link Adversary#NONE} at a correct one
   * @param crypto where signatures are verified: it takes a thread for long
   * @param disk where snapshots are read
   * @param keptBytes most bytes of batches before the stable checkpoint that the replicas of the
   *     node keep for others, which else need a whole state
   * @param spareLogBytes a log may have so much more than twice what its replica keeps
   * @param observers choose who is told the steps of the replicas
   * @param reads counts large answers until the gateway has taken them
   * @param diskBudget limits the states that the node fetches
   * @param storesWrites tells whether the disk has room for batches with writes
   */
  public record Dependencies(
      PbftRules rules,
      StateMachineStarter stateMachine,
      Supplier<SortedSet<Voter>> heard,
      Supplier<UnavailableEngine> starting,
      Adversary adversary,
      Props crypto,
      Props disk,
      long keptBytes,
      long spareLogBytes,
      Observers observers,
      ReadBudget reads,
      Heap heap,
      DiskBudget diskBudget,
      BooleanSupplier storesWrites) {}

  /** The usual {@code keptBytes}. */
  public static final long KEPT_BYTES = 4 << 20;

  /** The usual {@code spareLogBytes}. */
  public static final long SPARE_LOG_BYTES = 1 << 20;

  private final Dependencies dependencies;
  private final Set<String> upToDate = ConcurrentHashMap.newKeySet();

  public PbftEngine(Dependencies dependencies) {
    this.dependencies = dependencies;
  }

  /** The client at this node needs only the answers of the other members. */
  @Override
  public boolean servesWithoutDisk(Operation operation) {
    return !PbftGroups.isForOneReplica(operation);
  }

  @Override
  public String name() {
    return "pbft";
  }

  @Override
  public List<PbftStrategy> types() {
    return List.of(PbftStrategy.PBFT);
  }

  @Override
  public boolean isCatchingUp(String group) {
    return !upToDate.contains(group);
  }

  @Override
  public Behavior<Command> create(EngineContext context) {
    return PbftGroups.create(context, dependencies, upToDate);
  }
}
