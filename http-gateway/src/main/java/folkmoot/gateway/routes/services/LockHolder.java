package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.once.Digest;
import java.util.List;
import java.util.Optional;

/**
 * Says who holds a lock. As the value of the lock it is a version byte, then its fields in order,
 * as a {@link ByteWriter} writes them.
 *
 * @param data JSON in UTF-8, as it was sent
 * @param key of the request that has taken the lock
 */
record LockHolder(String owner, byte[] data, Optional<IdempotencyKey> key) {
  private static final int VERSION = 1;

  static LockHolder decode(byte[] value) {
    return ByteReader.readAll(value, LockHolder::read);
  }

  private static LockHolder read(ByteReader from) {
    int version = from.code();
    if (version != VERSION) throw new IllegalArgumentException("a lock of version " + version);
    return new LockHolder(
        from.text(),
        from.block(),
        from.flag()
            ? Optional.of(
                new IdempotencyKey(
                    new Digest(from.bits(), from.bits()), new Digest(from.bits(), from.bits())))
            : Optional.empty());
  }

  byte[] encode() {
    ByteWriter into = new ByteWriter().code(VERSION).text(owner).block(data).flag(key.isPresent());
    if (key.isPresent())
      for (Digest digest : List.of(key.get().name(), key.get().request()))
        into.bits(digest.high()).bits(digest.low());
    return into.toBytes();
  }

  /** Tells whether both have come with the same {@code Idempotency-Key}. */
  boolean sharesKeyWith(LockHolder other) {
    return key.isPresent()
        && key.map(IdempotencyKey::name).equals(other.key.map(IdempotencyKey::name));
  }

  /** Tells whether two holders with the same key have asked the same. */
  boolean asksTheSameAs(LockHolder other) {
    return key.orElseThrow().request().isAlike(other.key.orElseThrow().request());
  }

  JsonWriter writeTo(JsonWriter body) {
    return body.field("owner", owner).raw("data", data);
  }
}
