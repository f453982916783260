package folkmoot.node.store.rocks;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.macs.SipHash128;
import org.bouncycastle.crypto.params.KeyParameter;

/**
 * Remembers keys that a store has, so that a put need not read the disk to find out whether its key
 * is new. One thread uses it, but the caches of all groups share one {@link Table}.
 *
 * <p>A key takes 8 bytes: 63 bits of a SipHash-2-4 of 128 bits, whose key is a secret salt. Other
 * bits choose a set of 8 slots. So a new key is taken for a known one with a probability of at most
 * 2<sup>-60</sup>, and no client can raise it. An undetected error of a checksum on the disk is far
 * more likely.
 *
 * <p>A ninth byte has the rough size of the value, by which the store estimates its garbage.
 *
 * <p>The table starts small, and grows up to a limit.
 */
final class ExistingKeyCache {
  /** One cache line. */
  private static final int SET_SLOTS = 8;

  private static final long FREE = 0;
  private static final int ROOT_STEP = 12;

  /**
   * The fingerprints of a node. They never move, and only their own cache writes them. So a race
   * can lose one, but cannot bring one back. The table grows by beginning again with more slots.
   */
  static final class Table {
    private static final int GROWTH = 4;

    private final int mostKeys;
    private final RandomGenerator salts;
    private final AtomicInteger evictions = new AtomicInteger();
    private volatile Slots slots;

    Table(int firstKeys, int mostKeys, RandomGenerator salts) {
      this.mostKeys = mostKeys;
      this.salts = salts;
      slots = new Slots(firstKeys);
    }

    /** Returns the number of this eviction. Many of them show that the table is too small. */
    private int countEviction(Slots full) {
      int count = evictions.incrementAndGet();
      int keys = full.roots.length;
      if (count == keys / SET_SLOTS && keys < mostKeys)
        slots = new Slots(Math.min(mostKeys, GROWTH * keys));
      return count;
    }
  }

  private static final class Slots {
    final AtomicLongArray fingerprints;

    /**
     * The square roots of the sizes, in steps of {@link #ROOT_STEP}. A race only spoils an
     * estimate.
     */
    final byte[] roots;

    Slots(int keys) {
      fingerprints = new AtomicLongArray(keys);
      roots = new byte[keys];
    }
  }

  private final Table table;
  private final SipHash128 sipHash = new SipHash128();
  private final ByteBuffer hash = ByteBuffer.allocate(sipHash.getMacSize());

  /** Of the key that was hashed last. */
  private long fingerprint;

  private int firstSlot;

  ExistingKeyCache(Table table) {
    this.table = table;
    clear();
  }

  /** Returns true if the store has the key; false says nothing. */
  boolean contains(byte[] key) {
    Slots slots = hash(key);
    return find(slots, fingerprint) >= 0;
  }

  /** Returns by about how many bytes the value of a known key has shrunk, and 0 for another key. */
  int add(byte[] key, int valueBytes) {
    Slots slots = hash(key);
    int found = find(slots, fingerprint);
    int slot = found >= 0 ? found : find(slots, FREE);
    if (slot < 0) slot = firstSlot + Math.floorMod(table.countEviction(slots), SET_SLOTS);
    int before = sizeAt(slots, slot);
    slots.roots[slot] =
        (byte) Math.min(Byte.MAX_VALUE, Math.round(Math.sqrt(valueBytes) / ROOT_STEP));
    if (found >= 0) return before - sizeAt(slots, slot);
    slots.fingerprints.setOpaque(slot, fingerprint);
    return 0;
  }

  /** Returns about how many bytes the value had, or 0 if the key was not known. */
  int remove(byte[] key) {
    Slots slots = hash(key);
    int slot = find(slots, fingerprint);
    if (slot < 0) return 0;
    slots.fingerprints.setOpaque(slot, FREE);
    return sizeAt(slots, slot);
  }

  private static int sizeAt(Slots slots, int slot) {
    int root = slots.roots[slot] * ROOT_STEP;
    return root * root;
  }

  /** Forgets all keys: with a new salt, they have other fingerprints. */
  void clear() {
    byte[] salt = new byte[16];
    table.salts.nextBytes(salt);
    sipHash.init(new KeyParameter(salt));
  }

  /** Returns the slots among which it has found the set of the key. */
  private Slots hash(byte[] key) {
    Slots slots = table.slots;
    sipHash.update(key, 0, key.length);
    sipHash.doFinal(hash.array(), 0);
    fingerprint = hash.getLong(0) | 1;
    firstSlot =
        SET_SLOTS * Math.floorMod(hash.getInt(Long.BYTES), slots.fingerprints.length() / SET_SLOTS);
    return slots;
  }

  private int find(Slots slots, long wanted) {
    for (int slot = firstSlot; slot < firstSlot + SET_SLOTS; slot++)
      if (slots.fingerprints.getOpaque(slot) == wanted) return slot;
    return -1;
  }
}
