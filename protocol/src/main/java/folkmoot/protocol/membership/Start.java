package folkmoot.protocol.membership;

import java.util.Optional;

/**
 * Names one start of a node on a disk. A disk counts its starts, so a number that goes back or is
 * used twice shows that the data folder was replaced by an older copy.
 *
 * @param id is drawn at each start; empty for a release that draws none
 */
public record Start(String diskId, long incarnation, Optional<Long> id) {
  /** Tells whether this start is on an old copy, given a start that was heard before it. */
  public boolean isOutdatedBy(Start heard) {
    return diskId.equals(heard.diskId) && incarnation <= heard.incarnation && !equals(heard);
  }
}
