package folkmoot.node.store;

import folkmoot.node.store.StateStore.Versioned;
import folkmoot.protocol.VarInt;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.once.OutcomeCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Holds the record of an idempotency key: a request and its answer.
 *
 * @param stamp 0 if the request had none
 * @param outcome has the index of the entry as its version
 */
record StoredKey(
    Digest request,
    long untilMillis,
    long stamp,
    Outcome outcome,
    Outcome.First first,
    boolean isOfCaller) {

  static Optional<StoredKey> read(byte[] key, StateBatch records) {
    return records.value(key).map(RecordLayout::versioned).map(StoredKey::decode);
  }

  long index() {
    return outcome.version();
  }

  StoredKey withStamp(long later) {
    return new StoredKey(request, untilMillis, later, outcome, first, isOfCaller);
  }

  StoredKey withoutAnswer() {
    Outcome forgotten = Outcome.refused(Outcome.Kind.KEY_FORGOTTEN, index());
    return new StoredKey(request, untilMillis, stamp, forgotten, first, isOfCaller);
  }

  byte[] encode() {
    Outcome whole = outcome.repeating(first);
    ByteBuffer into =
        ByteBuffer.allocate(Digest.BYTES + 10 + Long.BYTES + OutcomeCodec.mostBytes(whole));
    into.putLong(request.high()).putLong(request.low());
    VarInt.put(into, untilMillis);
    OutcomeCodec.put(into, whole, index());
    if (stamp != 0) into.putLong(stamp);
    if (isOfCaller) into.put((byte) 1);
    return RecordLayout.value(index(), Arrays.copyOf(into.array(), into.position()));
  }

  static StoredKey decode(Versioned stored) {
    ByteBuffer from = ByteBuffer.wrap(stored.value());
    Digest request = new Digest(from.getLong(), from.getLong());
    long until = VarInt.get(from);
    Outcome whole = OutcomeCodec.get(from, stored.version());
    Outcome outcome =
        new Outcome(whole.kind(), whole.version(), whole.count(), whole.told(), Optional.empty());
    long stamp = from.remaining() >= Long.BYTES ? from.getLong() : 0;
    return new StoredKey(
        request, until, stamp, outcome, whole.first().orElseThrow(), from.hasRemaining());
  }
}
