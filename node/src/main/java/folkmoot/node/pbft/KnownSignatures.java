package folkmoot.node.pbft;

import folkmoot.protocol.pbft.Hash;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers signatures that were found authentic, since to verify one costs a hundred times as much
 * as to hash it. All groups of a node share one, which takes up to 2 MiB. For any thread.
 */
final class KnownSignatures {
  /** When so many are new, those that are older than them are forgotten. */
  static final int NEW = 8192;

  private volatile Set<Hash> recent = ConcurrentHashMap.newKeySet();
  private volatile Set<Hash> older = Set.of();

  /** Stands for a signature with all that it depends on. */
  static Hash hash(byte[] key, byte[] message, byte[] signature) {
    MessageDigest digest = Hash.sha256();
    // With their lengths, no other three parts are joined to the same bytes.
    digest.update(ByteBuffer.allocate(8).putInt(key.length).putInt(message.length).flip());
    digest.update(key);
    digest.update(message);
    digest.update(signature);
    return Hash.ofDigest(digest.digest());
  }

  boolean contains(Hash hash) {
    return recent.contains(hash) || older.contains(hash);
  }

  void add(Hash hash) {
    recent.add(hash);
    if (recent.size() > NEW) forget();
  }

  private synchronized void forget() {
    if (recent.size() <= NEW) return;
    older = recent;
    recent = ConcurrentHashMap.newKeySet();
  }
}
