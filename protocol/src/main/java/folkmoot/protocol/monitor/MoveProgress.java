package folkmoot.protocol.monitor;

import folkmoot.protocol.catalog.PlannedMove;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the moves that make no progress. A move advances if its new copy receives data or lacks
 * fewer entries than at the last sample, or if its phase changes. A copy that takes entries more
 * slowly than they are written never ends its move, so it does not advance.
 *
 * @param samples of the moves that are under way, by group
 */
record MoveProgress(SortedMap<String, Sample> samples) {
  static final MoveProgress NONE = new MoveProgress(new TreeMap<>());

  /** The lag goes up and down with the load, so only samples that lie apart are compared. */
  private static final long SAMPLE_MILLIS = 10_000;

  private static final long STALLED_MILLIS = 60_000;

  /**
   * Holds how far a move was.
   *
   * @param ageMillis the time since this sample was taken
   * @param idleMillis the time since the move has advanced
   */
  record Sample(MoveView move, long receivedBytes, long ageMillis, long idleMillis) {
    Sample next(MoveView now, long bytes, long elapsedMillis) {
      long idle = idleMillis + elapsedMillis;
      if (!now.phase().equals(move.phase()) || !now.add().equals(move.add()))
        return new Sample(now, bytes, 0, 0);
      if (ageMillis + elapsedMillis < SAMPLE_MILLIS)
        return new Sample(move, receivedBytes, ageMillis + elapsedMillis, idle);
      boolean advances = bytes > receivedBytes || now.lag().orElse(0L) < move.lag().orElse(0L);
      return new Sample(now, bytes, 0, advances ? 0 : idle);
    }
  }

  MoveProgress {
    samples = Collections.unmodifiableSortedMap(new TreeMap<>(samples));
  }

  MoveProgress next(Observation seen, long elapsedMillis) {
    if (seen.layout().moves().isEmpty()) return NONE;
    SortedMap<String, NodeReport> reports = seen.lastReports();
    SortedMap<String, Sample> next = new TreeMap<>();
    for (PlannedMove planned : seen.layout().moves()) {
      if (!planned.isStarted()) continue;
      MoveView move = MoveView.of(planned, seen.reports());
      Sample before = samples.get(move.group());
      long bytes = receivedBytes(move, reports);
      next.put(
          move.group(),
          before == null ? new Sample(move, bytes, 0, 0) : before.next(move, bytes, elapsedMillis));
    }
    return new MoveProgress(next);
  }

  private static long receivedBytes(MoveView move, SortedMap<String, NodeReport> reports) {
    return move.add().stream()
        .filter(node -> reports.containsKey(node))
        .flatMap(node -> reports.get(node).host().receivedBytes().stream())
        .mapToLong(byGroup -> byGroup.getOrDefault(move.group(), 0L))
        .sum();
  }

  /** Describes each move that has not advanced for a minute. */
  List<String> stalled() {
    List<String> stalled = new ArrayList<>();
    for (Sample sample : samples.values()) {
      if (sample.idleMillis() < STALLED_MILLIS) continue;
      MoveView move = sample.move();
      String target = move.add().isEmpty() ? "" : " to " + Phrases.list(move.add());
      stalled.add(move.group() + target + " (" + move.phase() + ")");
    }
    return stalled;
  }
}
