package folkmoot.gateway;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.BundleReplies;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Polls;
import folkmoot.protocol.monitor.FrequentItems;
import folkmoot.protocol.monitor.LatencyRecorder;
import folkmoot.protocol.monitor.RealTimeOrderRule;
import folkmoot.protocol.monitor.Traffic;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Counts, times and checks the operations of the clients of one node. It runs in the gateway actor.
 */
final class OperationStats {
  private static final int KEYS_COUNTED = 256;
  private static final int KEYS_REPORTED = 5;

  private record SeriesId(String keyspace, boolean write, String level) {}

  private record WrittenKey(String keyspace, String key) {}

  private static final class SeriesCounts {
    private final LatencyRecorder latencies = new LatencyRecorder();
    private long rejected;
    private long unknown;
    private long compared;
    private long stale;
  }

  private final LongSupplier nanoClock;
  private final OrderCheck order = new OrderCheck();
  private final ConditionStats conditions = new ConditionStats();
  private final Map<SeriesId, SeriesCounts> series = new LinkedHashMap<>();
  private FrequentItems<WrittenKey> keys = new FrequentItems<>(KEYS_COUNTED);
  private int largestValueBytes;
  private long sinceNanos;

  OperationStats(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.sinceNanos = nanoClock.getAsLong();
  }

  /** An operation begins. Returns the receiver of its answer, which passes it on to the client. */
  Consumer<Answer> observe(Gateway.Submit submit, AcknowledgedIndex acknowledged, long beganNanos) {
    if (submit.trace().isEmpty()
        || submit.trace().equals(Polls.TRACE)
        || !OperationTraits.isAboutData(submit.operation())) return submit.answer();
    long floor = acknowledged.get();
    return answer -> {
      ended(submit, answer, acknowledged, floor, nanoClock.getAsLong() - beganNanos);
      submit.answer().accept(answer);
    };
  }

  private void ended(
      Gateway.Submit submit,
      Answer answer,
      AcknowledgedIndex acknowledged,
      long floor,
      long nanos) {
    ClientReply reply = answer instanceof Answer.Replied replied ? replied.reply() : null;
    // A request that is not valid says nothing about the cluster.
    if (reply instanceof ClientReply.Refused) return;
    Operation operation = submit.operation();
    SeriesCounts counts =
        series.computeIfAbsent(
            new SeriesId(
                acknowledged.keyspace,
                operation.changes(),
                OperationTraits.level(operation, answer)),
            first -> new SeriesCounts());
    int status = reply instanceof ClientReply.EngineAnswer told ? told.status() : 0;
    int calls = OperationTraits.calls(operation);
    if (answer instanceof Answer.Timeout
        || reply instanceof ClientReply.Unknown
        || reply instanceof ClientReply.SessionLost
        || status == 504) {
      counts.unknown += calls;
    } else if (reply == null || reply.nothingApplied() || status >= 500) {
      counts.rejected += calls;
    } else {
      counts.latencies.record(nanos, calls);
      RealTimeOrderRule.Result result = order.check(submit, acknowledged, floor, reply);
      if (result == RealTimeOrderRule.Result.STALE) counts.stale++;
      if (result == RealTimeOrderRule.Result.STALE || result == RealTimeOrderRule.Result.FRESH)
        counts.compared++;
      if (operation.changes()) written(acknowledged.keyspace, operation, reply);
    }
  }

  private void written(String keyspace, Operation write, ClientReply reply) {
    if (write instanceof Operation.Bundle bundle && reply instanceof ClientReply.Ran ran) {
      Iterator<ClientReply> replies = BundleReplies.of(ran).iterator();
      for (Operation.Write each : bundle.writes()) written(keyspace, each, replies.next());
      return;
    }
    largestValueBytes = Math.max(largestValueBytes, OperationTraits.value(write).length);
    Optional<String> key = OperationTraits.contendedKey(write);
    // A held lock is no conflict, and no user can spread the keys of the services.
    if (key.isEmpty() || keyspace.equals(Keyspace.SERVICES)) return;
    keys.add(new WrittenKey(keyspace, key.get()));
    conditions.count(keyspace, key.get(), write, reply);
  }

  /** Returns the statistics since the last call. */
  GatewaySample take() {
    long now = nanoClock.getAsLong();
    List<Traffic.Series> operations = new ArrayList<>();
    series.forEach((id, counts) ->
        operations.add(
            new Traffic.Series(
                id.keyspace(),
                id.write(),
                id.level(),
                counts.latencies.take(),
                counts.rejected,
                counts.unknown,
                counts.compared,
                counts.stale)));
    List<Traffic.HotKey> hot = new ArrayList<>();
    for (Map.Entry<WrittenKey, Long> each : keys.top(KEYS_REPORTED))
      if (each.getValue() > 1)
        hot.add(new Traffic.HotKey(each.getKey().keyspace(), each.getKey().key(), each.getValue()));
    Traffic traffic =
        new Traffic((now - sinceNanos) / 1_000_000, operations, hot, largestValueBytes);
    series.clear();
    keys = new FrequentItems<>(KEYS_COUNTED);
    largestValueBytes = 0;
    sinceNanos = now;
    return new GatewaySample(
        traffic,
        conditions.lastMinute(now),
        order.totals(),
        order.takeAcknowledged(),
        order.takeProvisional());
  }
}
