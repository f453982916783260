package folkmoot.gateway.routes.common;

import folkmoot.client.transport.BodyDigest;
import folkmoot.client.transport.RetryRule;
import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.TextRule;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.once.Digest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * What an {@code Idempotency-Key} stands for: method, route, key, the body, and the conditions as
 * they are written. How many copies are awaited, and for how long, is not part of it; nor is which
 * of the two paths to a key of {@code default} was taken, since both are one route. Keyspaces and
 * partitions are not either: the group that keeps the data remembers the key, and no other knows of
 * it.
 */
public final class Idempotency {
  /** Characters of the header, which are ASCII. */
  static final int MAX_LENGTH = 255;

  private static final TextRule KEY = new TextRule("[!-~]", "[!-~]", MAX_LENGTH);

  private static final Pattern AGE = Pattern.compile("[0-9]{1,12}");

  private static final Pattern STAMP = Pattern.compile("[1-9][0-9]{0,17}");

  private static final String NEW_KEY =
      ". Once the cause is gone, send the call with a new Idempotency-Key";

  private Idempotency() {}

  /**
   * Returns the key of a request, if it has one. Under a lasting key, a repetition may spell its
   * body {@linkplain BodyDigest in another way}.
   *
   * @param target what the route is about: the key, or empty
   */
  public static Optional<IdempotencyKey> of(
      RequestInfo request, String route, String target, byte[] body) throws BadRequest {
    return of(request, route, target, body, UnaryOperator.identity());
  }

  /**
   * Does the same for a request that asks more than its JSON says.
   *
   * @param withRest returns all that is asked, with the given bytes in the place of the JSON
   */
  public static Optional<IdempotencyKey> of(
      RequestInfo request, String route, String target, byte[] json, UnaryOperator<byte[]> withRest)
      throws BadRequest {
    IdempotencyKey key = ofBytes(request, route, target, withRest.apply(json)).orElse(null);
    if (key == null) return Optional.empty();
    Function<byte[], Digest> digestWith =
        content -> digest(request, route, target, withRest.apply(content));
    return Optional.of(key.with(key.name(), orAlike(request, key.request(), json, digestWith)));
  }

  /** Does the same for the exact bytes of the body. */
  public static Optional<IdempotencyKey> ofBytes(
      RequestInfo request, String route, String target, byte[] body) throws BadRequest {
    if (request.idempotencyKey().isEmpty()) return Optional.empty();
    String text = request.idempotencyKey().get();
    requireVisible(text);
    return Optional.of(
        new IdempotencyKey(Digest.of(utf8(text)), digest(request, route, target, body)));
  }

  private static Digest digest(RequestInfo request, String route, String target, byte[] body) {
    byte[] method = utf8(request.method());
    return request.conditions().areNone()
        ? Digest.of(method, utf8(route), utf8(target), body)
        : Digest.of(method, utf8(route), utf8(target), body, utf8(request.conditions().text()));
  }

  /**
   * Lets the digest of a request with a lasting key also match other spellings of its JSON.
   *
   * @param digestWith digests the request with other bytes in the place of the JSON
   */
  public static Digest orAlike(
      RequestInfo request, Digest exact, byte[] json, Function<byte[], Digest> digestWith)
      throws BadRequest {
    if (!request.hasLastingKeys() || !isOfCaller(request)) return exact;
    Optional<String> given = request.headers().apply("x-body-digest");
    if (given.flatMap(KEY::fault).isPresent())
      throw BadRequest.bad(
          BodyDigest.HEADER + " must be 1 to " + MAX_LENGTH + " visible ASCII characters",
          "invalid_header");
    return given
        .or(() -> BodyDigest.of(json))
        .map(content -> exact.orAlike(digestWith.apply(utf8(content))))
        .orElse(exact);
  }

  /** Adds to the key of a request who has chosen it, and so how long a partition keeps it. */
  public static IdempotencyKey marked(IdempotencyKey key, RequestInfo request) {
    if (!isOfCaller(request)) return key;
    return request.hasLastingKeys() ? key.forItsLifetime() : key.chosenByCaller();
  }

  /**
   * Returns the milliseconds since the first attempt, if the request says that it is a repetition.
   */
  public static Optional<Long> attemptAge(RequestInfo request) throws BadRequest {
    if (request.idempotencyKey().isEmpty()) return Optional.empty();
    Optional<String> age = request.headers().apply("x-attempt-age");
    if (age.isPresent() && !AGE.matcher(age.get()).matches())
      throw BadRequest.bad(
          "X-Attempt-Age must be a whole number of milliseconds, of at most 12 digits",
          "invalid_header");
    return age.map(Long::parseLong);
  }

  /** Returns the stamp of the call, if the request has one. */
  public static Optional<Long> stamp(RequestInfo request) throws BadRequest {
    Optional<String> stamp = request.headers().apply("x-call-stamp");
    if (stamp.isPresent() && !STAMP.matcher(stamp.get()).matches())
      throw BadRequest.bad(
          "X-Call-Stamp must be the microseconds since 1970: a whole number above 0, of at most 18 digits",
          "invalid_header");
    return stamp.map(Long::parseLong);
  }

  /** Adds the stamp of the request to its key. */
  public static Optional<IdempotencyKey> withStamp(
      Optional<IdempotencyKey> key, RequestInfo request) throws BadRequest {
    return key.isEmpty() ? key : Optional.of(key.get().stamped(stamp(request)));
  }

  /**
   * Adds the marks, the stamp, and the age of a repetition. Its timeout stands for the delays that
   * no node can see.
   */
  static Optional<IdempotencyKey> withTimes(
      Optional<IdempotencyKey> key, RequestInfo request, Duration timeout) throws BadRequest {
    // The age of a request that may wait, such as one for a lock, does not count.
    Optional<Long> age =
        attemptAge(request)
            .filter(any -> request.route().fitsInLine())
            .map(millis -> millis + timeout.toMillis());
    return withStamp(key, request).map(first -> marked(first.aged(age), request));
  }

  /** Tells whether a request has a key that none of our clients has made for a single call. */
  public static boolean isOfCaller(RequestInfo request) {
    return request
        .idempotencyKey()
        .filter(key -> !key.startsWith(RetryRule.OWN_KEY_PREFIX))
        .isPresent();
  }

  /**
   * Adds to an error that is stored under the key of a caller that another try needs a new key. The
   * text of a rejection is that of the user's handler, and stays as it is.
   */
  static byte[] withAdvice(RequestInfo request, byte[] error) {
    if (!isOfCaller(request)) return error;
    try {
      Map<String, byte[]> fields = JsonParts.fields(error);
      String code = fields.containsKey("code") ? JsonParts.string(fields.get("code")) : "";
      if (!RetryRule.STORED_ERRORS.contains(code) || code.equals("command_rejected")) return error;
      JsonWriter advised = new JsonWriter(error.length + NEW_KEY.length());
      fields.forEach((name, value) -> {
        if (name.equals("error")) advised.field(name, JsonParts.string(value) + NEW_KEY);
        else advised.raw(name, value);
      });
      return advised.toBytes();
    } catch (IllegalArgumentException ofPlugIn) {
      return error;
    }
  }

  /** Returns the key of a bundle. */
  public static IdempotencyKey ofBundle(
      String text, byte[] body, long ageMillis, long timeoutMillis, Optional<Long> stamp)
      throws BadRequest {
    requireVisible(text);
    return new IdempotencyKey(
        Digest.of(utf8(text)),
        Digest.of(body),
        ageMillis == 0 ? Optional.empty() : Optional.of(ageMillis + timeoutMillis),
        stamp);
  }

  /** Refuses one where there is nothing to repeat. */
  public static void requireNone(RequestInfo exchange) throws BadRequest {
    if (exchange.idempotencyKey().isPresent())
      throw BadRequest.bad(
          "Idempotency-Key is for PUT, DELETE and POST", "invalid_idempotency_key");
  }

  private static void requireVisible(String text) throws BadRequest {
    if (text.equals(RequestInfo.TWICE))
      throw BadRequest.bad("Idempotency-Key comes twice", "invalid_idempotency_key");
    Optional<String> fault = KEY.fault(text);
    if (fault.isPresent())
      throw BadRequest.bad(
          "Idempotency-Key "
              + fault.get()
              + ": allowed are 1 to "
              + MAX_LENGTH
              + " visible ASCII characters",
          "invalid_idempotency_key");
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
