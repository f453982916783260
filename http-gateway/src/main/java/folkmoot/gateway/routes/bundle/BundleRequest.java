package folkmoot.gateway.routes.bundle;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.client.transport.CallTraces;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.entities.EntityRoute;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import java.time.Duration;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Holds a bundle as it has arrived, over HTTP or from the embedded client.
 *
 * @param key empty for reads
 * @param ageMillis since the first attempt, as the client says
 * @param traces the entries of {@link CallTraces}, not yet checked
 * @param callers the code of the client, by the types of entities
 */
record BundleRequest(
    List<Bundle.Item> items,
    BitSet done,
    Duration timeout,
    Optional<IdempotencyKey> key,
    long ageMillis,
    Map<Integer, String> traces,
    Map<String, Operation.Ask.Caller> callers) {
  private static final List<String> PARAMETERS = List.of("timeout", "done");
  private static final Pattern DONE = Pattern.compile("([0-9a-fA-F]{2}){1,32}");

  /** Returns the kind of the bundles that a route takes. */
  static Bundle.Kind kind(Route route) {
    if (route == Route.READ_BUNDLE) return Bundle.Kind.READS;
    if (route == Route.COMMAND_BUNDLE) return Bundle.Kind.COMMANDS;
    return route == Route.WRITE_BUNDLE ? Bundle.Kind.WRITES : Bundle.Kind.APPENDS;
  }

  /** The embedded client never gives one key to two bundles, so its calls need no digest. */
  static BundleRequest of(Bundle.Attempt attempt, GatewaySettings.Waits waits) throws BadRequest {
    long millis = Math.min(attempt.timeoutMillis(), waits.maxTimeout().toMillis());
    return new BundleRequest(
        attempt.bundle().items(),
        attempt.done(),
        Duration.ofMillis(millis),
        attempt.bundle().kind() == Bundle.Kind.READS
            ? Optional.empty()
            : Optional.of(
                Idempotency.ofBundle(
                    attempt.key(),
                    new byte[0],
                    attempt.ageMillis(),
                    millis,
                    Optional.of(attempt.stamp()).filter(stamp -> stamp > 0))),
        attempt.ageMillis(),
        attempt.traces(),
        EntityRoute.callers(attempt.typeVersions()));
  }

  static BundleRequest of(RequestInfo request, Body body, GatewaySettings.Waits waits)
      throws BadRequest {
    Duration timeout = Parameters.of(request.target(), PARAMETERS, waits).timeout();
    request.conditions().requireNone();
    if (request.sessionToken().isPresent())
      throw BadRequest.bad("A call with X-Session-Token is sent alone", "invalid_header");
    Bundle.Kind kind = kind(request.route());
    if (kind == Bundle.Kind.READS) Idempotency.requireNone(request);
    byte[] bytes = body.bytes(Bundle.MAX_BYTES, "Bundle");
    List<Bundle.Item> items;
    try {
      items = BundleCodec.read(kind, bytes);
    } catch (IllegalArgumentException malformed) {
      throw BadRequest.bad(malformed.getMessage(), "invalid_bundle");
    }
    long ageMillis = Idempotency.attemptAge(request).orElse(0L);
    return new BundleRequest(
        items,
        done(request.target().parameters().get("done"), items.size()),
        timeout,
        kind == Bundle.Kind.READS
            ? Optional.empty()
            : Optional.of(
                Idempotency.marked(
                    Idempotency.ofBundle(
                        request.idempotencyKey().orElse(""),
                        bytes,
                        ageMillis,
                        timeout.toMillis(),
                        Idempotency.stamp(request)),
                    request)),
        ageMillis,
        request.headers().apply("x-call-traces").map(CallTraces::read).orElse(Map.of()),
        EntityRoute.callers(EntityRoute.typeVersions(request)));
  }

  private static BitSet done(String text, int calls) throws BadRequest {
    if (text == null) return new BitSet();
    if (!DONE.matcher(text).matches())
      throw BadRequest.bad("done must be 1 to 32 bytes in hexadecimal digits", "invalid_bundle");
    BitSet done = BitSet.valueOf(HexFormat.of().parseHex(text));
    if (done.length() > calls)
      throw BadRequest.bad(
          "done has a bit for call " + done.length() + " of " + calls, "invalid_bundle");
    if (done.cardinality() == calls)
      throw BadRequest.bad("done has a bit for every call of the bundle", "invalid_bundle");
    return done;
  }
}
