package folkmoot.node.store;

import folkmoot.node.store.IdempotencyQueue.Kept;
import folkmoot.protocol.once.Digest;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * Keeps the order of one kind of {@link IdempotencyKeys}: those that callers have chosen below
 * format 21, or those of clients. Each kind has the limits in keys and in bytes for itself. The
 * large answers of {@link LastingKeys} count with those of callers.
 */
final class IdempotencyShare {
  final boolean isOfCallers;
  final LargeAnswers largeAnswers;
  private IdempotencyQueue oldestFirst = new IdempotencyQueue();

  /** The number of keys that are newer than all of {@link #oldestFirst}. */
  private int onDiskOnly;

  IdempotencyShare(RecordStateStore store, boolean isOfCallers) {
    this.isOfCallers = isOfCallers;
    this.largeAnswers = new LargeAnswers(store, isOfCallers);
  }

  /** Takes all its keys into the heap, instead of those that are there. */
  void fill(List<Kept> all) {
    oldestFirst = new IdempotencyQueue();
    all.stream().sorted(Comparator.comparingLong(Kept::index)).forEach(oldestFirst::add);
    onDiskOnly = 0;
  }

  int size() {
    return oldestFirst.size() + onDiskOnly;
  }

  int inHeap() {
    return oldestFirst.size();
  }

  /** Leaves the keys beyond this number to the disk. */
  void trim(int most) {
    onDiskOnly += Math.max(0, oldestFirst.size() - most);
    oldestFirst.truncate(most);
  }

  void add(Kept newest) {
    if (onDiskOnly > 0) onDiskOnly++;
    else oldestFirst.add(newest);
  }

  /** Returns the queue with at least the oldest key. {@code all} reads the keys from the disk. */
  IdempotencyQueue withOldest(Supplier<List<Kept>> all) {
    if (oldestFirst.size() == 0) fill(all.get());
    return oldestFirst;
  }

  void remove(Digest name, Supplier<List<Kept>> all) {
    if (onDiskOnly > 0) fill(all.get());
    oldestFirst.remove(name);
  }
}
