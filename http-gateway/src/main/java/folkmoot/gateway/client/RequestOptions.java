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
 */
public record RequestOptions(
    Duration timeout,
    SessionToken token,
    Optional<IdempotencyKey> key,
    Optional<String> region,
    boolean mayForward,
    boolean isDefaultConcern,
    String trace) {
  /** Returns the options of a request without a session, which any node may answer. */
  public static RequestOptions of(Duration timeout) {
    return of(timeout, true, "");
  }

  public static RequestOptions of(Duration timeout, boolean mayForward, String trace) {
    return new RequestOptions(
        timeout, SessionToken.EMPTY, Optional.empty(), Optional.empty(), mayForward, false, trace);
  }

  public RequestOptions withTimeout(Duration other) {
    return new RequestOptions(other, token, key, region, mayForward, isDefaultConcern, trace);
  }

  public RequestOptions withToken(SessionToken seen) {
    return new RequestOptions(timeout, seen, key, region, mayForward, isDefaultConcern, trace);
  }

  public RequestOptions withKey(Optional<IdempotencyKey> once) {
    return new RequestOptions(timeout, token, once, region, mayForward, isDefaultConcern, trace);
  }

  public RequestOptions withRegion(Optional<String> first) {
    return new RequestOptions(timeout, token, key, first, mayForward, isDefaultConcern, trace);
  }

  public RequestOptions withDefaultConcern(boolean isDefault) {
    return new RequestOptions(timeout, token, key, region, mayForward, isDefault, trace);
  }
}
