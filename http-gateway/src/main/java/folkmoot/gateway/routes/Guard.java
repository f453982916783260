package folkmoot.gateway.routes;

import folkmoot.gateway.FileReloader;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.access.AccessFile;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.AccessRefusal;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Clearance;
import folkmoot.gateway.routes.common.EventStream;
import folkmoot.gateway.routes.common.InnerRequests;
import folkmoot.gateway.routes.common.OriginRule;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Right;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.data.WatchRoute;
import folkmoot.protocol.access.AccessGrant;
import folkmoot.protocol.access.AccessRole;
import folkmoot.protocol.access.AccessTokens;
import folkmoot.protocol.access.Bearer;
import java.time.Instant;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Decides by the head of a request whether it may be served: by its origin, its token and the
 * {@link Right} of its route. It needs neither the disk nor another node.
 */
final class Guard {
  private static final String SCHEME = "Bearer ";
  private static final String CHALLENGE = "Bearer realm=\"folkmoot\"";
  private static final String INVALID = CHALLENGE + ", error=\"invalid_token\"";
  private static final ByteString END =
      EventStream.written("", "end", new JsonWriter(30).field("reason", "access_changed"));

  private final OriginRule origins;
  private final Optional<AccessFile> file;
  private final AuditLog audit;

  Guard(RouteDependencies shared) {
    this.origins = new OriginRule(shared.settings(), shared.behind().peerUrls());
    this.file = shared.settings().access().map(access -> follow(access, shared));
    this.audit = new AuditLog(file.isPresent(), shared.behind().meters());
  }

  private static AccessFile follow(GatewaySettings.Access access, RouteDependencies shared) {
    AccessFile file = new AccessFile(access.file(), shared.behind().meters());
    FileReloader.start(shared.system(), access.reload(), file::reload);
    return file;
  }

  /** Fills in the {@link Clearance} of a request, or refuses the request. */
  void admit(HttpRequest head, RequestInfo request) throws BadRequest {
    Clearance clearance = request.clearance();
    if (file.isEmpty() || head.getAttribute(InnerRequests.IS_TRUSTED).isPresent()) {
      clearance.allowAll();
    } else if (request.route().right() != Right.PUBLIC && !request.method().equals("OPTIONS")) {
      authenticate(AccessTokens.hash(token(head, clearance)), clearance);
      authorize(request, clearance);
    }
    origins.require(request);
  }

  private static String token(HttpRequest head, Clearance clearance) throws BadRequest {
    String value = "";
    int count = 0;
    for (HttpHeader header : head.getHeaders()) {
      if (!header.is("authorization")) continue;
      value = header.value().strip();
      count++;
    }
    if (count == 1 && value.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
      return value.substring(SCHEME.length()).strip();
    String fault =
        switch (count) {
          case 0 -> "";
          case 1 -> ". This one does not begin with Bearer and a token";
          default -> ". This request has " + count;
        };
    throw clearance.refuse(
        AccessRefusal.MISSING_TOKEN,
        BadRequest.unauthorized(
            "A token is needed: send one header Authorization: Bearer TOKEN" + fault, CHALLENGE));
  }

  private void authenticate(String hash, Clearance clearance) throws BadRequest {
    Optional<Bearer> found = file.orElseThrow().tokens().find(hash);
    if (found.isEmpty())
      throw clearance.refuse(
          AccessRefusal.UNKNOWN_TOKEN,
          BadRequest.unauthorized("The token is not in the access file of this node", INVALID));
    Bearer bearer = found.get();
    clearance.identify(bearer);
    if (bearer.isExpiredAt(Instant.now()))
      throw clearance.refuse(
          AccessRefusal.EXPIRED_TOKEN,
          BadRequest.unauthorized(
              "The token expired at " + bearer.until().orElseThrow() + ": ask for a new one",
              INVALID));
  }

  private static void authorize(RequestInfo request, Clearance clearance) throws BadRequest {
    Route route = request.route();
    Optional<AccessRole> role = route.right().role(request.method());
    if (role.isEmpty()) return;
    switch (route.right()) {
      case DATA, READING, KEYSPACE_ADMIN ->
          clearance.require(role.get(), route.keyspace(request.target().path()));
      case KEYSPACE_CREATION -> clearance.requireAnywhere(role.get());
      default -> clearance.require(role.get(), AccessGrant.ALL);
    }
  }

  /**
   * Audits a response, and returns it as it may be sent: each part of a stream is checked again.
   */
  HttpResponse release(RequestInfo request, HttpResponse response) {
    audit.answered(request, response.status().intValue());
    if (request.clearance().bearer().isEmpty() || response.entity() instanceof HttpEntity.Strict)
      return response;
    ContentType type = response.entity().getContentType();
    Source<ByteString, ?> checked =
        response
            .entity()
            .getDataBytes()
            .map(part -> {
              if (mayGoOn(request)) return part;
              if (type.equals(WatchRoute.EVENTS)) return END;
              // A download must not look complete.
              throw new BadRequest(
                  403, "The token of this download has lost its right", "forbidden");
            })
            .takeWhile(part -> part != END, true);
    return response.withEntity(HttpEntities.create(type, checked));
  }

  private boolean mayGoOn(RequestInfo request) {
    Optional<Bearer> admitted = request.clearance().bearer();
    Clearance now = new Clearance();
    try {
      authenticate(admitted.orElseThrow().hash(), now);
      authorize(request, now);
    } catch (BadRequest refusal) {
      audit.cut(request, now.refusal().orElseThrow(), refusal.status());
      return false;
    }
    // Such a stream leaves out keys by the grants that it began with.
    return request.route().right() != Right.ANY_TOKEN || now.bearer().equals(admitted);
  }
}
