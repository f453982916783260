package folkmoot.node.simulation;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CallRule;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** Sends what the routes for an operator send, to any node, and on what it has read a while ago. */
final class EntityRepairs {
  private static final RequestOptions OPTIONS = RequestOptions.of(Duration.ofSeconds(2));

  private final EntityNodes nodes;
  private final CallRule rule;
  private final Random chance;
  private long requests;

  EntityRepairs(EntityNodes nodes, CallRule rule) {
    this.nodes = nodes;
    this.rule = rule;
    this.chance = nodes.world.lots().of("entity repairs", 0);
  }

  /** Ends or hurries an open call, or runs a parked activity or standing order again. */
  void repairOne() {
    int kind = chance.nextInt(3);
    List<ScanRange.Item> items =
        nodes.storedInAll(
            kind == 0 ? StreamKeys.events(EntityKeys.PARKED) : "e/" + EntityKeys.CALLS);
    if (kind == 0) items = items.stream().filter(EntityRepairs::maySucceed).toList();
    if (items.isEmpty()) return;
    ScanRange.Item item = items.get(chance.nextInt(items.size()));
    nodes.world.after(
        chance.nextInt(200),
        () -> {
          if (kind == 0) rerun(item);
          else if (kind == 1) cancel(item);
          else tellHost(Repairs.RETRY_CALLS, item, "call_hurried");
        });
  }

  private static boolean maySucceed(ScanRange.Item parked) {
    Message message = Parked.decode(StreamEvent.of(parked).data()).message();
    return message.namesActivity() || ParkingJudge.isStandingOrder(message);
  }

  void cancel(ScanRange.Item item) {
    Call call = Call.of(item);
    nodes.judge.cancelled(call.idempotencyKey());
    submit(
        call.onFailure().to(),
        ServiceClient.write(rule.cancel(Due.ofEvent(item, data -> call.onFailure()), call, "")),
        answer -> {
          if (hasSucceeded(answer)) tellHost(Repairs.STOP_CALLS, item, "call_cancelled");
        });
  }

  /**
   * The judge learns from a witness whether it was committed. Unlike the route, this does not look
   * whether a timer was cancelled, since that may also happen just afterwards.
   */
  void rerun(ScanRange.Item item) {
    Parked parked = Parked.decode(StreamEvent.of(item).data());
    Message message = parked.message();
    Due due = Due.ofEvent(item, data -> message);
    List<Step> steps = new ArrayList<>(due.deletion());
    steps.add(parked.retry());
    steps.add(new Step.Put(CallJudge.reruns(message) + ++requests, new byte[] {'0'}));
    submit(
        message.to(),
        ServiceClient.write(new Transaction(List.of(due.isThere()), steps, List.of(), 0)),
        answer -> {
          if (hasSucceeded(answer))
            nodes
                .cluster
                .machines()
                .count(message.namesActivity() ? "activity_rerun" : "timer_rerun");
        });
  }

  private void tellHost(String command, ScanRange.Item item, String event) {
    EntityId entity = Call.of(item).onFailure().to();
    submit(
        entity,
        Repairs.aboutCalls(
            command,
            entity.type(),
            List.of(StreamKeys.numberOf(item.key())),
            new IdempotencyKey(new Digest(2, ++requests), Asked.NO_REQUEST),
            nodes.wallMillis()),
        answer -> {
          if (answer.clientReply().orElse(null) instanceof ClientReply.EntityAnswer)
            nodes.cluster.machines().count(event);
        });
  }

  private static boolean hasSucceeded(Answer answer) {
    return answer.clientReply().orElse(null) instanceof ClientReply.Ran ran && ran.succeeded();
  }

  private void submit(EntityId entity, Operation operation, Consumer<Answer> then) {
    nodes
        .cluster
        .node(chance.nextInt(nodes.cluster.members().size()))
        .map(node -> node.actors)
        .ifPresent(actors ->
            actors.client.submit(
                nodes.groupOf(entity),
                operation,
                OPTIONS,
                answer -> nodes.world.after(1, () -> then.accept(answer))));
  }
}
