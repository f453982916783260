package folkmoot.node.simulation;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.plugin.PlainRequests;
import folkmoot.node.plugin.Scenario;
import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.HistoryRecorder;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.checker.Served;
import folkmoot.protocol.checker.Target;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.Feature;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Puts, deletes and reads through the engine of a plug-in, or reads one key at the end. */
final class PluginClient extends ClientLoop {
  /** The last write of each client goes to the key of this number. */
  static final int KEYS = 6;

  /** The parts of a simulation that its clients share. */
  record Context(
      SimulatedCluster cluster,
      Scenario scenario,
      PlainRequests requests,
      HistoryRecorder history,
      AtomicLong values,
      boolean viaGateway) {}

  /**
   * @param node the index of the machine that must answer; empty for any
   */
  record FinalRead(int key, ReadLevel level, OptionalInt node) {}

  private final Context context;
  private final Optional<FinalRead> finalRead;
  private final Set<Long> answered = new HashSet<>();

  PluginClient(Context context, String name, Optional<FinalRead> finalRead) {
    super(context.cluster(), name, 300);
    this.context = context;
    this.finalRead = finalRead;
    if (finalRead.isPresent()) finish();
  }

  @Override
  void act() {
    if (finalRead.isPresent()) {
      FinalRead read = finalRead.get();
      ask(read.node().orElseGet(this::anyNode), read.key(), Action.READ, read.level());
      return;
    }
    int kind = isFinishing ? 0 : random.nextInt(10);
    Action action =
        kind < 5
            ? new Action.Write(Long.toString(context.values().incrementAndGet()))
            : Action.READ;
    if (kind == 4 && context.requests().type().features().contains(Feature.DELETE))
      action = Action.DELETE;
    List<ReadLevel> levels = context.requests().levels();
    ask(
        anyNode(),
        isFinishing ? KEYS : random.nextInt(KEYS),
        action,
        levels.get(random.nextInt(levels.size())));
  }

  private void ask(int node, int keyNumber, Action action, ReadLevel level) {
    if (cluster.node(node).isEmpty()) {
      end(false);
      return;
    }
    String nodeId = cluster.members().get(node).voter.nodeId();
    String key = "key-" + keyNumber;
    Operation operation = context.scenario().vary(operation(action, key, level));
    Served asked = action.mayWrite() ? Served.UNSAID : Served.by(nodeId, level.label());
    HistoryRecorder.Pending pending =
        context.history().invoke(name + "." + number, Target.of(key), action, nowNanos(), asked);
    boolean isLast = isFinishing;
    // A gateway may pass a read on, and the final reads are about the node that is asked.
    boolean viaGateway = context.viaGateway() && finalRead.isEmpty();
    send(
        new Request(
            node,
            KeyspaceCluster.GROUP,
            operation,
            viaGateway,
            RequestOptions.of(context.scenario().timeout())),
        reply -> {
          Outcome outcome =
              reply
                  .map(told -> PlainRequests.outcome(action, told))
                  .orElse(new Outcome.Unknown("no answer"));
          pending.end(nowNanos(), outcome, asked);
          reply.ifPresent(told -> context.scenario().answered(nodeId, operation, told));
          end(isLast && outcome.isOk());
        });
  }

  private Operation operation(Action action, String key, ReadLevel level) {
    if (action instanceof Action.Write write) return context.requests().put(key, write.value());
    return action.mayWrite() ? context.requests().delete(key) : context.requests().read(key, level);
  }

  @Override
  void onEngineReply(ClientReply reply) {
    log.check(
        answered.add(reply.requestId()),
        "one answer: request %s of %s has two",
        reply.requestId(),
        name);
  }
}
