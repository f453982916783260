package folkmoot.gateway.routes.common;

import folkmoot.gateway.GatewaySettings;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What the routes of one node share.
 *
 * @param behind the actors that requests go to
 */
public record RouteDependencies(
    ActorSystem<?> system,
    GatewaySettings settings,
    Backends behind,
    StoreCalls submitter,
    CatalogAsker catalog,
    Responses responses,
    DataAnswers answers,
    RequestLog log,
    ServerSpans spans) {

  public static RouteDependencies of(
      ActorSystem<?> system, GatewaySettings settings, Backends backends, String scheme) {
    String nodeId = settings.self().nodeId();
    CommonHeaders headers = new CommonHeaders(settings.address().allowOrigin());
    Responses responses = new Responses(headers, nodeId);
    SessionTokens tokens = new SessionTokens(backends.keyspaces());
    Regions regions = new Regions(backends.keyspaces());
    // On a large machine the one gateway actor must not write all responses.
    Executor responders =
        GatewaySettings.eventLoops(system.settings().config()) > 1
            ? system.executionContext()
            : Runnable::run;
    return new RouteDependencies(
        system,
        settings,
        backends,
        new StoreCalls(backends.store(), tokens, regions, responders),
        new CatalogAsker(
            system, settings.waits(), backends.catalog(), backends.keyspaces(), responses),
        responses,
        new DataAnswers(responses, tokens, backends.keyspaces()),
        new RequestLog(settings.slowRequest()),
        new ServerSpans(backends.tracing(), scheme));
  }

  /** Returns the time of the node, in milliseconds since 1970. */
  public long wallMillis() {
    return behind.wallMillis().getAsLong();
  }
}
