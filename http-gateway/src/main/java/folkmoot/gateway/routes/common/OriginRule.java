package folkmoot.gateway.routes.common;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.WebHost;
import folkmoot.gateway.WebOrigin;
import java.util.Locale;
import java.util.Optional;

/**
 * Which web pages may operate the cluster, and write data. A browser sends a page's requests to any
 * node that its user reaches, and names the page's origin. A page may hold a name that leads to a
 * node, so that it counts only if the name is one of the nodes' own.
 */
public final class OriginRule {
  private final GatewaySettings.Origins origins;

  public OriginRule(GatewaySettings.Origins origins) {
    this.origins = origins;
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
    if (request.page().isEmpty()) return;
    Page page = request.page().get();
    boolean writes = request.writes() || RequestInfo.writes(page.requestedMethod());
    boolean repairsEntity =
        writes
            && (request.route() == Route.ENTITY
                || request.route() == Route.ENTITY_PAUSE
                || (request.route() == Route.ENTITY_COMMAND
                    && "true".equals(request.target().parameters().get("internal"))));
    boolean isForSome =
        request.route().has(Route.Trait.OPERATES_CLUSTER)
            || repairsEntity
            || writes && !origins.write().isEmpty();
    if (!isForSome) return;
    Optional<WebOrigin> origin = WebOrigin.parse(page.origin());
    if (origin.isPresent()
        && (origins.write().contains(origin.get()) || isOfNode(origin.get(), page))) return;
    throw request.clearance().refuse(AccessRefusal.ORIGIN, refusal(page.origin()));
  }

  private boolean isOfNode(WebOrigin origin, Page page) {
    Optional<WebHost> asked = WebOrigin.parse("http://" + page.host()).map(WebOrigin::host);
    return asked.isPresent()
        && asked.get().isSameAs(origin.host())
        && (asked.get().isLoopback() || origins.nodeHosts().contains(asked.get()));
  }

  private static BadRequest refusal(String origin) {
    String error =
        String.format(
            Locale.ROOT,
            "A web page of origin %s may not do this: allowed are pages of the nodes' own hosts, and"
                + " origins that folkmoot.gateway.write-origins names",
            BadRequest.brief(origin));
    return new BadRequest(403, error, "origin_not_allowed");
  }
}
