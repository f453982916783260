import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/**
 * One counter as a state machine of Apache Ratis, with its default settings, which sync the log.
 */
@SuppressWarnings("DefaultPackage")
public final class RatisCounter extends BaseStateMachine {
  private long count;

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    updateLastAppliedTermIndex(
        transaction.getLogEntry().getTerm(), transaction.getLogEntry().getIndex());
    return CompletableFuture.completedFuture(Message.valueOf(Long.toString(++count)));
  }

  /** Arguments: the ports of all nodes; for a node also its port and its folder. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    RaftGroup group =
        RaftGroup.valueOf(
            RaftGroupId.valueOf(new UUID(1, 1)),
            Stream.of(arguments[0].split(","))
                .map(
                    port ->
                        RaftPeer.newBuilder().setId(port).setAddress("127.0.0.1:" + port).build())
                .toList());
    RaftProperties properties = new RaftProperties();
    if (arguments.length == 1) {
      RaftClient client =
          RaftClient.newBuilder().setProperties(properties).setRaftGroup(group).build();
      Message add = Message.valueOf("add");
      CounterLoad.serve(
          (verb, counter, argument) ->
              client
                  .async()
                  .send(add)
                  .thenAccept(
                      reply -> {
                        if (!reply.isSuccess()) throw new IllegalStateException(reply.toString());
                      }));
    }
    RaftServerConfigKeys.setStorageDir(properties, List.of(new File(arguments[2])));
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    GrpcConfigKeys.Server.setPort(properties, Integer.parseInt(arguments[1]));
    RaftServer.newBuilder()
        .setGroup(group)
        .setProperties(properties)
        .setServerId(RaftPeerId.valueOf(arguments[1]))
        .setStateMachine(new RatisCounter())
        .setOption(RaftStorage.StartupOption.FORMAT)
        .build()
        .start();
    Thread.currentThread().join();
  }
}
