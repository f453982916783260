package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.entity.Activity;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.entity.EntityObserver;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.IdKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.Turn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Judges the {@link Subscriptions}. It sees every run of their handlers, so a command that runs
 * again after a failover, a restore or a recovery is compared with its first run.
 */
final class SubscriptionJudge implements EntityObserver {
  /** Finds a bonus, or a discount together with its item. */
  private static final Pattern NEWER_FIELD =
      Pattern.compile("bonus\":[1-9]\\d*|discount\":1,\"number\":\\d+");

  private final EntityNodes nodes;
  private final ViolationLog log;
  final List<SimulatedConsumer> consumers = new ArrayList<>();
  private final Map<Long, List<?>> requests = new HashMap<>();
  private final Map<List<?>, Long> nonces = new HashMap<>();

  /** When all partitions had the present pause. */
  private long pausedNanos = Long.MAX_VALUE;

  SubscriptionJudge(EntityNodes nodes) {
    this.nodes = nodes;
    this.log = nodes.world.findings();
    nodes.judge.watcher = this;
  }

  @Override
  public void ran(EntityCode<?, ?, ?> code, EntityCode.Invocation run, Effects effects) {
    if (!run.message().to().type().equals(Subscriptions.NAME)) return;
    if (code.version() < run.stored().version() && !Repairs.isChange(run.message().command()))
      judgeFields(run, effects.next());
    String keyspace = run.options().keyspaceOfNonces().orElse(null);
    if (keyspace == null) return;
    if (judgeNonces(keyspace, run, effects) && nodes.cluster.hasLostMajority())
      count("key_kept_in_recovery");
    if (!keyspace.equals(Backups.COPY)) return;
    // The copy needs other keys. In another cluster it would have the name of its original, and the
    // same keys.
    var options =
        new EntityCode.Options(
            run.options().rules(),
            Optional.of(EntityNodes.KEYSPACE),
            EntityCode.ClientCode.SAME,
            StepList.NONE,
            run.options().namesEventClasses());
    var replay =
        new EntityCode.Invocation(
            run.stored(),
            run.message(),
            run.nowMillis(),
            run.doubtMillis(),
            run.seed(),
            run.participants(),
            run.indexes(),
            options);
    if (judgeNonces(EntityNodes.KEYSPACE, replay, code.run(replay))) count("key_kept_in_restore");
  }

  private void count(String probe) {
    nodes.cluster.machines().count(probe);
  }

  private void judgeFields(EntityCode.Invocation run, StoredEntity next) {
    if (!run.stored().hasState() || !next.hasState()) return;
    List<String> fields = newerFields(run.stored());
    log.check(
        fields.equals(newerFields(next)) && next.version() == run.stored().version(),
        "field: older code has turned %s of %s into %s",
        text(run.stored().state()),
        run.message().to(),
        text(next.state()));
    if (!fields.isEmpty() && !Arrays.equals(next.state(), run.stored().state()))
      count("field_kept");
  }

  private static List<String> newerFields(StoredEntity stored) {
    return NEWER_FIELD
        .matcher(text(stored.state()))
        .results()
        .map(MatchResult::group)
        .sorted()
        .toList();
  }

  /** Tells whether an earlier run has made one of these requests. */
  private boolean judgeNonces(String keyspace, EntityCode.Invocation run, Effects effects) {
    List<Map.Entry<Long, String>> made = new ArrayList<>();
    for (Call call : effects.calls()) {
      made.add(Map.entry(call.onSuccess().nonce(), "success of " + text(call.body())));
      made.add(Map.entry(call.onFailure().nonce(), "failure of " + text(call.body())));
    }
    for (Message message : effects.sent())
      if (message.attachment().isEmpty())
        made.add(Map.entry(message.nonce(), message.to() + text(message.body())));
    effects.events().forEach(event -> made.add(Map.entry(event.id().high(), text(event.body()))));
    effects
        .scheduled()
        .forEach((name, timer) -> {
          long due =
              SimulatedBank.field(timer.body(), "atMillis") == 0
                  ? effects.next().timers().get(name)
                  : 0;
          made.add(Map.entry(timer.nonce(), text(timer.body()) + due));
        });
    int known = nonces.size();
    Map<String, Integer> equal = new HashMap<>();
    for (Map.Entry<Long, String> each : made) {
      List<?> request =
          List.of(
              keyspace,
              run.message().nonce(),
              each.getValue(),
              equal.merge(each.getValue(), 1, Integer::sum));
      List<?> first = requests.computeIfAbsent(each.getKey(), any -> request);
      log.check(first.equals(request), "nonce: %s has the key of %s", request, first);
      log.check(
          nonces.computeIfAbsent(request, any -> each.getKey()).equals(each.getKey()),
          "nonce: %s has a second key",
          request);
    }
    return nonces.size() < known + made.size();
  }

  private static String text(byte[] json) {
    return new String(json, UTF_8);
  }

  /**
   * A count of requests must not begin again, or a key that is used twice gives the same nonces.
   */
  void judgeCounts() {
    Map<EntityId, Long> counts = new LinkedHashMap<>();
    for (Turn.Taken taken : EntityJudge.commands(nodes.committed()).toList())
      if (taken.input() instanceof Asked asked
          && asked.hasKeyOfCaller()
          && taken.effects().hasRequests()) counts.merge(asked.message().to(), 1L, Long::sum);
    counts.forEach((entity, count) -> {
      List<Long> stored =
          nodes.storedInAll(IdKeys.requests(entity)).stream()
              .map(item -> Counters.decode(item.value()))
              .toList();
      count("request_counted");
      log.check(
          stored.equals(List.of(count)),
          "nonce: %s has made %s requests, and has counted %s",
          entity,
          count,
          stored);
    });
  }

  /** Takes an attempt at a node that can read the inputs up to a version. */
  void attempted(Activity.Attempt attempt, int readable) {
    log.check(
        attempt.typeVersion() <= readable,
        "version: an older worker has got an input of %s",
        attempt.entityId());
    // The attempt at an earlier call may have read it before the pause.
    log.check(
        pausedNanos == Long.MAX_VALUE
            || !EntityJudge.hasCall(duringPause(), attempt.idempotencyKey()),
        "pause: an attempt of %s has begun",
        attempt.entityId());
  }

  void paused() {
    pausedNanos = log.nowNanos();
  }

  /** Must be called before the first request to resume. */
  void resumes() {
    List<Turn.Taken> taken = EntityJudge.commands(duringPause()).toList();
    log.check(
        taken.stream().noneMatch(each -> each.input() instanceof Due),
        "pause: a timer, a message or an answer has run");
    if (taken.stream().anyMatch(each -> !each.effects().calls().isEmpty()))
      count("call_during_pause");
    pausedNanos = Long.MAX_VALUE;
  }

  private List<EntityJudge.Proposed> duringPause() {
    return nodes.committed().stream().filter(turn -> turn.nanos() > pausedNanos).toList();
  }

  /** Starts a consumer, and returns what describes the events that it lacks or has out of order. */
  Supplier<List<String>> consume(EntityType<?, ?, ?> type, String name) {
    Map<EntityId, Set<String>> read = new LinkedHashMap<>();
    SimulatedConsumer consumer =
        new SimulatedConsumer(
            nodes,
            type,
            name,
            8,
            batch -> {
              count("event_consumed");
              for (EntityEvent event : batch)
                read.computeIfAbsent(
                        new EntityId(type.name(), event.entityId()), first -> new LinkedHashSet<>())
                    .add(event.id());
            });
    consumers.add(consumer);
    return () -> {
      EventJudge events = new EventJudge();
      Set<String> owed = new HashSet<>();
      for (EntityJudge.Proposed each : nodes.committed())
        for (Turn.Taken taken : each.turn().taken()) {
          events.add(each.turn().entity(), taken.effects());
          // What came before the consumer may have expired.
          if (each.nanos() > consumer.createdNanos || !type.eventRetention().orElseThrow().isZero())
            taken.effects().events().forEach(event -> owed.add(event.idText()));
        }
      return consumer.createdNanos == Long.MAX_VALUE
          ? List.of("liveness: " + name + " is not created")
          : events.gaps(name, read, owed);
    };
  }
}
