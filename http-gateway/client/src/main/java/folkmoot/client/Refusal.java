package folkmoot.client;

import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.Response;
import java.util.Set;

/** Says what an answer with an error means for the attempts of a call. */
record Refusal(Response response, FolkmootException error, Fields body) {
  /** The log gives these answers, and remembers them with the idempotency key. */
  private static final Set<String> REMEMBERED =
      Set.of(
          "precondition_failed",
          "version_mismatch",
          "stream_erased",
          "not_an_integer",
          "out_of_range",
          "not_comparable",
          "results_too_large",
          "lock_lost",
          "command_rejected",
          "handler_failed");

  static Refusal of(Response response) {
    return new Refusal(response, FolkmootException.of(response), Fields.orNone(response.body()));
  }

  /** Tells whether this attempt may be applied. A proxy says nothing of the outcome. */
  boolean isUncertain() {
    String outcome = body.text("outcome");
    return outcome.isEmpty() ? response.status() >= 500 : outcome.equals("unknown");
  }

  boolean isOfStamp() {
    return CallStamps.isRefusal(error.code());
  }

  /** Lets a stamp learn from this refusal of it, and tells whether another attempt can succeed. */
  boolean corrects(CallStamps.Stamp stamp, String partition, boolean mayBeApplied) {
    return stamp.onRefusal(partition, error.code(), body.number(CallStamps.LOG_TIME), mayBeApplied);
  }

  /** Tells whether it holds for all attempts with the same idempotency key. */
  boolean isRemembered() {
    return REMEMBERED.contains(error.code());
  }

  /** Tells whether another attempt may get another answer. */
  boolean mayPass() {
    return Backoff.mayPass(response.status()) && !error.code().equals("idempotency_key_forgotten");
  }
}
