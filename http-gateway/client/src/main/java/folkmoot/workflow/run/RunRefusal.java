package folkmoot.workflow.run;

import folkmoot.entity.Effect;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Rejects a command of a run or a schedule. Clients get its reason as their error code. */
public final class RunRefusal extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Lists the reasons, with their HTTP statuses. */
  public enum Reason {
    NO_RUN(404),
    RUN_EXISTS(409),
    RUN_ENDED(409),
    NO_SUCH_STEP(409),
    STEP_OPEN(409),
    UNSAFE_REWIND(409),
    UNKNOWN_SIGNAL(400),
    INVALID_VALUE(400),
    INVALID_SCHEDULE(400),
    TOO_LARGE(413),
    TOO_MANY_SIGNALS(429);

    private final int status;

    Reason(int status) {
      this.status = status;
    }

    public static Optional<Reason> of(String code) {
      return Stream.of(values()).filter(reason -> reason.code().equals(code)).findFirst();
    }

    public String code() {
      return name().toLowerCase(Locale.ROOT);
    }

    public int status() {
      return status;
    }
  }

  private final Reason reason;

  RunRefusal(Reason reason, String text) {
    super(text, null, false, false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }

  <S> Effect<S, Void> effect() {
    return Effect.reject(reason.code(), getMessage());
  }
}
