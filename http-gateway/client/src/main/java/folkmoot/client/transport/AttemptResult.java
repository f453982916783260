package folkmoot.client.transport;

import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * Says how one attempt of a call has ended. {@link RetryRule} decides what follows from it.
 *
 * @param status of an error, or else 0
 * @param code of an error of a node, or else empty
 * @param outcome {@code not_applied} or {@code unknown} as a node has said, or else empty
 * @param logMillis the time of the partition that has refused a stamp
 */
public record AttemptResult(Kind kind, int status, String code, String outcome, long logMillis) {
  /** Lists the ways in which an attempt can end. */
  public enum Kind {
    SUCCESS,

    /** No node has got the request, for example because the connection was refused. */
    NOT_SENT,

    /** A node may have got the request, but its answer has not come. */
    NO_ANSWER,

    /** A proxy has changed the request, so the answer is about another key or route. */
    WRONG_ANSWER,

    /** A node or a proxy has answered with an error. */
    ERROR,

    /** The error says that the keyspace or the route takes no idempotency key. */
    KEY_NOT_OFFERED,

    /** The error is about a whole bundle, and not about one of its calls. */
    BUNDLE_REFUSED,

    /** The stored answer of a bundle says that no attempt of it takes this call. */
    LEFT_OUT
  }

  public static final AttemptResult SUCCESS = of(Kind.SUCCESS);
  public static final AttemptResult NOT_SENT = of(Kind.NOT_SENT);
  public static final AttemptResult NO_ANSWER = of(Kind.NO_ANSWER);
  public static final AttemptResult WRONG_ANSWER = of(Kind.WRONG_ANSWER);
  public static final AttemptResult LEFT_OUT = of(Kind.LEFT_OUT);

  public static final String NOT_APPLIED = "not_applied";
  public static final String UNKNOWN = "unknown";

  private static final String STAMP_TOO_OLD = "stamp_too_old";
  private static final String STAMP_TOO_NEW = "stamp_too_new";

  private static AttemptResult of(Kind kind) {
    return new AttemptResult(kind, 0, "", "", 0);
  }

  /** Returns an error that refuses neither a stamp nor an idempotency key. */
  public static AttemptResult error(int status, String code, String outcome) {
    return new AttemptResult(Kind.ERROR, status, code, outcome, 0);
  }

  /**
   * Reads an error from the fields of its JSON body.
   *
   * @param texts gives an empty text for a field that is missing
   */
  public static AttemptResult read(
      int status, UnaryOperator<String> texts, ToLongFunction<String> numbers) {
    String code = texts.apply("code");
    boolean refusesKey =
        code.equals("not_offered") && texts.apply("header").equals(RetryRule.KEY_HEADER);
    return new AttemptResult(
        refusesKey ? Kind.KEY_NOT_OFFERED : Kind.ERROR,
        status,
        code,
        texts.apply("outcome"),
        isAboutStamp(code) ? numbers.applyAsLong("logTime") : 0);
  }

  /** Returns this error as the answer to a whole bundle. */
  public AttemptResult ofBundle() {
    return new AttemptResult(Kind.BUNDLE_REFUSED, status, code, outcome, logMillis);
  }

  /** Tells whether this attempt may be applied, now or later. A proxy names no outcome. */
  public boolean mayBeApplied() {
    return switch (kind) {
      case SUCCESS, NO_ANSWER, WRONG_ANSWER -> true;
      case NOT_SENT, LEFT_OUT -> false;
      case ERROR, KEY_NOT_OFFERED, BUNDLE_REFUSED ->
          outcome.isEmpty() ? status >= 500 : outcome.equals(UNKNOWN);
    };
  }

  /** Tells whether another node, or the same one later, may give another status than this one. */
  public static boolean isTemporary(int status) {
    return status == 408 || status == 429 || status >= 500;
  }

  public boolean refusesStamp() {
    return isAboutStamp(code);
  }

  /** Tells whether the stamp is ahead of its partition, whose time will reach it. */
  boolean isStampTooNew() {
    return code.equals(STAMP_TOO_NEW);
  }

  private static boolean isAboutStamp(String code) {
    return code.equals(STAMP_TOO_OLD) || code.equals(STAMP_TOO_NEW);
  }
}
