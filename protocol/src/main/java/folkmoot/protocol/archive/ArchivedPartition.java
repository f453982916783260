package folkmoot.protocol.archive;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.token.Point;

/**
 * Says what an archive has of a partition: an image, and all entries after it up to {@code last}.
 *
 * @param firstFile no earlier log file has any of these entries
 * @param logBytes about the size of these entries; 0 while the partition has had no data
 * @param changedMillis about when the first of them was copied
 */
public record ArchivedPartition(
    Image image, Point last, long firstFile, long logBytes, long changedMillis) {
  /**
   * Names a snapshot of a partition.
   *
   * @param id the term of its archiver, and a counter
   * @param parts the number of its files; 0 until all are stored
   */
  public record Image(LogPosition id, Point end, int parts, long bytes) {
    /** Stands for the empty state before the first entry. */
    public static final Image NONE = new Image(new LogPosition(0, 0), Point.NONE, 0, 0);
  }

  public static final ArchivedPartition EMPTY =
      new ArchivedPartition(Image.NONE, Point.NONE, 0, 0, 0);

  /**
   * Returns a child of a split that has no image yet: its parent, as of the seal, stands for one.
   */
  public static ArchivedPartition after(Point seal) {
    return new ArchivedPartition(new Image(Image.NONE.id(), seal, 0, 0), seal, 0, 0, 0);
  }

  public boolean buildsOnParent() {
    return image.id().equals(Image.NONE.id()) && image.end().isSome();
  }

  /** Returns false if it is known that nothing was written to the partition. */
  public boolean mayHaveData() {
    return logBytes > 0 || image.end().isSome();
  }

  public boolean hasEntries() {
    return last.index() > image.end().index();
  }

  /**
   * Returns this with the entries of a page, which goes into the log file of this number.
   *
   * @param bytes are added to {@link #logBytes}
   */
  public ArchivedPartition with(LogRequest.Page page, int bytes, long file, long nowMillis) {
    return hasEntries()
        ? new ArchivedPartition(image, page.last(), firstFile, logBytes + bytes, changedMillis)
        : new ArchivedPartition(image, page.last(), file, bytes, nowMillis);
  }

  public ArchivedPartition with(Image stored) {
    return new ArchivedPartition(stored, last, firstFile, logBytes, changedMillis);
  }

  public void write(ByteWriter into) {
    into.number(image.id().term()).number(image.id().index());
    LogRequest.write(image.end(), into).number(image.parts()).number(image.bytes());
    LogRequest.write(last, into).number(firstFile).number(logBytes).bits(changedMillis);
  }

  public static ArchivedPartition read(ByteReader from) {
    LogPosition id = new LogPosition(from.number(), from.number());
    Image image = new Image(id, LogRequest.point(from), from.smallNumber(), from.number());
    return new ArchivedPartition(
        image, LogRequest.point(from), from.number(), from.number(), from.bits());
  }
}
