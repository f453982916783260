package folkmoot.node.simulation;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.Optional;

/** What the clients of one Raft group share: the workload, the session and the history. */
abstract class RaftClient extends ClientLoop {
  /** The parts of a simulation that its clients use. */
  record Context(
      RaftCluster cluster,
      Conditions conditions,
      Selection selection,
      RaftInvariants invariants,
      History history) {}

  private static final long MAX_LATE_NANOS = Duration.ofSeconds(1).toNanos();

  final Conditions conditions;
  final RaftInvariants invariants;
  final History history;
  final Tasks tasks;
  final int client;
  private final Selection selection;
  final long intervalNanos;
  long dueNanos;

  Operation operation;
  long invokedNanos;
  int node;

  /** The token that the present operation carries. */
  SessionToken sent = SessionToken.EMPTY;

  private SessionToken token = SessionToken.EMPTY;

  /**
   * @param intervalNanos the mean time between two operations; 0 for short pauses
   */
  RaftClient(Context context, int client, long intervalNanos) {
    super(context.cluster(), "client-" + client, context.conditions().clientPauseMillis());
    this.client = client;
    this.intervalNanos = intervalNanos;
    this.conditions = context.conditions();
    this.selection = context.selection();
    this.invariants = context.invariants();
    this.history = context.history();
    this.tasks = new Tasks(conditions.workload());
  }

  @Override
  long pauseNanos() {
    if (isFinishing || intervalNanos == 0) return super.pauseNanos();
    long interval = (long) (2 * intervalNanos * random.nextDouble());
    dueNanos = Math.max(dueNanos + interval, nowNanos() - MAX_LATE_NANOS);
    return Math.max(1, dueNanos - nowNanos());
  }

  /**
   * @param text differs for all operations of all clients
   */
  abstract Operation draw(String text);

  abstract void ask();

  @Override
  final void act() {
    if (!isFinishing && !selection.hasOperation(client, number)) {
      end(false);
      return;
    }
    operation = draw(client + "." + number);
    invokedNanos = nowNanos();
    history.asked(client, number, operation, invariants.committed().size());
    boolean needsToken =
        operation instanceof Operation.Query query
            && query.level().awaitsToken()
            && query.level() != ReadLevel.STRONG;
    sent = !isFinishing && (needsToken || random.nextInt(3) == 0) ? token : SessionToken.EMPTY;
    ask();
  }

  final Operation lastPut(String text) {
    return conditions.workload().put(random, text, new WriteConcern.Majority());
  }

  /** A finishing client does not wait for a node that is down. */
  final int chosenNode() {
    for (int tried = 0;
        isFinishing && tried < conditions.nodes() && cluster.node(node).isEmpty();
        tried++) node = (node + 1) % conditions.nodes();
    return node;
  }

  final void learn(ClientReply reply) {
    history.told(name, operation, sent.of(RaftCluster.GROUP), invokedNanos, reply);
    token = after(token, reply);
    tasks.learn(operation, reply);
  }

  static SessionToken after(SessionToken before, ClientReply reply) {
    return reply instanceof ClientReply.SeenLost lost
        ? before.instead(RaftCluster.GROUP, lost.at())
        : before.and(RaftCluster.GROUP, reply.seen());
  }

  /** Adds the operation to the history, and tells whether its outcome is known. */
  final boolean record(long request, Optional<ClientReply> reply) {
    return history.add(
        name,
        request,
        operation,
        invokedNanos,
        nowNanos(),
        invariants.committed().size(),
        reply.filter(told -> !told.seen().provisional()));
  }
}
