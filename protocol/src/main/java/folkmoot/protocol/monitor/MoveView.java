package folkmoot.protocol.monitor;

import folkmoot.protocol.catalog.PlannedMove;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Shows how far the move of a group is.
 *
 * @param phase {@code waiting}, {@code waiting_for_disk_space}, {@code lost}, the word of the
 *     engine, or {@code moving} if no copy has reported one
 * @param lag how many entries or writes the new copy lacks, if a copy has reported it
 */
public record MoveView(
    String group,
    SortedSet<String> add,
    SortedSet<String> remove,
    String phase,
    Optional<Long> lag) {
  /** Stands in a report for a moving copy whose engine has told no progress. */
  public static EngineReport.Moving withoutProgress(String group) {
    return new EngineReport.Moving(group, "moving", 0);
  }

  /** Returns all moves of an observation: the lost ones first, the waiting ones last. */
  static List<MoveView> of(Observation seen) {
    SortedMap<String, NodeReport> reports = seen.reports();
    return seen.layout().moves().stream()
        .sorted(
            Comparator.comparing(PlannedMove::isLost)
                .thenComparing(PlannedMove::isStarted)
                .reversed())
        .map(move -> of(move, reports))
        .toList();
  }

  /** The greatest lag counts. Without any, a new copy knows best what it waits for. */
  static MoveView of(PlannedMove move, SortedMap<String, NodeReport> reports) {
    List<EngineReport.Moving> told = new ArrayList<>();
    if (move.isStarted() && !move.isLost())
      reports.forEach((node, report) -> {
        for (EngineReport.Moving each : report.groups().moving().orElse(List.of()))
          if (each.group().equals(move.group()))
            told.add(move.add().contains(node) ? 0 : told.size(), each);
      });
    told.removeIf(withoutProgress(move.group())::equals);
    Optional<EngineReport.Moving> slowest =
        told.stream().reduce((one, next) -> next.lag() > one.lag() ? next : one);
    boolean lacksRoom =
        !move.isLost()
            && move.add().stream()
                .filter(reports::containsKey)
                .map(node -> reports.get(node).host())
                .anyMatch(host -> host.isFull() || host.waitsForRoom(move.group()));
    return new MoveView(
        move.group(),
        move.add(),
        move.remove(),
        lacksRoom
            ? "waiting_for_disk_space"
            : slowest.map(EngineReport.Moving::phase).orElse(move.phase()),
        slowest.map(EngineReport.Moving::lag));
  }
}
