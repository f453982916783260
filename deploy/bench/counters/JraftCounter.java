import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.RouteTable;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.CliOptions;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.cli.CliClientServiceImpl;
import java.io.File;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One counter as a state machine of SOFAJRaft, with its default settings, which sync the log. */
@SuppressWarnings({"DefaultPackage", "FutureReturnValueIgnored"})
public final class JraftCounter extends StateMachineAdapter
    implements RpcProcessor<JraftCounter.Add> {
  private static final String GROUP = "counter";

  /** The request. Its serializer takes no records. */
  public static final class Add implements Serializable {
    private static final long serialVersionUID = 1;
  }

  private volatile Node node;
  private long count;

  @Override
  public void onApply(Iterator entries) {
    for (; entries.hasNext(); entries.next()) {
      count++;
      if (entries.done() != null) entries.done().run(Status.OK());
    }
  }

  @Override
  public void handleRequest(RpcContext context, Add request) {
    Closure done = status -> context.sendResponse(status.isOk() ? count : -1L);
    node.apply(new Task(ByteBuffer.wrap(new byte[] {1}), done));
  }

  @Override
  public String interest() {
    return Add.class.getName();
  }

  /** Arguments: the ports of all nodes; for a node also its port and its folder. */
  public static void main(String[] arguments) throws InterruptedException, TimeoutException {
    Configuration members = new Configuration();
    members.parse(
        Stream.of(arguments[0].split(","))
            .map(port -> "127.0.0.1:" + port)
            .collect(Collectors.joining(",")));
    if (arguments.length == 1) load(members);
    PeerId self = new PeerId("127.0.0.1", Integer.parseInt(arguments[1]));
    JraftCounter counter = new JraftCounter();
    RpcServer server = RaftRpcServerFactory.createRaftRpcServer(self.getEndpoint());
    server.registerProcessor(counter);
    NodeOptions options = new NodeOptions();
    options.setFsm(counter);
    options.setInitialConf(members);
    new File(arguments[2]).mkdirs();
    options.setLogUri(arguments[2] + "/log");
    options.setRaftMetaUri(arguments[2] + "/meta");
    counter.node = new RaftGroupService(GROUP, self, options, server).start();
    Thread.currentThread().join();
  }

  private static void load(Configuration members) throws InterruptedException, TimeoutException {
    CliClientServiceImpl client = new CliClientServiceImpl();
    client.init(new CliOptions());
    RouteTable routes = RouteTable.getInstance();
    routes.updateConfiguration(GROUP, members);
    while (!routes.refreshLeader(client, GROUP, 5000).isOk()) Thread.sleep(200);
    // The leader may change while other systems use the cores.
    Executors.newSingleThreadExecutor()
        .submit(
            () -> {
              while (true) {
                Thread.sleep(1000);
                routes.refreshLeader(client, GROUP, 5000);
              }
            });
    CounterLoad.serve(
        (verb, counter, argument) -> {
          CompletableFuture<Object> reply = new CompletableFuture<>();
          try {
            client
                .getRpcClient()
                .invokeAsync(
                    routes.selectLeader(GROUP).getEndpoint(),
                    new Add(),
                    (count, failure) -> {
                      if (count instanceof Long value && value > 0) reply.complete(value);
                      else
                        reply.completeExceptionally(new IllegalStateException("no count", failure));
                    },
                    5000);
          } catch (InterruptedException | RemotingException failed) {
            reply.completeExceptionally(failed);
          }
          return reply;
        });
  }
}
