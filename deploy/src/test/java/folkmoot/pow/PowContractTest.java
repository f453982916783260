package folkmoot.pow;

import folkmoot.node.plugin.EnginePlugin;
import folkmoot.testkit.PluginContract;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("long")
class PowContractTest extends PluginContract {
  @Override
  protected EnginePlugin plugin() {
    return new ProofOfWork();
  }

  @Override
  protected String settings() {
    return "folkmoot.engines.proof_of_work.cpu-share = 0.05";
  }

  @Override
  protected String options() {
    return "{\"confirmations\":1,\"blockMillis\":50,\"difficulty\":16}";
  }
}
