package folkmoot.client;

import folkmoot.client.tracing.TraceContext;
import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.BodyDigest;
import folkmoot.client.transport.Repeat;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Describes what a call asks, for all its attempts.
 *
 * @param repeat if it is {@code WITH_KEY} and the headers have no key, the client makes one
 * @param place the data that it is about; such a call may be a line of a multi request
 * @param takesTimeout true if the client adds the parameter {@code timeout}
 */
record Call(
    String method,
    String path,
    Map<String, String> headers,
    String body,
    Repeat repeat,
    Optional<Place> place,
    boolean takesTimeout,
    Tracing.Span span) {
  Call(
      String method,
      String path,
      Map<String, String> headers,
      String body,
      Repeat repeat,
      Optional<Place> place,
      boolean takesTimeout) {
    this(method, path, headers, body, repeat, place, takesTimeout, Tracing.Span.NONE);
  }

  /** Names a keyspace, and a key in it if the call is about one partition. */
  record Place(String keyspace, Optional<String> key) {}

  static final Optional<Place> SERVICES = Optional.of(new Place("_services", Optional.empty()));

  private static final List<String> METHODS = List.of("GET", "PUT", "POST", "PATCH", "DELETE");
  private static final Pattern TAKES_KEY =
      Pattern.compile(
          "/key/|/v1/keyspaces/[^/?]+/(keys|batch|txn|streams|entities)|/v1/(locks|streams|consumers|sagas)");

  /** Makes a call about data. */
  static Call of(String method, String path, String body, Optional<Place> place) {
    return new Call(
        method,
        path,
        Map.of(),
        body,
        method.equals("GET") ? Repeat.READ : Repeat.WITH_KEY,
        place,
        true);
  }

  /** Makes a change that takes no idempotency key. */
  static Call admin(String method, String path, String body) {
    return new Call(method, path, Map.of(), body, Repeat.NEVER, Optional.empty(), true);
  }

  /** Makes a call of a route that the user names. */
  static Call any(String method, String path, String body) {
    String upper = method.toUpperCase(Locale.ROOT);
    if (!METHODS.contains(upper))
      throw FolkmootException.refused(
          "invalid_call", "The method is " + method + ": allowed are " + METHODS, null);
    requirePath(path);
    Repeat ofWrite = TAKES_KEY.matcher(path).lookingAt() ? Repeat.WITH_KEY : Repeat.NEVER;
    return new Call(
        upper,
        path,
        Map.of(),
        Text.wellFormed(body),
        upper.equals("GET") ? Repeat.READ : ofWrite,
        Optional.empty(),
        false);
  }

  Call withHeader(String name, String value) {
    Map<String, String> more = new HashMap<>(headers);
    more.put(name, Text.header(name, value));
    return new Call(method, path, more, body, repeat, place, takesTimeout, span);
  }

  Call withParameter(String name, Object value) {
    return new Call(
        method,
        Text.withParameter(path, name, value),
        headers,
        body,
        repeat,
        place,
        takesTimeout,
        span);
  }

  Call repeated(Repeat how) {
    return new Call(method, path, headers, body, how, place, takesTimeout, span);
  }

  /**
   * Returns it as the work of a span.
   *
   * @param needsAll false if the node has no use for the tracestate and the baggage
   */
  Call in(Tracing.Span own, boolean needsAll) {
    Map<String, String> more = new HashMap<>(headers);
    own.context().ifPresent(context -> more.putAll(context.headers()));
    if (!needsAll) {
      more.remove(TraceContext.STATE_HEADER);
      more.remove(TraceContext.BAGGAGE_HEADER);
    }
    return new Call(method, path, more, body, repeat, place, takesTimeout, own);
  }

  /** Returns about how many bytes it keeps in the heap. */
  int bytes() {
    int bytes = path.length() + body.length();
    for (String value : headers.values()) bytes += value.length();
    return bytes;
  }

  /**
   * A lock may wait. A very long path, or a header that no line takes, would spoil the other lines.
   */
  boolean fitsInLine() {
    return place.isPresent()
        && !headers.containsKey(BodyDigest.HEADER)
        && !path.startsWith("/v1/locks/")
        && path.length() < 8192;
  }

  private static void requirePath(String path) {
    if (!path.startsWith("/")) throw invalidPath("it must begin with /");
    Optional<String> fault = Text.invisibleCharacter(path);
    if (fault.isPresent()) throw invalidPath(fault.get() + ", and needs a percent-escape");
    String base = "http://node";
    int unescaped;
    try {
      unescaped = new URI(base + path).getRawFragment() == null ? -1 : path.indexOf('#');
    } catch (URISyntaxException malformed) {
      unescaped = Math.max(0, malformed.getIndex() - base.length());
    }
    if (unescaped >= 0)
      throw invalidPath("character " + (unescaped + 1) + " needs a percent-escape");
  }

  private static FolkmootException invalidPath(String fault) {
    return FolkmootException.refused("invalid_call", "The path is not valid: " + fault, null);
  }
}
