package folkmoot.gateway.routes.common;

import folkmoot.gateway.Exposure;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.WebHost;
import folkmoot.gateway.WebOrigin;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides which web pages may use a node. A browser sends a page's requests to any node that its
 * user reaches, and names the page's origin. Without tokens, only the pages of the nodes and those
 * that the settings name are served. With tokens, other pages may use the data, but not operate the
 * cluster.
 */
public final class OriginRule {
  private final GatewaySettings.Origins origins;
  private final Supplier<List<String>> peerUrls;
  private final boolean hasTokens;
  private final Optional<WebOrigin> reader;
  private final Optional<WebHost> listensOn;
  private final boolean checksHost;

  /** Nearly all requests have the same {@code Host}, which so is parsed only once. */
  private volatile String lastLoopbackHost = "";

  /**
   * @param peerUrls gives the HTTP addresses of the other nodes, also of those that joined later
   */
  public OriginRule(GatewaySettings settings, Supplier<List<String>> peerUrls) {
    this.origins = settings.origins();
    this.peerUrls = peerUrls;
    this.hasTokens = settings.access().isPresent();
    this.reader = WebOrigin.parse(settings.address().allowOrigin());
    this.listensOn = WebHost.parse(settings.address().host());
    this.checksHost =
        !hasTokens
            && (settings.self().exposure() == Exposure.LOOPBACK
                || listensOn.filter(WebHost::isLoopback).isPresent());
  }

  /**
   * A web page as its browser names it.
   *
   * @param origin the value of {@code Origin}; several have commas between
   * @param host the value of {@code Host}
   * @param requestedMethod of a preflight, the method that the page wants to use
   */
  record Page(String origin, String host, String requestedMethod) {}

  /**
   * Refuses a request, or its preflight, of a page that may not make it.
   *
   * @throws BadRequest a 403
   */
  public void require(RequestInfo request) throws BadRequest {
    if (checksHost) requireOwnHost(request);
    // A browser names an origin for scripts, and the dashboard needs them to show a refusal.
    if (request.page().isEmpty() || request.route() == Route.PAGE_FILE) return;
    Page page = request.page().get();
    Optional<WebOrigin> origin = WebOrigin.parse(page.origin());
    if (origin.filter(it -> origins.write().contains(it) || isOfNode(it, page)).isPresent()) return;
    boolean mayUseData = hasTokens || (origin.isPresent() && origin.equals(reader));
    if (mayUseData && !needsNamedPage(request, page)) return;
    throw refuse(
        request,
        "A web page of origin "
            + BadRequest.brief(page.origin())
            + " may not do this: allowed are pages of the nodes' own hosts, and origins that"
            + " folkmoot.gateway.write-origins names");
  }

  /**
   * The owner of a page can let its name lead to the loopback address. The browser then takes the
   * node for the page's own server, and names no origin when the page reads.
   */
  private void requireOwnHost(RequestInfo request) throws BadRequest {
    Optional<String> header = request.headers().apply("host");
    if (header.isEmpty() || header.get().equals(lastLoopbackHost)) return;
    Optional<WebHost> host = hostOf(header.get());
    if (host.filter(WebHost::isLoopback).isPresent()) lastLoopbackHost = header.get();
    else if (host.filter(it -> isNodeHost(it) || isNamed(it)).isEmpty())
      throw refuse(
          request,
          "This node has no tokens, and does not answer to the name "
              + BadRequest.brief(header.get())
              + ": use localhost, or add the origin of your proxy to"
              + " folkmoot.gateway.write-origins");
  }

  private boolean needsNamedPage(RequestInfo request, Page page) throws BadRequest {
    if (request.route().has(Route.Trait.OPERATES_CLUSTER)) return true;
    if (!request.writes() && !RequestInfo.writes(page.requestedMethod())) return false;
    return !origins.write().isEmpty()
        || request.route() == Route.ENTITY
        || request.route() == Route.ENTITY_PAUSE
        || (request.route() == Route.ENTITY_COMMAND
            && "true".equals(request.target().parameters().get("internal")));
  }

  /** A page on the loopback address is of the user's machine, which need not be the node's. */
  private boolean isOfNode(WebOrigin origin, Page page) {
    boolean isSameHost = hostOf(page.host()).filter(origin.host()::isSameAs).isPresent();
    if (origin.host().isLoopback()) return isSameHost;
    return isNodeHost(origin.host()) && (isSameHost || !hasTokens);
  }

  private boolean isNodeHost(WebHost host) {
    return origins.nodeHosts().contains(host)
        || peerUrls.get().stream()
            .flatMap(url -> WebOrigin.parse(url).stream())
            .anyMatch(peer -> peer.host().equals(host));
  }

  private boolean isNamed(WebHost host) {
    return listensOn.equals(Optional.of(host))
        || origins.write().stream().anyMatch(named -> named.host().equals(host));
  }

  private static Optional<WebHost> hostOf(String header) {
    return WebOrigin.parse("http://" + header).map(WebOrigin::host);
  }

  private static BadRequest refuse(RequestInfo request, String error) {
    return request
        .clearance()
        .refuse(AccessRefusal.ORIGIN, new BadRequest(403, error, "origin_not_allowed"));
  }
}
