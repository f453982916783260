package folkmoot.protocol.quorum;

import java.util.Collection;
import java.util.Collections;

/** Decides up to which time expired versions may be removed. */
@FunctionalInterface
public interface LifetimeRule {
  /**
   * Decides when expired versions may leave the disk.
   *
   * @param wallMicros the latest that each member has reported of its clock
   */
  long passed(Collection<Long> wallMicros);

  /** One fast clock removes nothing. */
  static LifetimeRule bySlowestClock() {
    return Collections::min;
  }
}
