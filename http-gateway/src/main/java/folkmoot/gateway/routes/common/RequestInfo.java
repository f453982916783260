package folkmoot.gateway.routes.common;

import folkmoot.gateway.client.Deadline;
import folkmoot.protocol.catalog.Keyspace;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.RawRequestURI;

/**
 * One request as the routes see it.
 *
 * @param method with HEAD as GET: the server leaves out the body of the response
 * @param route that the path matches
 * @param requestId echoed or made
 * @param notOffered the first header that only some keyspaces take
 * @param forward the value of {@code X-Forward}
 * @param idempotencyKey the value of {@code Idempotency-Key}, or {@link #TWICE}
 * @param sessionToken the value of {@code X-Session-Token}, or {@link #TWICE}
 * @param conditions the values of {@code If-Match} and {@code If-None-Match}
 * @param lastEventId the value of {@code Last-Event-ID}
 * @param form how its body is written
 * @param page the web page that it comes from, if a browser names one
 * @param address of the client, if the server tells it
 * @param clearance what it may do
 * @param headers the value of any header, by its name in lower case
 * @param isClosed tells whether the client has closed its connection
 * @param deadline that all its steps share
 * @param keyspace that it is about, once that is known
 * @param traceContext of its span, if it is a command or starts a saga
 * @param hasLastingKeys true if the cluster had format 21 when it arrived
 */
public record RequestInfo(
    String method,
    Target target,
    Route route,
    String requestId,
    Optional<String> notOffered,
    Optional<String> forward,
    Optional<String> idempotencyKey,
    Optional<String> sessionToken,
    Conditions conditions,
    Optional<String> lastEventId,
    ContentForm form,
    Optional<OriginRule.Page> page,
    Optional<InetAddress> address,
    Clearance clearance,
    Function<String, Optional<String>> headers,
    BooleanSupplier isClosed,
    Deadline deadline,
    Optional<Keyspace> keyspace,
    Optional<String> traceContext,
    boolean hasLastingKeys) {

  /** Stands for a header that comes twice. No header can have this value. */
  static final String TWICE = "\n";

  /** The server gives each request this attribute. */
  public static final AttributeKey<BooleanSupplier> IS_CLOSED =
      AttributeKey.create("is-closed", BooleanSupplier.class);

  /** Headers that only some keyspaces take. The others refuse them. */
  static final List<String> NOT_OFFERED = List.of("X-Causal-Context");

  private static final int MAX_REQUEST_ID = 128;
  private static final Pattern MINIMAL =
      Pattern.compile("(?i)(^|,)\\s*return\\s*=\\s*\"?minimal\"?\\s*($|[,;])");

  public static RequestInfo of(HttpRequest request, RequestIds ids, boolean hasLastingKeys) {
    String requestId = null;
    Optional<TraceParent> trace = Optional.empty();
    String rawTarget = "/";
    Optional<String> notOffered = Optional.empty();
    Optional<String> forward = Optional.empty();
    Optional<String> idempotencyKey = Optional.empty();
    Optional<String> sessionToken = Optional.empty();
    Conditions conditions = Conditions.NONE;
    Optional<String> lastEventId = Optional.empty();
    String compression = null;
    String origin = null;
    HttpHeader host = null;
    String requestedMethod = "";
    for (HttpHeader header : request.getHeaders()) {
      switch (header.lowercaseName()) {
        case "raw-request-uri" -> {
          // A client may send a header of this name, too; the type tells Pekko HTTP's own.
          if (header instanceof RawRequestURI requestLine) rawTarget = requestLine.uri();
        }
        case "x-request-id" -> requestId = header.value();
        case TraceParent.HEADER -> trace = TraceParent.parse(header.value());
        case "x-forward" -> forward = Optional.of(header.value());
        case "idempotency-key" ->
            idempotencyKey = Optional.of(idempotencyKey.isPresent() ? TWICE : header.value());
        case "x-session-token" ->
            sessionToken = Optional.of(sessionToken.isPresent() ? TWICE : header.value());
        case "if-match" -> conditions = conditions.match(header.value());
        case "last-event-id" -> lastEventId = Optional.of(header.value());
        case "content-encoding" -> {
          String value = header.value();
          if (!value.isEmpty() && !value.equalsIgnoreCase("identity")) compression = value;
        }
        case "origin" -> origin = origin == null ? header.value() : origin + ", " + header.value();
        case "host" -> host = header;
        case "access-control-request-method" -> requestedMethod = header.value();
        case "if-none-match" -> conditions = conditions.noneMatch(header.value());
        default -> {
          if (notOffered.isEmpty()) notOffered = notOffered(header.lowercaseName());
        }
      }
    }
    String method = request.method().name();
    Target target = Target.of(rawTarget);
    return new RequestInfo(
        method.equals("HEAD") ? "GET" : method,
        target,
        Route.of(method, target.path()),
        echoable(requestId) ? requestId : trace.map(TraceParent::requestId).orElseGet(ids::next),
        notOffered,
        forward,
        idempotencyKey,
        sessionToken,
        conditions,
        lastEventId,
        ContentForm.of(compression, request.entity().getContentType()),
        origin == null
            ? Optional.empty()
            : Optional.of(
                new OriginRule.Page(origin, host == null ? "" : host.value(), requestedMethod)),
        request.getAttribute(AttributeKeys.remoteAddress).flatMap(RemoteAddress::getAddress),
        new Clearance(),
        name -> request.getHeader(name).map(HttpHeader::value),
        request.getAttribute(IS_CLOSED).orElse(() -> false),
        new Deadline(),
        Optional.empty(),
        Optional.empty(),
        hasLastingKeys);
  }

  /** Returns a POST of this process that no HTTP request stands behind. It may do everything. */
  public static RequestInfo ofEmbedded(String rawTarget, RequestIds ids) {
    Target target = Target.of(rawTarget);
    Clearance clearance = new Clearance();
    clearance.allowAll();
    return new RequestInfo(
        "POST",
        target,
        Route.of(target.path()),
        ids.next(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Conditions.NONE,
        Optional.empty(),
        ContentForm.PLAIN,
        Optional.empty(),
        Optional.empty(),
        clearance,
        name -> Optional.empty(),
        () -> false,
        new Deadline(),
        Optional.empty(),
        Optional.empty(),
        /* hasLastingKeys= */ false);
  }

  /** Returns the path from the first variable of its template on, still percent-encoded. */
  public String afterPrefix() {
    return target.path().substring(route.prefix().length());
  }

  /** Tells whether it is known to come from this machine. */
  public boolean local() {
    return address.filter(InetAddress::isLoopbackAddress).isPresent();
  }

  /** The same, about this keyspace. */
  public RequestInfo in(Keyspace about) {
    return with(notOffered, Optional.of(about), traceContext);
  }

  /** The same, as the work of the span with this context. */
  public RequestInfo in(Optional<String> span) {
    return with(notOffered, keyspace, span);
  }

  /** The same, where these headers are offered, too: names in lower case. */
  public RequestInfo offering(SortedSet<String> more) {
    return with(
        notOffered.filter(name -> !more.contains(name.toLowerCase(Locale.ROOT))),
        keyspace,
        traceContext);
  }

  /** Returns a request to another route, as a step of this one. It has no idempotency key. */
  public RequestInfo step(String otherMethod, Route other, String query) {
    return new RequestInfo(
        otherMethod,
        new Target(target.path(), query),
        other,
        requestId,
        notOffered,
        forward,
        Optional.empty(),
        sessionToken,
        conditions,
        lastEventId,
        form,
        page,
        address,
        clearance,
        headers,
        isClosed,
        deadline,
        keyspace,
        traceContext,
        hasLastingKeys);
  }

  private RequestInfo with(
      Optional<String> refusedHeader, Optional<Keyspace> about, Optional<String> span) {
    return new RequestInfo(
        method,
        target,
        route,
        requestId,
        refusedHeader,
        forward,
        idempotencyKey,
        sessionToken,
        conditions,
        lastEventId,
        form,
        page,
        address,
        clearance,
        headers,
        isClosed,
        deadline,
        about,
        span,
        hasLastingKeys);
  }

  /** The same; refuses a method that does not merely read. */
  public RequestInfo reading() throws BadRequest {
    if (!method.equals("GET")) throw BadRequest.method(Route.STATUS.methods());
    return this;
  }

  /** Tells whether the client asks for a short answer, as RFC 7240 §4.2 says. */
  public boolean prefersMinimal() {
    return headers.apply("prefer").filter(value -> MINIMAL.matcher(value).find()).isPresent();
  }

  /** True for methods after which a client must know whether anything was applied. */
  public boolean writes() {
    return writes(method) && route.right() != Right.READING;
  }

  static boolean writes(String method) {
    return method.equals("PUT")
        || method.equals("DELETE")
        || method.equals("POST")
        || method.equals("PATCH");
  }

  /** Refuses headers that ask for what is not there; says whether another node may be asked. */
  public boolean mayForward() throws BadRequest {
    if (notOffered.isPresent())
      throw BadRequest.notOffered("Header " + notOffered.get(), List.of());
    if (forward.isEmpty()) return true;
    if (forward.get().toLowerCase(Locale.ROOT).equals("never")) return false;
    throw BadRequest.bad("X-Forward must be \"never\"", "invalid_header");
  }

  private static Optional<String> notOffered(String lowerCaseName) {
    for (String name : NOT_OFFERED)
      if (name.length() == lowerCaseName.length() && name.equalsIgnoreCase(lowerCaseName))
        return Optional.of(name);
    return Optional.empty();
  }

  /** Only what is safe in a header and in a log line is sent back. */
  private static boolean echoable(String id) {
    if (id == null || id.isEmpty() || id.length() > MAX_REQUEST_ID) return false;
    for (int i = 0; i < id.length(); i++)
      if (id.charAt(i) < ' ' || id.charAt(i) > '~') return false;
    return true;
  }
}
