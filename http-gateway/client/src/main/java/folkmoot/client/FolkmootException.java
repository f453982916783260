package folkmoot.client;

import folkmoot.client.transport.AnswerCheck;
import folkmoot.client.transport.Response;
import folkmoot.workflow.run.RunRefusal;

/** Says why a call has failed, and whether a write may have been applied all the same. */
public final class FolkmootException extends RuntimeException {
  private static final long serialVersionUID = 1;

  static final String TOO_MANY_CALLS = "too_many_calls";

  /** Tells what became of a write that has failed. */
  public enum Outcome {
    /** Nothing was written. */
    NOT_APPLIED,
    /** The write may be applied, now or later. */
    UNKNOWN
  }

  private final int status;
  private final String code;
  private final Outcome outcome;
  private final String reason;
  private final String key;
  private final String changeId;
  private final long oldest;

  FolkmootException(int status, String code, String message, Outcome outcome, Throwable cause) {
    this(status, code, message, outcome, cause, "", "", "", 0);
  }

  private FolkmootException(
      int status,
      String code,
      String message,
      Outcome outcome,
      Throwable cause,
      String reason,
      String key,
      String changeId,
      long oldest) {
    super(message, cause);
    this.status = status;
    this.code = code;
    this.outcome = outcome;
    this.reason = reason;
    this.key = key;
    this.changeId = changeId;
    this.oldest = oldest;
  }

  /** The client itself refuses a call. */
  static FolkmootException refused(String code, String message, Throwable cause) {
    return new FolkmootException(0, code, message, Outcome.NOT_APPLIED, cause);
  }

  static FolkmootException closed() {
    return refused("closed", "The client is closed", null);
  }

  static FolkmootException tooManyCalls(String limit) {
    return refused(TOO_MANY_CALLS, limit + ": wait for some to end", null);
  }

  static FolkmootException notSentInTime() {
    return refused("no_answer", "The call has waited behind others until its timeout", null);
  }

  /** A stamp is too old, and an earlier attempt may have been applied. */
  static FolkmootException forgotten() {
    return new FolkmootException(
        504,
        "idempotency_key_forgotten",
        "The partition may have forgotten an earlier attempt",
        Outcome.UNKNOWN,
        null);
  }

  static FolkmootException noAnswer(Throwable cause) {
    return refused("no_answer", "No node has answered: " + cause, cause);
  }

  static FolkmootException invalidAnswer(int status, String message) {
    return new FolkmootException(status, AnswerCheck.CODE, message, Outcome.NOT_APPLIED, null);
  }

  static FolkmootException of(Response response) {
    return of(response.status(), Fields.orNone(response.body()));
  }

  static FolkmootException of(int status, Fields body) {
    String error = body.text("error");
    String detail = body.text("detail");
    return new FolkmootException(
        status,
        body.has("code") ? body.text("code") : "http_" + status,
        (error.isEmpty() ? "The status is " + status : error)
            + (detail.isEmpty() ? "" : ": " + detail),
        Outcome.NOT_APPLIED,
        null,
        body.text("reason"),
        "",
        "",
        body.json("oldest").matches("[0-9]{1,18}") ? body.number("oldest") : 0);
  }

  /** Returns a rejection by a run as an error of its own, if it is one. */
  FolkmootException ofRun() {
    return RunRefusal.Reason.of(reason)
        .filter(_ -> code.equals("command_rejected"))
        .map(why ->
            new FolkmootException(why.status(), reason, super.getMessage(), outcome, getCause()))
        .orElse(this);
  }

  /** Says that a run has ended without a result. */
  static FolkmootException ofEnd(String code, String message, String reason) {
    return new FolkmootException(409, code, message, Outcome.NOT_APPLIED, null, reason, "", "", 0);
  }

  FolkmootException withUnknownOutcome() {
    return new FolkmootException(
        status,
        code,
        super.getMessage(),
        Outcome.UNKNOWN,
        getCause(),
        reason,
        key,
        changeId,
        oldest);
  }

  /** Names the value that could not be read. The id is empty unless a watch has met it. */
  FolkmootException at(String itsKey, String itsId) {
    String place = "Key \"" + itsKey + (itsId.isEmpty() ? "\": " : "\", change " + itsId + ": ");
    return new FolkmootException(
        status,
        code,
        place + super.getMessage(),
        outcome,
        getCause(),
        reason,
        itsKey,
        itsId,
        oldest);
  }

  /** Returns the key, entity or stream whose value could not be read; else an empty text. */
  public String key() {
    return key;
  }

  /**
   * Returns the {@link Change#id} of the value that a watch could not read; else an empty text. A
   * watch that begins after it goes on with the next change. For an event, it is the version if one
   * stream is read, and else the position.
   */
  public String changeId() {
    return changeId;
  }

  /**
   * Returns the version, position or number from which a read of events can go on after {@code
   * compacted}; else 0. A read that takes the last event that it has, begins after one less.
   */
  public long oldest() {
    return oldest;
  }

  /** Returns the HTTP status of the answer that has the {@link #code}; 0 if there was none. */
  public int status() {
    return status;
  }

  /**
   * Returns the {@code code} of the last answer, or of the failure that has taken most of the time
   * if the call has run out of it. The client's own are {@code no_answer}, {@code closed}, {@code
   * too_many_calls}, {@code invalid_value}, {@code invalid_call}, {@code invalid_answer}, {@code
   * conflict} and {@code timeout}.
   */
  public String code() {
    return code;
  }

  /**
   * Returns the {@code reason} of that answer, such as that for which an entity has rejected a
   * command; else an empty text.
   */
  public String reason() {
    return reason;
  }

  /** Returns the outcome of all attempts together. That of a read is {@code NOT_APPLIED}. */
  public Outcome outcome() {
    return outcome;
  }

  @Override
  public String getMessage() {
    return super.getMessage()
        + " ("
        + code
        + (outcome == Outcome.UNKNOWN ? ", outcome unknown)" : ")");
  }
}
