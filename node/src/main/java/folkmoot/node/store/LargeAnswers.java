package folkmoot.node.store;

import folkmoot.node.store.StateStore.Versioned;
import folkmoot.protocol.once.Digest;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Lists the large answers of one kind of {@link IdempotencyKeys}, oldest first, and adds up their
 * bytes. The list is in records with consecutive numbers, so it takes no heap however long it is.
 *
 * <p>Each record has the index of the answer as its version, then the name of its key and its size.
 * One more record has the first number, the next number and the sum, while the list is not empty.
 */
final class LargeAnswers {
  /** A smaller answer does not count. The number of keys limits those. */
  static final int LEAST_BYTES = 256;

  record Listed(long index, Digest name, int bytes) {}

  private final byte[] prefix;
  private final byte[] head;
  private long first;
  private long next;
  private long bytes;

  /** Null until it is read. */
  private Listed oldest;

  LargeAnswers(RecordStateStore store, boolean ofCallers) {
    prefix = ofCallers ? RecordLayout.LARGE_ANSWERS_OF_CALLERS : RecordLayout.LARGE_ANSWERS;
    head = ofCallers ? RecordLayout.LARGE_ANSWERS_OF_CALLERS_HEAD : RecordLayout.LARGE_ANSWERS_HEAD;
    store.each(
        head,
        (key, stored) -> {
          ByteBuffer from = ByteBuffer.wrap(stored.value());
          first = from.getLong();
          next = from.getLong();
          bytes = from.getLong();
        });
  }

  long bytes() {
    return bytes;
  }

  void add(Listed answer, StateBatch records) {
    ByteBuffer into = ByteBuffer.allocate(Digest.BYTES + Integer.BYTES);
    into.putLong(answer.name().high()).putLong(answer.name().low()).putInt(answer.bytes());
    records.set(key(next++), RecordLayout.value(answer.index(), into.array()));
    bytes += answer.bytes();
    save(records);
  }

  /** Takes the oldest answer off the list, if its entry is not after this index. */
  Optional<Listed> takeOldest(long throughIndex, StateBatch records) {
    if (first == next) return Optional.empty();
    if (oldest == null) oldest = read(records);
    if (oldest.index() > throughIndex) return Optional.empty();
    Listed taken = oldest;
    oldest = null;
    records.remove(key(first++));
    bytes -= taken.bytes();
    save(records);
    return Optional.of(taken);
  }

  /** Takes the answers of forgotten keys off the list, up to the entry of this index. */
  void forgetThrough(long index, StateBatch records) {
    while (takeOldest(index, records).isPresent()) {
      // Each call takes one.
    }
  }

  private Listed read(StateBatch records) {
    Versioned stored = RecordLayout.versioned(records.value(key(first)).orElseThrow());
    ByteBuffer from = ByteBuffer.wrap(stored.value());
    return new Listed(stored.version(), new Digest(from.getLong(), from.getLong()), from.getInt());
  }

  private void save(StateBatch records) {
    if (first == next) {
      first = 0;
      next = 0;
      records.remove(head);
      return;
    }
    ByteBuffer counts = ByteBuffer.allocate(3 * Long.BYTES).putLong(first).putLong(next);
    records.set(head, RecordLayout.value(0, counts.putLong(bytes).array()));
  }

  private byte[] key(long number) {
    return RecordLayout.indexed(prefix, number);
  }
}
