package folkmoot.node.plugin;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineHost;
import folkmoot.protocol.engine.EngineType;
import java.util.List;

/**
 * Adds an engine to a node. A jar names its implementation in {@code
 * META-INF/services/folkmoot.node.plugin.EnginePlugin}; the class needs a public constructor
 * without parameters.
 */
public interface EnginePlugin {
  /**
   * Returns the name of the engine, as {@link Engine#name} does: up to 40 lower-case letters,
   * digits, hyphens and underscores. It also names its settings and its data, so it never changes.
   */
  String name();

  /** Returns the strategies of the engine, as {@link Engine#types} does. */
  List<? extends EngineType> types();

  /**
   * Creates the engine for one start of one node. If this throws, for example because of a wrong
   * setting, the node logs the message and runs without the engine.
   */
  Engine engine(EngineHost host);

  /** Returns what one seed of the simulation runs. Several seeds run at the same time. */
  default Scenario scenario(Scenario.World world) {
    return (nodeId, host) -> engine(host);
  }
}
