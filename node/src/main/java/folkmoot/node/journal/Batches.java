package folkmoot.node.journal;

import folkmoot.node.journal.Journal.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The writes that wait, in their order, and those of the batch that is on its way to the disk. */
final class Batches {
  private record Waiting(Write write, int bytes) {}

  private record Deferred(long writes, Runnable step) {}

  private final int mostBytes;
  private final JournalMeters meters;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private final List<Write> batch = new ArrayList<>();
  private final ArrayDeque<Deferred> deferred = new ArrayDeque<>();
  private long durableWrites;
  private long waitingBytes;
  private int batchBytes;

  /**
   * @param mostBytes what one batch may have, but for a write that has more by itself
   */
  Batches(int mostBytes, JournalMeters meters) {
    this.mostBytes = mostBytes;
    this.meters = meters;
  }

  void add(Write write) {
    int bytes = WriteCodec.encodedBytes(write);
    waiting.add(new Waiting(write, bytes));
    waitingBytes += bytes;
  }

  /** True if nothing waits. */
  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** True if what waits is enough for a batch. */
  boolean isFull() {
    return waitingBytes >= mostBytes;
  }

  /** Makes a batch of what waits: as much as may be in one, but at least one write. */
  void begin() {
    long bytes = 0;
    while (!waiting.isEmpty()) {
      Waiting next = waiting.getFirst();
      if (!batch.isEmpty() && bytes + next.bytes() > mostBytes) break;
      bytes += next.bytes();
      batch.add(waiting.removeFirst().write());
    }
    waitingBytes -= bytes;
    batchBytes = Math.toIntExact(bytes);
    meters.batch(batch.size(), bytes);
    meters.waiting(waiting.size(), waitingBytes);
  }

  /** The writes of the batch that is on its way. */
  List<Write> batch() {
    return batch;
  }

  int batchBytes() {
    return batchBytes;
  }

  /** Runs a step once all writes that were added so far are durable. */
  void whenDurable(Runnable step) {
    int open = batch.size() + waiting.size();
    if (open == 0) step.run();
    else deferred.add(new Deferred(durableWrites + open, step));
  }

  /** The batch is durable. */
  void end() {
    durableWrites += batch.size();
    batch.clear();
    while (!deferred.isEmpty() && deferred.getFirst().writes() <= durableWrites)
      deferred.removeFirst().step().run();
  }
}
