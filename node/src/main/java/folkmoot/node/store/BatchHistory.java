package folkmoot.node.store;

import folkmoot.protocol.Invariants;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.OutcomeCodec;
import folkmoot.protocol.store.StoreCommand;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * The hash over all batches that were applied, which {@link StoreCommand.EndBatch} defines. There
 * is a record of it only if the log has such a command.
 */
final class BatchHistory {
  /** Bytes of a SHA-256. */
  static final int HASH_BYTES = 32;

  private BatchEnd last = BatchEnd.START;

  /** Index of the entry that ended the last batch, 0 if there was none. */
  private long lastIndex;

  /** Reads what the record says. */
  BatchHistory(RecordStateStore store) {
    byte[] stored = store.value(RecordLayout.BATCH_END);
    if (stored == null) return;
    ByteBuffer from = ByteBuffer.wrap(stored);
    lastIndex = from.getLong();
    long sequence = from.getLong();
    byte[] history = new byte[HASH_BYTES];
    from.get(history);
    last = new BatchEnd(sequence, history);
  }

  BatchEnd last() {
    return last;
  }

  /**
   * An entry comes to be applied.
   *
   * @param before what those came to that are applied at once with it, and before it
   */
  void pass(StateStore.Change entry, List<Outcome> before, StateBatch into) {
    if (!(entry.command().orElse(null) instanceof StoreCommand.EndBatch end)) return;
    Invariants.check(
        end.sequence() == last.sequence() + 1,
        "batch %s is applied after batch %s",
        end.sequence(),
        last.sequence());
    long entries = entry.index() - 1 - lastIndex;
    Invariants.check(
        entries <= before.size(),
        "the %s entries of batch %s are applied at once, not only the last %s",
        entries,
        end.sequence(),
        before.size());
    List<Outcome> outcomes = before.subList(before.size() - (int) entries, before.size());
    last = new BatchEnd(end.sequence(), hash(last.history(), end, outcomes));
    lastIndex = entry.index();
    ByteBuffer record = ByteBuffer.allocate(2 * Long.BYTES + HASH_BYTES);
    record.putLong(lastIndex).putLong(last.sequence()).put(last.history());
    into.set(RecordLayout.BATCH_END, record.array());
  }

  /** The bytes of an outcome say where they end, so no two lists of outcomes have the same. */
  private static byte[] hash(byte[] before, StoreCommand.EndBatch end, List<Outcome> outcomes) {
    MessageDigest hash = sha256();
    hash.update(before);
    hash.update(ByteBuffer.allocate(Long.BYTES).putLong(0, end.sequence()));
    hash.update(end.digest());
    for (Outcome outcome : outcomes) {
      ByteBuffer bytes = ByteBuffer.allocate(OutcomeCodec.mostBytes(outcome));
      OutcomeCodec.put(bytes, outcome, 0);
      hash.update(bytes.flip());
    }
    return hash.digest();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }
}
