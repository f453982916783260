package folkmoot.protocol.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import folkmoot.protocol.Internal;
import folkmoot.protocol.once.Digest;
import java.util.Optional;

/**
 * What a client says so that repeating its request does nothing twice, whichever gateway it asks.
 *
 * @param name of the header's text
 * @param request of all that is asked: method, route, key and body
 * @param ageMillis of a repetition, or of an attempt that was held up: at most so long ago the
 *     first attempt was sent
 * @param stamp the time that all attempts of the call carry, in microseconds since 1970
 * @param ofCaller is true if a caller has chosen the key, and not a client for one call
 * @param lasting is true if such a key is to last its whole lifetime, which needs format 21
 */
public record IdempotencyKey(
    Digest name,
    Digest request,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> ageMillis,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> stamp,
    @Internal @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> ofCaller,
    @Internal @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> lasting) {
  @Internal
  public IdempotencyKey {}

  public IdempotencyKey(
      Digest name, Digest request, Optional<Long> ageMillis, Optional<Long> stamp) {
    this(name, request, ageMillis, stamp, Optional.empty(), Optional.empty());
  }

  public IdempotencyKey(Digest name, Digest request, Optional<Long> ageMillis) {
    this(name, request, ageMillis, Optional.empty());
  }

  public IdempotencyKey(Digest name, Digest request) {
    this(name, request, Optional.empty());
  }

  @Internal
  public IdempotencyKey aged(Optional<Long> millis) {
    return millis.equals(ageMillis)
        ? this
        : new IdempotencyKey(name, request, millis, stamp, ofCaller, lasting);
  }

  @Internal
  public IdempotencyKey stamped(Optional<Long> time) {
    return time.equals(stamp)
        ? this
        : new IdempotencyKey(name, request, ageMillis, time, ofCaller, lasting);
  }

  @Internal
  public IdempotencyKey chosenByCaller() {
    return new IdempotencyKey(name, request, ageMillis, stamp, Optional.of(true), lasting);
  }

  /** Returns it as the key of a caller that lasts its whole lifetime. */
  @Internal
  public IdempotencyKey forItsLifetime() {
    return new IdempotencyKey(
        name, request, ageMillis, stamp, Optional.of(true), Optional.of(true));
  }

  /** Returns it with other digests, and with the same times and marks. */
  @Internal
  public IdempotencyKey with(Digest otherName, Digest otherRequest) {
    return new IdempotencyKey(otherName, otherRequest, ageMillis, stamp, ofCaller, lasting);
  }
}
