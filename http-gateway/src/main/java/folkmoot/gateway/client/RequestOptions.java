package folkmoot.gateway.client;

import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.Optional;

/**
 * Says how one operation is to be done.
 *
 * @param token what the caller has seen
 * @param key makes a write take effect once, however often it is sent
 * @param region whose replicas are asked first for a read
 * @param mayForward false if only this node may answer
 * @param isDefaultConcern the caller has not chosen the concern of the write, so it may be raised
 * @param trace names the request in logs; may be empty
 * @param deadline of the request whose steps share the timeout; without it, each has all of it
 */
public record RequestOptions(
    Duration timeout,
    SessionToken token,
    Optional<IdempotencyKey> key,
    Optional<String> region,
    boolean mayForward,
    boolean isDefaultConcern,
    String trace,
    Optional<Deadline> deadline) {
  /** Returns the options of a request without a session, which any node may answer. */
  public static RequestOptions of(Duration timeout) {
    return of(timeout, true, "");
  }

  public static RequestOptions of(Duration timeout, boolean mayForward, String trace) {
    return new RequestOptions(
        timeout,
        SessionToken.EMPTY,
        Optional.empty(),
        Optional.empty(),
        mayForward,
        false,
        trace,
        Optional.empty());
  }

  /** Gives a step a time of its own, whatever is left of the deadline. */
  public RequestOptions withTimeout(Duration other) {
    return new RequestOptions(
        other, token, key, region, mayForward, isDefaultConcern, trace, Optional.empty());
  }

  public RequestOptions withDeadline(Deadline shared) {
    return new RequestOptions(
        timeout, token, key, region, mayForward, isDefaultConcern, trace, Optional.of(shared));
  }

  /** Makes all steps with the result share the timeout, unless they have a deadline already. */
  RequestOptions forSeveralSteps() {
    return deadline.isPresent() ? this : withDeadline(new Deadline());
  }

  public RequestOptions withToken(SessionToken seen) {
    return new RequestOptions(
        timeout, seen, key, region, mayForward, isDefaultConcern, trace, deadline);
  }

  public RequestOptions withKey(Optional<IdempotencyKey> once) {
    return new RequestOptions(
        timeout, token, once, region, mayForward, isDefaultConcern, trace, deadline);
  }

  public RequestOptions withRegion(Optional<String> first) {
    return new RequestOptions(
        timeout, token, key, first, mayForward, isDefaultConcern, trace, deadline);
  }

  public RequestOptions withDefaultConcern(boolean isDefault) {
    return new RequestOptions(timeout, token, key, region, mayForward, isDefault, trace, deadline);
  }
}
