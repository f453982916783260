package folkmoot.pow;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.plugin.Scenario;
import folkmoot.pow.rules.PowRules;
import folkmoot.protocol.client.Operation;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs the production actors in the simulation, with cheap blocks and miners of unequal power. */
final class PowScenario implements Scenario {
  private static final int BLOCK_MILLIS = 250;

  /** Even a short branch takes several parts. */
  private static final int PART_BYTES = 1000;

  private final Scenario.World world;
  private final PowRules rules;
  private final SortedMap<String, Integer> powers = new TreeMap<>();
  private final PowJudge judge;

  PowScenario(Scenario.World world, PowRules rules) {
    this.world = world;
    this.rules = rules;
    // The first node mines on every seed.
    for (String node : world.nodes())
      powers.put(node, 4 * world.random().nextInt(powers.isEmpty() ? 1 : 0, 4));
    this.judge = new PowJudge(world, powers, BLOCK_MILLIS);
    world.note("mining power: " + powers);
  }

  @Override
  public Engine engine(String nodeId, EngineHost host) {
    int power = powers.get(nodeId);
    return new PowEngine(
        host, rules, new Budget(power, power), PART_BYTES, judge.observerOf(nodeId));
  }

  @Override
  public SortedMap<String, String> options() {
    SortedMap<String, String> options = new TreeMap<>();
    options.put(Option.BLOCK_MILLIS.label, Integer.toString(BLOCK_MILLIS));
    options.put(Option.DIFFICULTY.label, "32");
    return options;
  }

  @Override
  public Operation vary(Operation drawn) {
    if (!(drawn instanceof Operation.EngineCall call) || !call.mayChange()) return drawn;
    SortedMap<String, String> parameters = new TreeMap<>(call.parameters());
    parameters.put(Option.CONFIRMATIONS.label, Integer.toString(world.random().nextInt(1, 5)));
    return new Operation.EngineCall(call.verb(), call.key(), parameters, call.body(), true);
  }

  @Override
  public void finish() {
    judge.finish();
  }
}
