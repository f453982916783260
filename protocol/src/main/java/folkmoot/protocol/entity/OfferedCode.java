package folkmoot.protocol.entity;

import folkmoot.protocol.membership.TypeDetails;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Describes the code that one node has for a type of entities.
 *
 * @param version is {@link HostRule#STUCK} if the node no longer runs it
 * @param details are absent for a moment after a node has got the type
 */
public record OfferedCode(int version, Optional<TypeDetails> details) {
  public CodeVersion code() {
    return new CodeVersion(version, details.flatMap(TypeDetails::compatibleWith).orElse(version));
  }

  /** Tells whether this is the code of a version, or newer code that is compatible with it. */
  public boolean serves(int other) {
    return code().compatibleWith() <= other && other <= version;
  }

  public List<String> indexes() {
    return details.map(TypeDetails::indexes).orElse(List.of());
  }

  /** Returns the version from which on no migration changes a state, or 1 if that is not known. */
  public int lastMigrated() {
    return details.map(TypeDetails::lastMigrated).orElse(1);
  }

  /** Returns the code that gives the indexes their values. */
  public static Optional<OfferedCode> newest(Collection<OfferedCode> all) {
    return all.stream()
        .filter(code -> code.version != HostRule.STUCK)
        .max(Comparator.comparingInt(OfferedCode::version));
  }

  /**
   * Returns the lowest version of code that may read a state. The node decides whose code is
   * nearest to the one that has stored it.
   */
  public static Optional<Integer> migratedVersion(Collection<OfferedCode> all, int storedVersion) {
    return all.stream()
        .filter(code -> code.version >= storedVersion && code.details.isPresent())
        .min(Comparator.comparingInt(OfferedCode::version))
        .flatMap(OfferedCode::details)
        .map(told -> Math.min(told.lastMigrated(), storedVersion));
  }
}
