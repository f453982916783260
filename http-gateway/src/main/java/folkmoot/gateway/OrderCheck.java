package folkmoot.gateway;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.monitor.Checks;
import folkmoot.protocol.monitor.NodeReport;
import folkmoot.protocol.monitor.RealTimeOrderRule;
import folkmoot.protocol.token.Point;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks the answers of one gateway by {@link RealTimeOrderRule}, and collects what other nodes
 * need for the same check.
 */
final class OrderCheck {
  private record Term(String group, long term) {}

  private final Set<AcknowledgedIndex> raised = new LinkedHashSet<>();
  private final Map<Term, Point> provisional = new LinkedHashMap<>();
  private long strongAnswers;
  private long violations;
  private long provisionalWrites;
  private Optional<String> firstViolation = Optional.empty();

  /**
   * Checks one answer.
   *
   * @param floor the acknowledged index when the operation began
   */
  RealTimeOrderRule.Result check(
      Gateway.Submit submit, AcknowledgedIndex acknowledged, long floor, ClientReply reply) {
    Point at = reply.seen();
    if (at.provisional()) {
      provisionalWrites++;
      provisional.merge(new Term(submit.group(), at.term()), at, Point::latest);
    }
    if (acknowledged.raise(RealTimeOrderRule.acknowledged(reply))) raised.add(acknowledged);
    RealTimeOrderRule.Result result = RealTimeOrderRule.judge(submit.operation(), floor, reply);
    if (result == RealTimeOrderRule.Result.IN_ORDER) strongAnswers++;
    if (result == RealTimeOrderRule.Result.VIOLATION) violated(submit, floor, at);
    return result;
  }

  private void violated(Gateway.Submit submit, long floor, Point at) {
    strongAnswers++;
    if (violations++ > 0) return;
    firstViolation =
        Optional.of(
            String.format(
                Locale.ROOT,
                "Request %s got a strong answer from index %d of %s, after index %d was acknowledged.",
                submit.trace(),
                at.index(),
                submit.group(),
                floor));
  }

  Checks totals() {
    return new Checks(
        strongAnswers,
        violations,
        firstViolation,
        provisionalWrites,
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Returns as many raised indices as a report holds. The others have their turn in the next one.
   */
  SortedMap<String, Long> takeAcknowledged() {
    SortedMap<String, Long> taken = new TreeMap<>();
    for (Iterator<AcknowledgedIndex> each = raised.iterator();
        each.hasNext() && taken.size() < NodeReport.MAX_GROUPS;
        each.remove()) {
      AcknowledgedIndex next = each.next();
      taken.put(next.group, next.get());
    }
    return taken;
  }

  List<GatewaySample.ProvisionalWrite> takeProvisional() {
    List<GatewaySample.ProvisionalWrite> taken = new ArrayList<>();
    provisional.forEach(
        (term, at) -> taken.add(new GatewaySample.ProvisionalWrite(term.group(), at)));
    provisional.clear();
    return taken;
  }
}
