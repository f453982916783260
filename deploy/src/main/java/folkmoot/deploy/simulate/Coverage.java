package folkmoot.deploy.simulate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.node.simulation.Simulation;
import folkmoot.node.simulation.WorkloadKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the combined seeds in which two workloads have met, and in which a probe was reached. */
final class Coverage {
  /** So many seeds must reach each probe, and let each pair meet {@link #LEAST_MEETINGS} times. */
  private static final int ENOUGH_SEEDS = 1000;

  private static final int LEAST_MEETINGS = 20;

  private final SortedMap<String, Integer> met = new TreeMap<>();
  private final SortedMap<String, Integer> reached = new TreeMap<>();
  private final LongFunction<Set<WorkloadKind>> workloads;
  private final boolean isDrawn;
  private int seeds;

  /**
   * Creates one for the workloads that each seed has.
   *
   * @param chosen is empty if the seeds draw them
   */
  Coverage(Optional<Set<WorkloadKind>> chosen, LongFunction<Set<WorkloadKind>> workloads) {
    this.workloads = workloads;
    isDrawn = chosen.isEmpty();
    Set<WorkloadKind> all = chosen.orElse(EnumSet.allOf(WorkloadKind.class));
    pairs(all).forEach(pair -> met.put(pair, 0));
    all.forEach(kind -> kind.probes().forEach(probe -> reached.put(probe, 0)));
  }

  private static List<String> pairs(Collection<WorkloadKind> kinds) {
    List<String> pairs = new ArrayList<>();
    for (WorkloadKind one : kinds)
      for (WorkloadKind other : kinds)
        if (one.label().compareTo(other.label()) < 0) pairs.add(one.label() + "+" + other.label());
    return pairs;
  }

  void add(Simulation.Report report) {
    seeds++;
    Predicate<String> isReached = probe -> report.faults().getOrDefault(probe, 0) > 0;
    Set<WorkloadKind> kinds = workloads.apply(report.seed());
    kinds.stream()
        .flatMap(kind -> kind.probes().stream())
        .filter(isReached)
        .forEach(probe -> reached.merge(probe, 1, Integer::sum));
    // The other workloads of a seed with a recovery get no final verdict.
    String needed = kinds.contains(WorkloadKind.RECOVERY) ? WorkloadKind.RECOVERY.label() : "";
    pairs(kinds.stream().filter(kind -> isReached.test(kind.probes().get(0))).toList()).stream()
        .filter(pair -> pair.contains(needed))
        .forEach(pair -> met.merge(pair, 1, Integer::sum));
  }

  /** Returns the pairs and probes that are too rare. A short run proves nothing about them. */
  List<String> gaps() {
    if (!isDrawn || seeds < ENOUGH_SEEDS) return List.of();
    return Stream.concat(
            met.keySet().stream().filter(pair -> met.get(pair) < LEAST_MEETINGS),
            reached.keySet().stream().filter(probe -> reached.get(probe) == 0))
        .toList();
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (!met.isEmpty())
      lines.add("seeds in which the rarest pairs made progress together: " + rarest(met));
    lines.add("seeds that reached the rarest probes: " + rarest(reached));
    if (!gaps().isEmpty()) lines.add("too rare for so many seeds: " + String.join(", ", gaps()));
    return lines;
  }

  private static String rarest(Map<String, Integer> counts) {
    return counts.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .limit(5)
        .map(each -> each.getKey() + " " + each.getValue())
        .collect(Collectors.joining(", "));
  }

  void addTo(ObjectNode json) {
    met.forEach(json.putObject("met")::put);
    reached.forEach(json.putObject("reached")::put);
    gaps().forEach(json.putArray("tooRare")::add);
  }
}
