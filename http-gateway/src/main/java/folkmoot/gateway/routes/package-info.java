/**
 * Implements the HTTP API: translates requests into operations, and answers into responses.
 *
 * <p>A request arrives at {@link folkmoot.gateway.routes.RequestPipeline}, which has {@link
 * folkmoot.gateway.routes.Guard} check its token, admits it and reads its body. {@link
 * folkmoot.gateway.routes.common.Route} is the table of routes. {@link
 * folkmoot.gateway.routes.Routes} calls the class of each, through {@link
 * folkmoot.gateway.routes.DataRoutes} for the data in keyspaces. Each subject has a subpackage. A
 * route parses its request, calls {@link folkmoot.gateway.client.StoreClient} or an actor of {@link
 * folkmoot.gateway.routes.common.Backends}, and renders the answer.
 *
 * <p>Routing, percent-decoding and JSON work directly on the received bytes. So every error text is
 * written in this package, and frequent requests create no trees of objects.
 */
package folkmoot.gateway.routes;
