package folkmoot.protocol.entity;

import folkmoot.protocol.catalog.VersionPin;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides which code runs while a type has several versions. The simulation breaks each decision.
 */
public interface RolloutRule {
  RolloutRule STANDARD = new RolloutRule() {};

  /** An older worker would take the cents of a newer input for euros. */
  default boolean mayAttempt(Call activity, int ownVersion) {
    return activity.onFailure().code().compatibleWith() <= ownVersion;
  }

  /** Older code stores again the fields of a state that it does not know. */
  default boolean keepsUnknownFields() {
    return true;
  }

  /**
   * Returns the code that hosts a partition: the newest, unless there is a pin. Under a pin it is
   * the pinned version, or else the oldest that is compatible with it. A partition that the pin
   * excepts has the newest compatible one.
   */
  default Optional<OfferedCode> hostCode(
      Collection<OfferedCode> offered, Optional<VersionPin> pin, int partition) {
    if (pin.isEmpty()) return OfferedCode.newest(offered);
    List<OfferedCode> fitting =
        offered.stream().filter(code -> code.serves(pin.get().version())).toList();
    return pin.get().excepts(partition)
        ? OfferedCode.newest(fitting)
        : fitting.stream().min(Comparator.comparingInt(OfferedCode::version));
  }

  /** Any node steps in for a queue that waits, so each turn and each attempt checks the pin. */
  default boolean mayRun(VersionPin pin, int ownVersion, Optional<OfferedCode> ofHost) {
    return ownVersion == pin.version()
        || ofHost.filter(code -> code.version() == ownVersion).isPresent();
  }

  /** A new index would lock the pinned code out. */
  default boolean mayChangeIndexes(VersionPin pin, int ownVersion) {
    return ownVersion == pin.version();
  }
}
