package folkmoot.protocol.load;

import java.util.Set;

/**
 * Decides when staged records are taken, kept and adopted. The log does not have them, so these
 * rules stand in for its copies.
 *
 * <p>The index of the opening entry names a load. Its pages are numbered, so a repeated one counts
 * once. The rules guard against these dangers:
 *
 * <ul>
 *   <li><b>Copies disagree on whether an adoption counts:</b> Only the log decides it. The load
 *       must still be open. A key, a hold, a configuration, another opening, an abort, or five
 *       minutes of log time without an opening end it.
 *   <li><b>A copy deletes files that a later entry needs:</b> It keeps sealed files, also through a
 *       crash, until it has applied an entry that ends their load.
 *   <li><b>A new copy seems to have caught up without the records:</b> A copy without a vote stores
 *       no adoption, and becomes no voter before it is past it. Each copy cuts its log behind an
 *       adoption, so the new one gets a snapshot.
 *   <li><b>A sealed file is damaged before its adoption:</b> A copy checks its files again after a
 *       restart, and when a repeated restore sends a page. The adoption does not read every block,
 *       so a bit that flips after the last check is found later, as a damaged state.
 *   <li><b>A voter finds its files missing or damaged:</b> It applies and answers nothing more, and
 *       fetches a snapshot from behind the adoption, as for a damaged state.
 * </ul>
 */
public interface LoadRule {
  LoadRule STANDARD = new LoadRule() {};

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

  /** Tells whether a request may repeat an adoption, which has ended the load. */
  default boolean mayBeAdopted(boolean hasEndedAtAnyCopy) {
    return hasEndedAtAnyCopy;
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
