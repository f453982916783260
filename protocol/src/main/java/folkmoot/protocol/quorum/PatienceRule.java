package folkmoot.protocol.quorum;

/** Decides whether a catch-up goes on waiting for an answer that is overdue. */
@FunctionalInterface
public interface PatienceRule {
  /**
   * Returns true if the answer still counts when it comes. Else the catch-up begins anew.
   *
   * @param repeats how often the question was repeated
   * @param hasReported whether a report of the member has come since it was last asked, and no part
   *     of another partition
   */
  boolean mayBeOnlyLate(int repeats, boolean hasReported);

  /** Reports wait behind an answer. If they still come after a repeat, there is none on its way. */
  static PatienceRule untilOvertaken() {
    return (repeats, hasReported) -> repeats == 0 || !hasReported;
  }
}
