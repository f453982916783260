package folkmoot.protocol.archive;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.SeenRule;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Makes the decisions of the log archive, which {@code docs/protocol-archive.md} describes. */
public interface ArchiveRule {
  ArchiveRule STANDARD = new ArchiveRule() {};

  /** This key of {@code system} has the names of the last points. */
  String NAMES_KEY = "archive";

  /**
   * Orders the reads of a round, from 0 to 2. The services come first, so each step that a saga
   * calls done is in its keyspace. Streams come last, so no stored offset is ahead of its stream.
   */
  default int stageOf(Keyspace keyspace) {
    if (keyspace.name().equals(Keyspace.SERVICES)) return 0;
    return KeyspaceContent.of(keyspace.settings()) == KeyspaceContent.STREAMS ? 2 : 1;
  }

  /**
   * Tells whether a round reads a keyspace again, since it has found a new one of another stage.
   */
  default boolean readsAgain(int stage, int stageOfNew) {
    return stage > stageOfNew;
  }

  /**
   * Tells whether a replay adds the sagas that were created during the round, whose steps it may
   * have.
   */
  default boolean addsLateSagas() {
    return true;
  }

  /**
   * Tells whether a partition may have one half of a transaction or of a message.
   *
   * @param cutIndex of this archiver's last cut in a stored point, or -1
   */
  default boolean needsCut(long crossingIndex, long cutIndex) {
    return crossingIndex > cutIndex;
  }

  /**
   * Returns how long a keyspace gets no further cut, so that cuts pause its writes for at most a
   * tenth of the time. The limit keeps a cut that meets a failover from stopping the points.
   */
  default Duration restAfter(Duration pause) {
    return Collections.min(List.of(pause.multipliedBy(10), Duration.ofSeconds(30)));
  }

  /** Returns for how long the next cut of a keyspace may pause its writes. */
  default Duration nextCutLimit(Duration limit, Duration pause, boolean hasFailed) {
    if (hasFailed) return Collections.min(List.of(limit.multipliedBy(2), Duration.ofSeconds(4)));
    return pause.multipliedBy(4).compareTo(limit) < 0 ? limit.dividedBy(2) : limit;
  }

  /** Tells whether a node still keeps the log of a partition that was split. */
  default boolean keepsParentLog(long bookmark, long sealIndex) {
    return bookmark < sealIndex;
  }

  /** Tells whether a point can have the children of a split. */
  default boolean hasParent(boolean isCopiedUpToSeal) {
    return isCopiedUpToSeal;
  }

  /**
   * Tells whether another cluster writes into the same folder. The claim of a later term alone may
   * be that of a successor.
   *
   * @param stillLeads a majority has confirmed that after the claim was found
   */
  default boolean provesFork(boolean stillLeads) {
    return stillLeads;
  }

  /**
   * Tells whether the user must choose a history. Two clusters that never ran at the same time have
   * left no marker.
   *
   * @param leavesOutPoints the newest history lacks points that are stored
   */
  default boolean isForked(boolean isMarked, boolean leavesOutPoints) {
    return isMarked || leavesOutPoints;
  }

  /** Tells whether an archiver must leave its term to another cluster that has claimed it. */
  default boolean yieldsTerm(boolean hasRival) {
    return hasRival;
  }

  /** Tells whether retention deletes anything. Another history may need each file. */
  default boolean deletesFiles(boolean mayBeForked) {
    return !mayBeForked;
  }

  /** Returns how long a new archiver deletes nothing, so that another cluster can mark a fork. */
  default Duration firstDeletionAfter(Duration minute) {
    return minute;
  }

  /** Tells whether a recovery has replaced an entry on which the archive builds. */
  default boolean hasDiverged(SeenRule.Verdict verdict) {
    return verdict == SeenRule.Verdict.LOST;
  }

  /** Tells whether an entry can be replayed. An adoption needs records that are not in the log. */
  default boolean isReplayable(LogEntry entry) {
    return !StoreCommandCodec.isAdoption(entry.command());
  }

  /**
   * Tells whether an archiver builds on a point. A recovery or an old disk may have lost its record
   * in {@code system}.
   */
  default boolean continues(boolean isRecorded) {
    return isRecorded;
  }

  /**
   * Tells whether a node follows an archiver. The next one may not know a former one's last files.
   */
  default boolean takesBookmarks(long term, long highestTerm) {
    return term >= highestTerm;
  }

  /**
   * Returns up to where a log may be compacted.
   *
   * @param forcedIndex the journal is at its limit, or an adoption must leave the log
   */
  default long mayCompactThrough(long bookmark, long forcedIndex) {
    return Math.max(bookmark, forcedIndex);
  }

  /** Tells whether a point has expired. One wrong clock must not delete an archive. */
  default boolean hasExpired(Duration ageByNodes, Duration ageByTarget, Duration keep) {
    return ageByNodes.compareTo(keep) > 0 && ageByTarget.compareTo(keep) > 0;
  }

  /** Tells whether entries that one copy lacks are fetched from another. */
  default boolean asksOtherCopies() {
    return true;
  }

  /** Returns how long after a change a missing image fires the alert. */
  default Duration imageIsOverdueAfter(Duration day) {
    return day.multipliedBy(2);
  }

  /** Tells whether a file can go. Files are ordered by their terms and numbers. */
  default boolean mayDelete(LogPosition file, LogPosition oldestNeeded) {
    return file.compareTo(oldestNeeded) < 0;
  }

  /** Tells whether a partition needs a new image. */
  default boolean isBroken(boolean lacksFile) {
    return lacksFile;
  }

  /**
   * Returns how many points were taken up to a time. Clocks may have been wrong, so it divides the
   * points where the fewest are on the wrong side. For the time 25, the times 10, 99, 20, 30 give
   * 3, and 10, 20, 30, 0 give 2.
   *
   * @param times of all points, in the order of their names
   */
  default int countUpTo(long[] times, long limit) {
    int count = 0;
    int lead = 0;
    for (int next = 0; next < times.length; next++) {
      lead += times[next] <= limit ? 1 : -1;
      if (lead > 0 || (lead == 0 && count > 0 && times[next] >= times[count - 1])) {
        count = next + 1;
        lead = 0;
      }
    }
    return count;
  }
}
