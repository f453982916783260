package folkmoot.protocol.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import folkmoot.protocol.once.Digest;
import java.util.Optional;

/**
 * What a client says so that repeating its request does nothing twice, whichever gateway it asks.
 *
 * @param name of the header's text
 * @param request of all that is asked: method, route, key and body
 * @param ageMillis of a repetition: at most so long ago the first attempt was sent
 */
public record IdempotencyKey(
    Digest name,
    Digest request,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> ageMillis) {
  public IdempotencyKey(Digest name, Digest request) {
    this(name, request, Optional.empty());
  }
}
