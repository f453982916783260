package folkmoot.node.archive;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Holds the settings of the log archive.
 *
 * @param minute the unit of all fixed periods; a simulation shortens it
 * @param fileBytes the size of a log file, and the unit of other sizes; a simulation lowers it
 */
public record ArchiveSettings(
    Duration every, Duration keep, long maxLogBytes, Duration minute, int fileBytes) {
  public ArchiveSettings(Duration every, Duration keep, long maxLogBytes) {
    this(every, keep, maxLogBytes, Duration.ofMinutes(1), 4 << 20);
  }

  Duration hour() {
    return minute.multipliedBy(60);
  }

  Duration day() {
    return hour().multipliedBy(24);
  }

  /** Returns how often nodes hear of the archiver, and how soon it repeats what has failed. */
  Duration tick() {
    return Collections.min(List.of(every, Duration.ofSeconds(5)));
  }

  /** Returns how often the archiver looks for a fork. */
  Duration forkCheck() {
    return Collections.max(List.of(tick(), minute.dividedBy(3)));
  }

  /** Returns how soon a round follows if a point is urgent. */
  Duration shortGap() {
    return Collections.min(List.of(every.dividedBy(2), Duration.ofSeconds(1)));
  }

  /** Returns after how long without a point the alert fires. */
  Duration patience() {
    return Collections.max(List.of(every, minute)).multipliedBy(3);
  }
}
