package folkmoot.protocol.load;

import folkmoot.protocol.Format;
import java.util.Set;

/**
 * Decides when staged records are taken, kept and adopted. The log does not have them, so these
 * rules stand in for its copies.
 */
public interface LoadRule {
  LoadRule STANDARD = new LoadRule() {};

  /** Tells whether all nodes of a cluster with this format can apply the steps of a load. */
  default boolean isAllowedAt(int level) {
    return level >= Format.STAGED_LOADS.level();
  }

  /** Tells whether a load may be open after an entry. New voters would lack its records. */
  default boolean staysOpen(boolean hasKeysOrHolds, boolean changesVoters) {
    return !hasKeysOrHolds && !changesVoters;
  }

  /** Tells whether a copy writes a page. The reserve of the disk belongs to the log. */
  default boolean takesPage(boolean isAboveReserve) {
    return isAboveReserve;
  }

  /** Tells whether an adoption may be proposed. It must be as durable as its entry will be. */
  default boolean mayAdopt(Set<String> voters, Set<String> sealed) {
    return !voters.isEmpty() && sealed.containsAll(voters);
  }

  /**
   * Tells whether a copy keeps the records of a load. After a crash, its state may be from before
   * the opening, while its log has the adoption.
   *
   * @param open the load that is open in the state; 0 for none
   */
  default boolean keeps(long load, long open, long appliedIndex) {
    return load == open || load > appliedIndex;
  }

  /** Tells whether a copy adopts the records that it has sealed. */
  default boolean fits(StagedContent wanted, StagedContent sealed, boolean isIntact) {
    return wanted.equals(sealed) && isIntact;
  }

  /** Returns how far the log is cut after an adoption, so that a new copy gets a snapshot. */
  default long cutThrough(long adoptionIndex) {
    return adoptionIndex;
  }
}
