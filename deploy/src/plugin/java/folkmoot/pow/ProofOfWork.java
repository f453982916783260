package folkmoot.pow;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.node.plugin.Scenario;
import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.PowRules;
import folkmoot.protocol.engine.EngineType;
import java.util.List;

/** Offers the strategy {@code proof_of_work} to a node, which finds this class in the jar. */
public final class ProofOfWork implements EnginePlugin {
  static final String NAME = "proof_of_work";

  private final PowRules rules;

  public ProofOfWork() {
    this(PowRules.standard());
  }

  ProofOfWork(PowRules rules) {
    this.rules = rules;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<? extends EngineType> types() {
    return List.of(PowStrategy.INSTANCE);
  }

  @Override
  public Engine engine(EngineHost host) {
    return new PowEngine(
        host, rules, Budget.of(host.settings()), Block.FULL_BYTES, PowObserver.NONE);
  }

  @Override
  public Scenario scenario(Scenario.World world) {
    return new PowScenario(world, rules);
  }
}
