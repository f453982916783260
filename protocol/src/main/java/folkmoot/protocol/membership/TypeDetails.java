package folkmoot.protocol.membership;

import java.util.List;

/**
 * Tells other nodes what they cannot see in the version of a type.
 *
 * @param lastMigrated the version from which on no migration changes a state
 * @param indexes their names
 */
public record TypeDetails(int lastMigrated, List<String> indexes) {
  public TypeDetails {
    indexes = List.copyOf(indexes);
  }
}
