package folkmoot.workflow;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Tells how far a run is. */
public interface RunInfo {
  /** Lists the phases of a run. The last three are its ends. */
  enum Phase {
    RUNNING,
    /** It keeps all that arrives, and does nothing until other code or an operator helps. */
    STUCK,
    COMPLETED,
    FAILED,
    CANCELLED;

    public boolean hasEnded() {
      return this != RUNNING && this != STUCK;
    }
  }

  /**
   * Describes a call for which a run waits.
   *
   * @param path its place in the code, such as {@code 2#17/1}
   * @param call its kind and its name, such as {@code run charge}
   * @param until its end, timeout or deadline
   */
  record Wait(String path, String call, Optional<Instant> until) {}

  /**
   * Says why a run is stuck, has failed, or was terminated.
   *
   * @param reason for programs, such as {@code changed_code}, or that of a {@link StepRejected}
   * @param path of the call at which the run is stuck, or empty text
   */
  record Problem(String reason, String path, String text) {}

  String id();

  Phase phase();

  Instant startedAt();

  Optional<Instant> endedAt();

  List<Wait> waits();

  Optional<Problem> problem();

  /**
   * Returns the status, or nothing if the code has set none.
   *
   * @throws IllegalArgumentException if it does not fit
   */
  <S> Optional<S> status(Class<S> statusClass);
}
