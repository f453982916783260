package folkmoot.protocol.hold;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lists what stops the use of keys in a partition, and what others may still ask it for.
 *
 * @param holds oldest first
 */
public record HoldState(
    List<OpenHold> holds, List<Decision> decisions, Optional<OpenFreeze> freeze) {
  public static final HoldState NONE = new HoldState(List.of(), List.of(), Optional.empty());

  /**
   * Describes a hold without its share.
   *
   * @param home empty at the home itself
   * @param sinceMillis the log time of its entry
   */
  public record OpenHold(
      HoldId id,
      Optional<HoldRef> home,
      String coordinator,
      long sinceMillis,
      int patienceMillis,
      Set<String> keys) {}

  /** Describes a freeze, which its leader ends at a log time. */
  public record OpenFreeze(HoldId id, long untilMillis) {}

  public boolean isEmpty() {
    return holds.isEmpty() && decisions.isEmpty() && freeze.isEmpty();
  }
}
