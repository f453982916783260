package folkmoot.node.time;

import folkmoot.protocol.Internal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The two clocks of a node; under simulation both are virtual. */
public interface Clock {
  /** Monotonic, from an arbitrary origin; only differences mean anything. */
  long nanos();

  /** Milliseconds since 1970; may jump. For entries and people, never for decisions. */
  long wallMillis();

  /** The same in microseconds, as exactly as the clock has it. */
  default long wallMicros() {
    return wallMillis() * 1000;
  }

  /**
   * Returns a clock that follows each jump of the machine by more than 10 s at once, if this one
   * hides some.
   */
  default Clock raw() {
    return this;
  }

  /** Tells whether the wall clock of the machine is known to be wrong, and is not the one shown. */
  @Internal
  default boolean isCorrected() {
    return false;
  }

  /** Returns by how much a lifetime that begins now must be longer, since the time may be later. */
  @Internal
  default long doubtMillis() {
    return 0;
  }

  /** Is false for a moment after a start or a jump, until the node has compared its clock. */
  @Internal
  default boolean mayDate() {
    return true;
  }

  static Clock system() {
    return new Clock() {
      @Override
      public long nanos() {
        return System.nanoTime();
      }

      @Override
      public long wallMillis() {
        return System.currentTimeMillis();
      }

      @Override
      public long wallMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
      }
    };
  }
}
