package folkmoot.node.store;

import folkmoot.protocol.data.Counters;
import folkmoot.protocol.stream.SkippedRange;
import folkmoot.protocol.stream.StreamKeys;

/**
 * Keeps new events from getting the positions of lost ones. A skip changes no key until the next
 * append, so an interrupted restore can still compare the partition with its backup.
 */
record StreamPositions(StateBatch records) {
  long last() {
    return records
        .user(StreamKeys.LAST_POSITION)
        .map(last -> Counters.decode(last.value()))
        .orElse(0L);
  }

  /** Lost events may have followed an earlier skip that is still pending. */
  void skip(long above) {
    long known = Math.max(last(), take(RecordLayout.PENDING_SKIP));
    records.set(
        RecordLayout.PENDING_SKIP,
        Counters.encode(Math.max(above, known + SkippedRange.MIN_LENGTH)));
  }

  /** A sealed partition must not change what its children get. */
  void postpone(long above) {
    records.set(RecordLayout.POSTPONED_SKIP, Counters.encode(above));
  }

  void reopen() {
    long above = take(RecordLayout.POSTPONED_SKIP);
    if (above > 0) skip(above);
  }

  /** Returns the position after which an append counts on, and records what it skips. */
  long beginAppend(long index) {
    long last = last();
    long end = take(RecordLayout.PENDING_SKIP);
    if (end <= last) return last;
    records.put(StreamKeys.skipped(end), Counters.encode(last), index);
    return end;
  }

  private long take(byte[] key) {
    long number = records.value(key).map(Counters::decode).orElse(0L);
    if (number > 0) records.remove(key);
    return number;
  }
}
