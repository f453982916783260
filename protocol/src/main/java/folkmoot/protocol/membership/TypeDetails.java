package folkmoot.protocol.membership;

import java.util.List;
import java.util.Optional;

/**
 * Tells other nodes what they cannot see in the version of a type.
 *
 * @param lastMigrated the version from which on no migration changes a state
 * @param indexes their names
 * @param compatibleWith the lowest version that may run what this one writes, if that is an older
 *     one
 */
public record TypeDetails(
    int lastMigrated, List<String> indexes, Optional<Integer> compatibleWith) {
  public TypeDetails {
    indexes = List.copyOf(indexes);
  }
}
