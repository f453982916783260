package folkmoot.node.plugin;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineHost;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.random.RandomGenerator;

/**
 * Adapts one seed of the simulation to an engine, and adds the invariants that only its author
 * knows. One thread calls all methods.
 */
@FunctionalInterface
public interface Scenario {
  /** Gives a scenario access to its simulation. */
  interface World {
    /** Returns the strategy of the simulated keyspace. */
    String strategy();

    /** Returns the ids of all nodes. */
    List<String> nodes();

    /** Returns the choices of this seed. */
    RandomGenerator random();

    /** Returns the true virtual time. The clocks of the nodes drift. */
    long nanos();

    /** Adds a line to the trace. */
    void note(String line);

    /** Ends the seed with a violation. */
    void violated(String invariant, String details);
  }

  /** Creates the engine for one start of a node, for example with an observer or a broken rule. */
  Engine engine(String nodeId, EngineHost host);

  /** Returns the settings of the keyspace that only this strategy has. */
  default SortedMap<String, String> options() {
    return Collections.emptySortedMap();
  }

  /** Returns what a client sends in place of this operation, for example with more parameters. */
  default Operation vary(Operation drawn) {
    return drawn;
  }

  /** Returns how long a client waits for an answer. */
  default Duration timeout() {
    return Duration.ofSeconds(3);
  }

  /** Sees each answer that a client gets. */
  default void answered(String nodeId, Operation operation, ClientReply reply) {}

  /** Checks the final state, after the faults have ended and the nodes have had time to agree. */
  default void finish() {}
}
