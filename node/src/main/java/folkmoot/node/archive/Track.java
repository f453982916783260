package folkmoot.node.archive;

import folkmoot.node.store.StateStore;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.archive.LogRequest;
import folkmoot.protocol.raft.LogEntryCodec;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.token.Point;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/**
 * Holds what the archiver knows of one partition. A break replaces it, so that work on the old one
 * has no effect.
 */
final class Track {
  final String group;

  /** Is empty from a break until a round has taken over a new image. */
  Optional<ArchivedPartition> restorable;

  /** Has the newest image while that is copied, and until a round takes it over. */
  Optional<ArchivedPartition> next = Optional.empty();

  /** Of this archiver's last cut that is part of a point. */
  long cutIndex = -1;

  /** Of the last read. A future image has all entries up to it. */
  long readIndex;

  /** The round in which its last image was begun. */
  long imageRound;

  /** For so many rounds, some copies have lacked the entries and no other has answered. */
  int missedRounds;

  /** A poll has to reach the leader. After a failure, any copy may serve the next read. */
  boolean hasFailedRead;

  /** The partition was split. It gets no image, and stays only while children build on it. */
  boolean isParent;

  Track(String group, Optional<ArchivedPartition> restorable) {
    this.group = group;
    this.restorable = restorable;
  }

  /** Returns the last entry that was copied, unless the entries have nothing to follow. */
  Optional<Point> last() {
    return restorable.or(() -> next).map(ArchivedPartition::last);
  }

  /** Returns the first log file that it needs, if it needs any. */
  Optional<Long> firstLogFile() {
    return restorable
        .or(() -> next)
        .filter(ArchivedPartition::hasEntries)
        .map(ArchivedPartition::firstFile);
  }

  void add(LogRequest.Page page, long file, long nowMillis) {
    boolean staysEmpty =
        restorable.filter(known -> !known.mayHaveData()).isPresent() && !hasData(page);
    int bytes = staysEmpty ? 0 : page.entries().length;
    restorable = restorable.map(known -> known.with(page, bytes, file, nowMillis));
    next = next.map(known -> known.with(page, bytes, file, nowMillis));
  }

  /** The steps with which a restore prepares an empty partition are no data. */
  private static boolean hasData(LogRequest.Page page) {
    for (ByteBuffer entries = ByteBuffer.wrap(page.entries()); entries.hasRemaining(); ) {
      StoreCommand command =
          Growth.bare(StateStore.Change.of(LogEntryCodec.decode(entries)).command().orElse(null));
      if (command != null
          && Growth.addsData(command)
          && !(command instanceof StoreCommand.Loading || command instanceof StoreCommand.Rebase))
        return true;
    }
    return false;
  }

  boolean buildsOnParent() {
    return restorable.filter(ArchivedPartition::buildsOnParent).isPresent();
  }

  /**
   * Tells whether the first entry after its image is so old. A wrong clock may have labelled it.
   */
  boolean hasChangedBefore(Duration age, long nowMillis) {
    return restorable
        .filter(known ->
            known.hasEntries() && Math.abs(nowMillis - known.changedMillis()) > age.toMillis())
        .isPresent();
  }

  boolean needsImage(ArchiveSettings settings, long nowMillis) {
    if (isParent || next.isPresent()) return false;
    return buildsOnParent()
        || hasChangedBefore(settings.day(), nowMillis)
        || restorable
            .filter(known ->
                known.logBytes() <= Math.max(known.image().bytes(), 64L * settings.fileBytes()))
            .isEmpty();
  }
}
