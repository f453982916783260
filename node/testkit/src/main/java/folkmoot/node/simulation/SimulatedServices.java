package folkmoot.node.simulation;

import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.Participants;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Starts the users of locks, streams and sagas, and has each service judged at the end.
 *
 * <p>{@code --strategy services} runs the services, without their HTTP routes. The sagas call a
 * participant whose calls are lost, repeated and delayed. A second participant fails every call of
 * twelve sagas. Two other sagas, a quick and a slow one, use the same participant and must still
 * complete.
 *
 * <ul>
 *   <li><b>sagas:</b> Each saga ends. A completed one has each effect once; a compensated one has
 *       undone all effects, in reverse order.
 *   <li><b>locks:</b> Each outcome is that of an ideal lock, and a fenced resource takes only
 *       rising tokens.
 *   <li><b>streams:</b> Event numbers have no gaps; each acknowledged event exists once; each
 *       subscriber gets each event once, in order.
 * </ul>
 *
 * <p>{@code --strategy locks} adds clients that wait for one lock, and sometimes release it by
 * force. They must get the lock one at a time, in the order of their arrival and with rising
 * tokens. Dead waiters must not block it. The sagas of this strategy pass a result from one step to
 * the next.
 */
final class SimulatedServices implements Participants, Workload {
  private final List<Workload> users = new ArrayList<>();
  private ServicesWorld world;
  private StarvationJudge starvation;
  private SimulatedParticipant participant;
  private boolean hasBegun;

  /** Returns the same participant under each name that the sagas call. */
  static Map<String, Participants> named(Participants all) {
    Map<String, Participants> byName = new LinkedHashMap<>();
    for (String name : List.of("payments", StarvationJudge.PARTICIPANT)) byName.put(name, all);
    return byName;
  }

  /** Adds the users of the services that a plan has. */
  Workload usedBy(ServicesWorld around, GroupsSimulation.Plan plan) {
    world = around;
    ServiceRules rules = plan.services();
    boolean hasQueue = plan.has(WorkloadKind.LOCK_QUEUE);
    if (plan.has(WorkloadKind.SAGAS)) {
      SagaJudge sagas = new SagaJudge(world, plan.nodes().sagas(), hasQueue);
      starvation = new StarvationJudge(world, plan.nodes().sagas());
      participant = new SimulatedParticipant(world, sagas::called);
      users.addAll(List.of(sagas, starvation));
    }
    if (plan.has(WorkloadKind.LOCKS)) users.add(new LockJudge(world, rules.locks()));
    if (plan.has(WorkloadKind.STREAMS)) users.add(new StreamJudge(world, rules));
    if (hasQueue) users.add(new QueueJudge(world, rules.queues()));
    if (plan.has(WorkloadKind.CLOCK_JUMPS, WorkloadKind.WRONG_CLOCK))
      users.add(new StretchedLeases(world));
    return this;
  }

  @Override
  public void start() {
    world.whenEnabled(() -> {
      hasBegun = true;
      users.forEach(Workload::start);
    });
  }

  @Override
  public void call(CallRequest request, Consumer<CallResult> result) {
    (request.participant().equals(StarvationJudge.PARTICIPANT) ? starvation : participant)
        .call(request, result);
  }

  @Override
  public void settle() {
    users.forEach(Workload::settle);
  }

  /** Returns what still has to happen. */
  @Override
  public List<String> unfinished() {
    if (!hasBegun) return List.of("the services are not enabled");
    return users.stream().flatMap(each -> each.unfinished().stream()).toList();
  }

  @Override
  public void judge() {
    if (hasBegun) users.forEach(Workload::judge);
  }
}
