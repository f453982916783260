package folkmoot.node.simulation;

import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaRules;
import folkmoot.protocol.saga.SagaStep;
import folkmoot.protocol.saga.SagaStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Plays a participant that fails every call of some sagas, and serves two healthy ones: a quick
 * one, and a slow one whose repetitions get 409 while it works. Once the cluster is healed, both
 * must complete in time. Only then does the participant stop failing.
 */
final class StarvationJudge implements Participants, Workload {
  static final String PARTICIPANT = "mail";

  private static final String QUICK = "quick";
  private static final String SLOW = "slow";
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final Duration SLOW_WORK = Duration.ofSeconds(2);
  private static final Duration DEADLINE = Duration.ofSeconds(15);

  private final ServicesWorld world;
  private final SagaRules rules;
  private final CallResult.Cause failure;
  private final SortedMap<String, Long> slowUntilMillis = new TreeMap<>();
  private int healthyLeft = 2;

  StarvationJudge(ServicesWorld world, SagaRules rules) {
    this.world = world;
    this.rules = rules;
    List<CallResult.Cause> causes = List.of(CallResult.Cause.values());
    this.failure = causes.get(world.chance().nextInt(causes.size()));
  }

  @Override
  public void start() {
    if (world.cluster().hasLostMajority()) return;
    if (!world.isHealed()) {
      world.within(500, this::start);
      return;
    }
    for (int number = 0; number < 12; number++) start("bad-" + number);
    for (String id : List.of(QUICK, SLOW)) {
      world.after(Duration.ofSeconds(3), () -> start(id));
      awaitEnd(id);
    }
  }

  /** Repeats the creation until it is answered; a second creation changes nothing. */
  private void start(String id) {
    long now = world.wallMillis();
    SagaStep.Call call = new SagaStep.Call(PARTICIPANT, "POST", "/" + id, new byte[0]);
    Saga saga = Saga.begin(new Saga.Header(id, id, Digest.of(), 1, now, now + DEADLINE.toMillis()));
    world.write(
        Keyspace.SERVICES,
        rules
            .store()
            .create(saga, List.of(new SagaStep("send", call, Optional.of(call), TIMEOUT, 3))),
        ran -> {
          if (ran.isEmpty()) start(id);
        });
  }

  private Optional<Saga> ended(String id) {
    return world.content(Keyspace.SERVICES, SagaStore.SAGAS + id).stream()
        .map(item -> SagaCodec.saga(item.value()))
        .filter(saga -> saga.state() != Saga.State.RUNNING)
        .findFirst();
  }

  private void awaitEnd(String id) {
    ended(id)
        .ifPresentOrElse(
            saga -> {
              world
                  .log()
                  .check(
                      saga.state() == Saga.State.COMPLETED,
                      "saga: a healthy one has not completed: %s",
                      saga);
              healthyLeft--;
            },
            () -> world.within(500, () -> awaitEnd(id)));
  }

  @Override
  public List<String> unfinished() {
    return Stream.of(QUICK, SLOW)
        .filter(id -> ended(id).isEmpty())
        .map(id -> "saga " + id)
        .toList();
  }

  @Override
  public void call(CallRequest request, Consumer<CallResult> result) {
    boolean isBad = request.path().startsWith("/bad-") && healthyLeft > 0;
    CallResult answer =
        request.path().equals("/" + SLOW)
            ? slowAnswer(request.idempotencyKey())
            : isBad
                ? new CallResult.Failed(failure, "bad", Duration.ZERO)
                : new CallResult.Succeeded();
    boolean isSilent =
        answer instanceof CallResult.Failed failed && failed.cause() == CallResult.Cause.UNANSWERED;
    world.after(isSilent ? TIMEOUT : Duration.ofMillis(5), () -> result.accept(answer));
  }

  private CallResult slowAnswer(String key) {
    Long until = slowUntilMillis.putIfAbsent(key, world.nowMillis() + SLOW_WORK.toMillis());
    if (until == null)
      return new CallResult.Failed(CallResult.Cause.UNANSWERED, "no answer", Duration.ZERO);
    return world.nowMillis() < until
        ? new CallResult.Rejected("409", true)
        : new CallResult.Succeeded();
  }
}
