import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.rhea.client.DefaultRheaKVStore;
import com.alipay.sofa.jraft.rhea.options.PlacementDriverOptions;
import com.alipay.sofa.jraft.rhea.options.RheaKVStoreOptions;
import com.alipay.sofa.jraft.rhea.options.RocksDBOptions;
import com.alipay.sofa.jraft.rhea.options.StoreEngineOptions;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;

/** Runs one node of RheaKV with one Raft group and the default settings. */
public final class JraftNode {
  private JraftNode() {}

  /** Arguments: the addresses of all nodes, the port of this one, its folder. */
  public static void main(String[] arguments) throws InterruptedException {
    RocksDBOptions state = new RocksDBOptions();
    state.setDbPath(arguments[2] + "/state");
    StoreEngineOptions engine = new StoreEngineOptions();
    engine.setRocksDBOptions(state);
    engine.setRaftDataPath(arguments[2] + "/raft");
    engine.setServerAddress(new Endpoint("127.0.0.1", Integer.parseInt(arguments[1])));
    RheaKVStoreOptions options = options(arguments[0]);
    options.setStoreEngineOptions(engine);

    RaftOptions raft = engine.getCommonNodeOptions().getRaftOptions();
    require(raft.isSync(), "the log would not be synced");
    require(raft.getReadOnlyOptions() == ReadOnlyOption.ReadOnlySafe, "reads would use a lease");
    require(
        RpcFactoryHelper.rpcFactory() instanceof LoopbackRpcFactory,
        "the node would listen on all interfaces");
    require(new DefaultRheaKVStore().init(options), "the node did not start");
    Thread.currentThread().join();
  }

  /** Returns what nodes and clients have in common: fixed members, and no placement service. */
  static RheaKVStoreOptions options(String addresses) {
    PlacementDriverOptions placement = new PlacementDriverOptions();
    placement.setFake(true);
    RheaKVStoreOptions options = new RheaKVStoreOptions();
    options.setPlacementDriverOptions(placement);
    options.setInitialServerList(addresses);
    return options;
  }

  static void require(boolean holds, String otherwise) {
    if (holds) return;
    System.err.println(otherwise);
    System.exit(1);
  }
}
