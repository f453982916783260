package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.Turn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Judges what the simulated entities park, by their committed turns.
 *
 * <ul>
 *   <li>An account drops nothing that it rejects, unless it expects the reason.
 *   <li>No answer runs in a later life of its entity, and none is parked after an erasure.
 *   <li>A parked timer does not run once it is cancelled or replaced.
 *   <li>A command is refused only if its entity, or one that it sends to, has reached the limit.
 * </ul>
 */
final class ParkingJudge {
  /** These commands of an account end its standing order. */
  private static final List<String> CANCELLING =
      List.of("CancelOrder", "StandingOrder", "Close", Repairs.DELETE);

  /** Counts what has happened to one id. */
  private record Past(int deletions, int erasures) {
    static final Past NONE = new Past(0, 0);
  }

  private final EntityNodes nodes;
  private final ViolationLog log;
  private final int limit;

  /** For each refused command, the entities that may be the cause. */
  private final List<List<EntityId>> refused = new ArrayList<>();

  private final Map<EntityId, Past> pasts = new HashMap<>();

  /** The past of its entity when a request was made, by the nonces of its answers. */
  private final Map<Long, Past> requests = new HashMap<>();

  private final Map<EntityId, Integer> everParked = new HashMap<>();
  private final Map<EntityId, Long> parkedOrders = new HashMap<>();
  private final Set<Long> cancelledOrders = new HashSet<>();

  ParkingJudge(EntityNodes nodes, int limit) {
    this.nodes = nodes;
    this.log = nodes.world.findings();
    this.limit = limit;
  }

  /** Only its timer stores a transfer for an account. */
  static boolean isStandingOrder(Message stored) {
    return stored.command().equals("Transfer");
  }

  void refused(EntityId entity, Optional<String> target) {
    nodes.cluster.machines().count("too_much_parked");
    refused.add(List.of(entity, new EntityId(entity.type(), target.orElse(entity.id()))));
  }

  /**
   * Judges all turns. {@code marksErasures} is false if the format may have been too low for that.
   */
  void judge(boolean marksErasures) {
    for (EntityJudge.Proposed each : nodes.committed()) {
      StoredEntity before = each.turn().before();
      for (Turn.Taken taken : each.turn().taken()) {
        if (taken.input() instanceof Due due) {
          judgeAnswer(due.message(), taken.effects(), marksErasures);
          if (due.message().to().type().equals(SimulatedBank.NAME))
            judgeAccount(due, taken.effects());
        }
        follow(before, taken);
        before = taken.effects().next();
      }
    }
    for (List<EntityId> causes : refused)
      log.check(
          causes.stream().anyMatch(entity -> everParked.getOrDefault(entity, 0) >= limit),
          "parking: a command of %s was refused for the parked commands of another entity",
          causes.getFirst());
  }

  private void judgeAnswer(Message answer, Effects effects, boolean marksErasures) {
    Past then = requests.get(answer.nonce());
    Past now = pasts.getOrDefault(answer.to(), Past.NONE);
    if (then == null || then.equals(now)) return;
    log.check(
        effects.status() != Receipt.REPLIED,
        "parking: %s has got the answer %s of an earlier life",
        answer.to(),
        answer.command());
    if (effects.status() != Receipt.FAILED) return;
    nodes.cluster.machines().count("answer_parked");
    log.check(
        !marksErasures || then.erasures() == now.erasures(),
        "erasure: %s has parked an answer from before it",
        answer.to());
  }

  private void judgeAccount(Due due, Effects effects) {
    Message message = due.message();
    boolean isRejected = effects.status() == Receipt.REJECTED;
    boolean isSkipped = isRejected && effects.json().length == 0;
    log.check(
        !isRejected
            || isSkipped
            || message.attached(Attachment.Question.class).isPresent()
            || new String(effects.json(), UTF_8).contains(SimulatedBank.EXPECTED),
        "parking: %s has dropped %s",
        message.to(),
        message.command());
    if (!isStandingOrder(message)) return;
    log.check(
        isSkipped == cancelledOrders.contains(message.nonce()),
        "parking: %s has run a timer that was cancelled, or dropped one that was not",
        message.to());
    if (isSkipped) nodes.cluster.machines().count("parked_timer_dropped");
    if (effects.status() == Receipt.FAILED) parkedOrders.put(message.to(), message.nonce());
  }

  private void follow(StoredEntity before, Turn.Taken taken) {
    EntityId entity = taken.input().message().to();
    Effects effects = taken.effects();
    if (taken.input() instanceof Due && effects.status() == Receipt.FAILED)
      everParked.merge(entity, 1, Integer::sum);
    if (effects.status() == Receipt.REPLIED
        && CANCELLING.contains(taken.input().message().command())
        && parkedOrders.containsKey(entity)) cancelledOrders.add(parkedOrders.remove(entity));
    Past past = pasts.getOrDefault(entity, Past.NONE);
    StoredEntity after = effects.next();
    if (before.hasState() || after.hasState())
      answersTo(effects).forEach(answer -> requests.put(answer.nonce(), past));
    pasts.put(
        entity,
        new Past(
            past.deletions() + (before.hasState() && !after.hasState() ? 1 : 0),
            past.erasures() + (after.isErased() && !before.isErased() ? 1 : 0)));
  }

  private static List<Message> answersTo(Effects effects) {
    List<Message> answers = new ArrayList<>();
    for (Call call : effects.calls())
      if (call.hasResultCommands()) answers.addAll(List.of(call.onSuccess(), call.onFailure()));
    for (Message message : effects.sent())
      message
          .attached(Attachment.Question.class)
          .ifPresent(ask -> answers.addAll(List.of(ask.onReply(), ask.onFailure())));
    return answers;
  }
}
