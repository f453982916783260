package folkmoot.deploy.endtoend;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.node.RunningNode;
import folkmoot.node.plugin.Plugins;
import folkmoot.protocol.raft.CheckQuorumRule;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.raft.ReadIndexRule;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.util.function.ToLongFunction;

/**
 * A node whose strong reads are answered locally: who was once elected goes on to believe that it
 * leads, and asks nobody before it answers a read.
 */
public final class GullibleStub {
  private GullibleStub() {}

  /** Takes its settings from the environment, and runs until it is killed. */
  public static void main(String[] arguments) throws IOException {
    Config config = ConfigFactory.load();
    RunningNode.start(config, rules(), Plugins.find(config));
  }

  private static RaftRules rules() {
    CheckQuorumRule believes = (configuration, heard, now, window) -> true;
    return RaftRules.paper().with(believes).with(new ReadsAtOnce());
  }

  private record ReadsAtOnce() implements ReadIndexRule {
    @Override
    public boolean mayOpen(LogTerms log, long committed, long term) {
      return true;
    }

    @Override
    public long roundFor(long latestRound) {
      return 0;
    }

    @Override
    public boolean confirmed(
        Configuration configuration, ToLongFunction<Voter> echoed, long round) {
      return true;
    }

    @Override
    public boolean stillLeads(long termOfRound, long termNow, boolean leads) {
      return true;
    }
  }
}
