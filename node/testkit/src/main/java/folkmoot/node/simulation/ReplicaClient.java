package folkmoot.node.simulation;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import java.time.Duration;
import java.util.Optional;

/**
 * Asks replicas directly, and follows their hints. Some of these clients only read, at one node.
 */
final class ReplicaClient extends RaftClient {
  private static final Duration TIMEOUT = Duration.ofMillis(700);

  private final boolean isReader;
  private long highestVersion;

  ReplicaClient(Context context, int client, long intervalNanos) {
    super(context, client, intervalNanos);
    this.isReader = random.nextInt(4) < conditions.workload().readers();
    this.node = anyNode();
  }

  @Override
  Operation draw(String text) {
    if (isFinishing) return lastPut(text);
    if (isReader) return conditions.workload().drawRead(random);
    return random.nextInt(10) < conditions.tasks()
        ? tasks.draw(random, text)
        : conditions.workload().draw(random, text, highestVersion, conditions.nodes());
  }

  @Override
  void ask() {
    send(
        new Request(
            chosenNode(),
            RaftCluster.GROUP,
            operation,
            false,
            RequestOptions.of(TIMEOUT).withToken(sent)),
        this::onReply);
  }

  @Override
  void onEngineReply(ClientReply reply) {
    invariants.acknowledged(name, reply);
    if (reply.nothingApplied()) invariants.refused(name, reply.requestId());
  }

  private void onReply(Optional<ClientReply> told) {
    if (told.isEmpty()) {
      node = anyNode();
      end(record(requestId, told));
      return;
    }
    ClientReply reply = told.get();
    learn(reply);
    if (!reply.seen().provisional()) highestVersion = Math.max(highestVersion, reply.writtenAt());
    if (reply instanceof ClientReply.Found found)
      highestVersion = Math.max(highestVersion, found.version());
    if (reply instanceof ClientReply.NotLeader other && (!isReader || isFinishing))
      node =
          other
              .served()
              .leaderId()
              .map(id -> cluster.members().indexOf(cluster.machines().member(id)))
              .orElseGet(this::anyNode);
    if (reply.nothingApplied()) {
      history.refused(name, operation, invokedNanos, reply);
      dueNanos -= intervalNanos;
      end(false);
      return;
    }
    if (!isReader && random.nextInt(4) == 0) node = anyNode();
    end(record(requestId, told));
  }
}
