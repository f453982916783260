package folkmoot.protocol.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.catalog.Hash64;
import folkmoot.protocol.once.Digest;
import java.time.Duration;
import java.util.HexFormat;

/**
 * Names what outlasts the deletion and the erasure of an entity. These keys have only hashes of its
 * id. The first one chooses the partition, so a split finds their owner.
 */
public final class IdKeys {
  /** Such a key stays for so long after an erasure. */
  public static final Duration KEPT = Duration.ofDays(30);

  /** A count stays for so long after a deletion, since an id may be used again each year. */
  public static final Duration KEPT_AFTER_DELETION = Duration.ofDays(400);

  private static final int HASH_CHARS = 16;

  private IdKeys() {}

  /**
   * Returns the key that counts the commands with a key of their caller that have made requests.
   */
  public static String requests(EntityId entity) {
    return KeyKind.REQUESTS.prefix + hashes(entity);
  }

  /** Returns the key that takes the place of a tombstone. */
  public static String erased(EntityId entity) {
    return KeyKind.ERASED.prefix + hashes(entity);
  }

  /** Returns the hash that chooses the partition, given a key without its prefix. */
  public static long hashIn(String rest) {
    return HexFormat.fromHexDigitsToLong(rest.substring(0, Math.min(HASH_CHARS, rest.length())));
  }

  private static String hashes(EntityId entity) {
    String name = entity.toString();
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(Hash64.of(name))
        + hex.toHexDigits(Digest.of(name.getBytes(UTF_8)).high());
  }
}
