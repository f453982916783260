package folkmoot.gateway;

import folkmoot.protocol.advice.ContentionAdvice;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.monitor.ConflictReport;
import folkmoot.protocol.monitor.FrequentItems;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts the conditional writes and transactions of the last minute, and those whose condition
 * failed.
 */
final class ConditionStats {
  private static final long STEP_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int PREFIXES_COUNTED = 64;

  private static final Pattern FIRST_PART = Pattern.compile("(?s).[^:/.-]{0,63}[:/.-]?");

  private record WriteKind(String keyspace, String operation) {}

  private static final class ConditionCounts {
    private final FrequentItems<String> prefixes = new FrequentItems<>(PREFIXES_COUNTED);
    private long writes;
    private long conflicts;
    private String advice = "no condition has failed: there is nothing to do";
  }

  private record Interval(long beganNanos, Map<WriteKind, ConditionCounts> counts) {}

  /** The newest is the last one, and holds {@code current}. */
  private final Deque<Interval> intervals = new ArrayDeque<>();

  private Map<WriteKind, ConditionCounts> current = new LinkedHashMap<>();

  /** Counts a write that was served, if it has a condition. */
  void count(String keyspace, String key, Operation write, ClientReply reply) {
    boolean isTransaction = write instanceof Operation.Transact;
    if (!isTransaction && !(write instanceof Operation.Conditional)) return;
    ConditionCounts counts =
        current.computeIfAbsent(
            new WriteKind(keyspace, isTransaction ? "transaction" : "conditional"),
            first -> new ConditionCounts());
    counts.writes++;
    boolean failed =
        reply instanceof ClientReply.Ran ran && !ran.succeeded()
            || reply instanceof ClientReply.Undone undone
                && undone.why() == ClientReply.Undone.Why.NOT_MATCHED;
    if (!failed) return;
    counts.conflicts++;
    Matcher part = FIRST_PART.matcher(key);
    counts.prefixes.add(part.lookingAt() && part.end() < key.length() ? part.group() + "*" : key);
    counts.advice =
        isTransaction
            ? ContentionAdvice.SEVERAL_KEYS
            : ContentionAdvice.of(OperationTraits.value(write));
  }

  List<ConflictReport> lastMinute(long nowNanos) {
    if (intervals.isEmpty() || nowNanos - intervals.getLast().beganNanos() >= STEP_NANOS) {
      current = new LinkedHashMap<>();
      intervals.addLast(new Interval(nowNanos, current));
    }
    while (nowNanos - intervals.getFirst().beganNanos() > MINUTE_NANOS) intervals.removeFirst();
    Map<WriteKind, List<ConditionCounts>> byKind = new LinkedHashMap<>();
    for (Interval interval : intervals)
      interval
          .counts()
          .forEach((kind, counts) ->
              byKind.computeIfAbsent(kind, first -> new ArrayList<>()).add(counts));
    List<ConflictReport> reports = new ArrayList<>();
    byKind.forEach((kind, counts) -> reports.add(sum(kind, counts)));
    return reports;
  }

  private static ConflictReport sum(WriteKind kind, List<ConditionCounts> all) {

    return new ConflictReport(
        kind.keyspace(),
        kind.operation(),
        all.stream().mapToLong(counts -> counts.writes).sum(),
        all.stream().mapToLong(counts -> counts.conflicts).sum(),
        ConflictReport.worst(all.stream().map(counts -> counts.prefixes).toList()),
        Collections.max(all, Comparator.comparingLong(counts -> counts.conflicts)).advice);
  }
}
