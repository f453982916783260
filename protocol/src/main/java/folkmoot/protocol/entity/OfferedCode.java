package folkmoot.protocol.entity;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * Describes the code that one node has for a type of entities.
 *
 * @param version is {@link HostRule#STUCK} if the node no longer runs it
 * @param lastMigrated the version from which on no migration changes a state; older releases do not
 *     tell it
 */
public record OfferedCode(int version, Optional<Integer> lastMigrated) {
  /**
   * Returns the lowest version of code that may read a state. The node decides whose code is
   * nearest to the one that has stored it.
   */
  public static Optional<Integer> migratedVersion(Collection<OfferedCode> all, int storedVersion) {
    return all.stream()
        .filter(code -> code.version >= storedVersion && code.lastMigrated.isPresent())
        .min(Comparator.comparingInt(OfferedCode::version))
        .flatMap(OfferedCode::lastMigrated)
        .map(last -> Math.min(last, storedVersion));
  }
}
