package folkmoot.node.simulation;

import folkmoot.gateway.ParticipantSettings;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.Participants;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Starts the users of locks, streams and sagas, and has each service judged at the end. */
final class SimulatedServices implements Participants {
  static final List<ParticipantSettings> PARTICIPANTS =
      Stream.of("payments", StarvationJudge.PARTICIPANT)
          .map(
              name ->
                  new ParticipantSettings(name, URI.create("http://" + name), 32, new TreeMap<>()))
          .toList();

  private final ServiceRules rules;
  private StarvationJudge starvation;
  private SagaJudge sagas;
  private LockJudge locks;
  private StreamJudge streams;
  private SimulatedParticipant participant;
  private Optional<QueueJudge> queue = Optional.empty();
  private boolean hasBegun;

  SimulatedServices(ServiceRules rules) {
    this.rules = rules;
  }

  void begin(ServicesWorld world, boolean hasQueue) {
    if (hasQueue) queue = Optional.of(new QueueJudge(world, rules.queues()));
    sagas = new SagaJudge(world, rules.sagas(), hasQueue);
    starvation = new StarvationJudge(world, rules.sagas());
    locks = new LockJudge(world, rules.locks());
    streams = new StreamJudge(world, rules.streams(), rules.subscriptions());
    participant = new SimulatedParticipant(world, sagas::paid);
    world.whenEnabled(
        () -> {
          hasBegun = true;
          sagas.begin();
          starvation.begin();
          locks.begin();
          streams.begin();
          queue.ifPresent(QueueJudge::begin);
        });
  }

  @Override
  public void call(CallRequest request, Consumer<CallResult> result) {
    (request.participant().equals(StarvationJudge.PARTICIPANT) ? starvation : participant)
        .call(request, result);
  }

  /** Returns what still has to happen. */
  List<String> unfinished() {
    if (!hasBegun) return List.of("the services are not enabled");
    return Stream.of(
            sagas.unfinished(),
            starvation.unfinished(),
            locks.unfinished(),
            streams.unfinished(),
            queue.map(QueueJudge::unfinished).orElse(List.of()))
        .flatMap(List::stream)
        .toList();
  }

  void judge() {
    sagas.judge();
    locks.judge();
    streams.judge();
    queue.ifPresent(QueueJudge::judge);
  }
}
