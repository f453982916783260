package folkmoot.protocol.once;

import folkmoot.protocol.Internal;
import java.util.Optional;

/** Decides whether a write of a session is applied: at most once (thesis §6.3). */
public interface SessionRule {
  /** What is to be done with a write. */
  enum Verdict {
    /** It is applied. */
    APPLY,
    /** It was: its result is told again. */
    REPEAT,
    /** Whether it was applied is no longer known, and nobody asks. */
    FORGOTTEN,
    /** Whether it was applied cannot be known. */
    NO_SESSION
  }

  /**
   * Judges a write.
   *
   * @param open the session is known
   * @param lowest the highest of all {@link Turn#lowest()} that were applied in it
   * @param answered the result of this sequence is remembered
   */
  Verdict judge(boolean open, long lowest, boolean answered, Turn turn);

  /** The results below this sequence are no longer needed. */
  long neededFrom(long lowest);

  /**
   * What whoever asks again is told.
   *
   * @param first what applying it came to
   * @param index of the entry that asks again
   */
  Outcome repeated(Outcome first, long index);

  /**
   * True if a session takes the writes of a client. To others it is not known.
   *
   * @param owner of the session, empty if it has none
   * @param clientId who asked for the write
   */
  default boolean takes(Optional<String> owner, String clientId) {
    return owner.isEmpty() || owner.get().equals(clientId);
  }

  /**
   * True if a session may be closed to make room for one that is opened.
   *
   * @param owner of the session, empty if it has none
   * @param opening the owner of the one that is opened, empty if it has none
   */
  default boolean makesRoom(Optional<String> owner, Optional<String> opening) {
    return owner.equals(opening);
  }

  /** Returns the limits that a leader writes into the entry that opens a session. */
  @Internal
  default Keeping keeping(Keeping configured) {
    return configured;
  }

  /** As the thesis has it; and an unknown session applies nothing. */
  static SessionRule paper() {
    return new SessionRule() {
      @Override
      public Verdict judge(boolean open, long lowest, boolean answered, Turn turn) {
        if (!open) return Verdict.NO_SESSION;
        if (answered) return Verdict.REPEAT;
        return turn.sequence() < lowest ? Verdict.FORGOTTEN : Verdict.APPLY;
      }

      @Override
      public long neededFrom(long lowest) {
        return lowest;
      }

      @Override
      public Outcome repeated(Outcome first, long index) {
        return first;
      }
    };
  }
}
