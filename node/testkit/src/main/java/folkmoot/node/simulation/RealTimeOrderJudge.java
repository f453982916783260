package folkmoot.node.simulation;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.monitor.RealTimeOrderRule;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Applies the order check of the monitor to a simulated history, as a node would that knew every
 * answer at once. So the simulation shows that the check raises no false alarm, and that it finds
 * mutants.
 */
final class RealTimeOrderJudge {
  static final String NAME = "real-time order";

  private RealTimeOrderJudge() {}

  /** Describes the first violation among the operations on one group. */
  static Optional<String> judge(List<Judges.Ended> ended) {
    List<Judges.Ended> answered =
        ended.stream()
            .filter(each -> each.reply().isPresent())
            .sorted(Comparator.comparingLong(Judges.Ended::returned))
            .toList();
    TreeMap<Long, Long> acknowledgedAt = new TreeMap<>();
    acknowledgedAt.put(Long.MIN_VALUE, 0L);
    for (Judges.Ended each : answered) {
      ClientReply reply = each.reply().orElseThrow();
      long floor = acknowledgedAt.lowerEntry(each.invoked()).getValue();
      if (RealTimeOrderRule.judge(each.operation(), floor, reply)
          == RealTimeOrderRule.Result.VIOLATION)
        return Optional.of(
            String.format(
                Locale.ROOT,
                "%s: %s of %s was answered at %s after index %d was acknowledged",
                NAME,
                TraceFormatter.of(each.operation()),
                each.client(),
                reply.seen(),
                floor));
      acknowledgedAt.put(
          each.returned(),
          Math.max(acknowledgedAt.lastEntry().getValue(), RealTimeOrderRule.acknowledged(reply)));
    }
    return Optional.empty();
  }
}
