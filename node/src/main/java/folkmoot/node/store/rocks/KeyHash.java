package folkmoot.node.store.rocks;

import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/**
 * Hashes the keys of records. Its numbers are secret, so no client can choose keys that collide.
 */
record KeyHash(long salt, long factor) {
  static KeyHash of(RandomGenerator secrets) {
    return new KeyHash(secrets.nextLong(), secrets.nextLong() | Long.MIN_VALUE | 1);
  }

  int of(byte[] key) {
    ByteBuffer rest = ByteBuffer.wrap(key);
    long hash = mix(salt + key.length);
    while (rest.remaining() >= Long.BYTES) hash = mix(hash ^ rest.getLong());
    long last = 0;
    while (rest.hasRemaining()) last = last << Byte.SIZE | Byte.toUnsignedLong(rest.get());
    return (int) mix(mix(hash ^ last));
  }

  private long mix(long bits) {
    return (bits * factor) ^ Math.unsignedMultiplyHigh(bits, factor);
  }
}
