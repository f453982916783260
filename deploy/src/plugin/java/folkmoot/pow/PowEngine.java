package folkmoot.pow;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.EngineHost;
import folkmoot.pow.rules.PowRules;
import folkmoot.protocol.engine.EngineType;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Holds what the actors of this engine share at one node, and creates the first of them.
 *
 * @param partBytes a member that catches up gets about so much in one message
 */
record PowEngine(
    EngineHost host, PowRules rules, Budget budget, int partBytes, PowObserver observer)
    implements Engine {
  @Override
  public String name() {
    return ProofOfWork.NAME;
  }

  @Override
  public List<? extends EngineType> types() {
    return List.of(PowStrategy.INSTANCE);
  }

  @Override
  public Behavior<Engine.Command> create(EngineContext node) {
    return PowGroups.create(this, node);
  }
}
