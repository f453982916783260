package folkmoot.node.pbft;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.crypto.Signatures;
import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.Signed;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;

/** Verifies signatures with the public keys that the catalog has. For any thread. */
final class PublicKeys {
  private final String group;
  private final Signatures signatures;
  private final KeyspaceCache directory;

  /** Keys as bytes, by their hexadecimal form. */
  private final Map<String, byte[]> decoded = new ConcurrentHashMap<>();

  /** The proofs in a view change are votes that were verified one by one before. */
  private final KnownSignatures known;

  PublicKeys(String group, Signatures signatures, KeyspaceCache directory, KnownSignatures known) {
    this.known = known;
    this.group = group;
    this.signatures = signatures;
    this.directory = directory;
  }

  boolean isAuthentic(Signed<?> signed) {
    return verify(
        signed.signer(), MessageCodec.encode(group, signed.message()), signed.signature());
  }

  /** Whether all signatures of a proof are authentic; whether they suffice is another question. */
  boolean isAuthentic(Certificate<?> proof) {
    byte[] message = MessageCodec.encode(group, proof.message());
    return proof.signatures().entrySet().stream()
        .allMatch(each -> verify(each.getKey(), message, each.getValue()));
  }

  /**
   * Returns false also for a node whose key is not known. The keys of its lost disks count, too:
   * the proofs that a view change needs may bear their signatures.
   */
  boolean verify(String nodeId, byte[] message, byte[] signature) {
    SortedMap<String, String> keys = directory.keys();
    // The name of a former key is no node id.
    if (!keys.containsKey(nodeId) || nodeId.contains("/")) return false;
    return verify(decode(keys.get(nodeId)), message, signature)
        || former(keys, nodeId).stream().anyMatch(key -> verify(decode(key), message, signature));
  }

  /** Returns the keys that a node had on other disks. The catalog has them as {@code node/disk}. */
  static Collection<String> former(SortedMap<String, String> keys, String nodeId) {
    return keys.subMap(nodeId + "/", nodeId + "/" + Character.MAX_VALUE).values();
  }

  private byte[] decode(String key) {
    return decoded.computeIfAbsent(key, HexFormat.of()::parseHex);
  }

  private boolean verify(byte[] key, byte[] message, byte[] signature) {
    Hash hash = KnownSignatures.hash(key, message, signature);
    if (known.contains(hash)) return true;
    boolean isAuthentic = signatures.verify(key, message, signature);
    if (isAuthentic) known.add(hash);
    return isAuthentic;
  }
}
