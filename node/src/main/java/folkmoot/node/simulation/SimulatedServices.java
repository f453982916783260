package folkmoot.node.simulation;

import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.Participants;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Starts the users of locks, streams and sagas, and has each service judged at the end. */
final class SimulatedServices implements Participants {
  private final ServiceRules rules;
  private SagaJudge sagas;
  private LockJudge locks;
  private StreamJudge streams;
  private SimulatedParticipant participant;
  private boolean hasBegun;

  SimulatedServices(ServiceRules rules) {
    this.rules = rules;
  }

  void begin(ServicesWorld world) {
    sagas = new SagaJudge(world, rules.sagas());
    locks = new LockJudge(world, rules.locks());
    streams = new StreamJudge(world, rules.streams(), rules.subscriptions());
    participant = new SimulatedParticipant(world, sagas::paid);
    world.whenEnabled(
        () -> {
          hasBegun = true;
          sagas.begin();
          locks.begin();
          streams.begin();
        });
  }

  @Override
  public void call(CallRequest request, Consumer<CallResult> result) {
    participant.call(request, result);
  }

  /** Returns what still has to happen. */
  List<String> unfinished() {
    if (!hasBegun) return List.of("the services are not enabled");
    return Stream.of(sagas.unfinished(), locks.unfinished(), streams.unfinished())
        .flatMap(List::stream)
        .toList();
  }

  void judge() {
    sagas.judge();
    locks.judge();
    streams.judge();
  }
}
