package folkmoot.gateway.routes;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.admin.ClusterRoute;
import folkmoot.gateway.routes.admin.FaultRoute;
import folkmoot.gateway.routes.admin.KeyspaceRoute;
import folkmoot.gateway.routes.admin.NodeRoutes;
import folkmoot.gateway.routes.admin.OpenApiRoute;
import folkmoot.gateway.routes.backup.BackupRoutes;
import folkmoot.gateway.routes.bundle.BundleRoute;
import folkmoot.gateway.routes.common.Backends;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.CatalogAsker;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.gateway.routes.monitor.AdviceRoute;
import folkmoot.gateway.routes.monitor.ConflictsRoute;
import folkmoot.gateway.routes.monitor.EventsRoute;
import folkmoot.gateway.routes.monitor.MetricsRoute;
import folkmoot.gateway.routes.monitor.MonitorClient;
import folkmoot.gateway.routes.monitor.MonitorRoutes;
import folkmoot.gateway.routes.monitor.PageRoute;
import folkmoot.gateway.routes.monitor.RunbookRoute;
import folkmoot.gateway.routes.multi.MultiRoute;
import folkmoot.gateway.routes.services.ServiceRoutes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Chooses the class that answers a request, by its route. */
final class Routes {
  private final Responses responses;
  private final int maxJsonDepth;
  private final MultiRoute multi;
  private final DataRoutes data;
  private final BackupRoutes backups;
  private final ServiceRoutes services;
  private final KeyspaceRoute keyspaces;
  private final ConflictsRoute conflicts;
  private final ClusterRoute cluster;
  private final NodeRoutes node;
  private final FaultRoute faults;
  private final OpenApiRoute contract;
  private final MetricsRoute metrics;
  private final MonitorRoutes monitor;
  private final EventsRoute events;
  private final RunbookRoute runbooks;
  private final AdviceRoute advice;
  private final PageRoute page;

  /**
   * @param leaving why this node takes no more requests, if it does not
   * @param pipeline answers the lines of a multi request
   */
  Routes(
      RouteDependencies shared,
      Supplier<Optional<String>> leaving,
      Function<HttpRequest, CompletionStage<HttpResponse>> pipeline,
      BundleRoute.Accounts accounts) {
    GatewaySettings settings = shared.settings();
    Backends backends = shared.behind();
    StoreCalls gateway = shared.submitter();
    this.responses = shared.responses();
    CatalogAsker catalog = shared.catalog();
    this.keyspaces =
        new KeyspaceRoute(settings, catalog, gateway, responses, backends.keyspaces().types());
    this.multi = new MultiRoute(shared, pipeline, accounts::holdRequest);
    this.maxJsonDepth = settings.limits().maxJsonDepth();

    this.backups = new BackupRoutes(shared, keyspaces);
    this.services = new ServiceRoutes(shared, leaving);
    this.data = new DataRoutes(shared, keyspaces, services, new BundleRoute(shared, accounts));
    MonitorClient assessments =
        new MonitorClient(backends.monitor(), backends.faults().isPresent(), responses);
    this.monitor = new MonitorRoutes(assessments);
    this.events = new EventsRoute(assessments, shared, leaving);
    this.runbooks = new RunbookRoute(assessments, gateway, shared.answers());
    this.advice = new AdviceRoute(assessments, settings.limits().maxJsonDepth());
    this.page = new PageRoute(backends.peerUrls(), responses);
    this.conflicts =
        new ConflictsRoute(settings, backends.keyspaces(), gateway, assessments, responses);
    this.cluster = new ClusterRoute(settings, catalog, responses, backends.keyspaces());
    this.node =
        new NodeRoutes(
            settings,
            gateway,
            responses,
            shared.answers(),
            backends,
            () -> leaving.get().or(backends.notMember()));
    this.faults = new FaultRoute(shared.system(), settings, backends.faults(), responses);
    this.contract = new OpenApiRoute(responses);
    this.metrics =
        new MetricsRoute(
            backends.meters(),
            backends.heap(),
            node,
            responses,
            shared.system().dispatchers().lookup(DispatcherSelector.blocking()));
  }

  /** Answers a request, or refuses it. */
  CompletionStage<HttpResponse> serve(RequestInfo request, Body body) throws BadRequest {
    body.requireArrived();
    requireValidTimes(request, body);
    if (request.method().equals("OPTIONS")) return done(responses.preflight(request));
    if (request.route().has(Route.Trait.BUNDLE))
      return data.serve(request, request.form().binary(body));
    if (request.route() == Route.STAGE) return backups.stage(request, request.form().binary(body));
    Body text = request.writes() ? request.form().plain(body) : body;
    AuditFields.noteBody(request, text, maxJsonDepth);
    return switch (request.route().subject()) {
      case KEYS, STREAMS, ENTITIES -> data.serve(request, text);
      case SERVICES -> services.serve(request, text);
      case BULK, SYSTEM -> serveByRoute(request, text);
    };
  }

  /**
   * Refuses a malformed stamp or age, also if the route has no use for it. A multi request has a
   * stamp for each line, and embedded calls bring their own.
   */
  private static void requireValidTimes(RequestInfo request, Body body) throws BadRequest {
    if (request.writes() && request.route() != Route.MULTI && !(body instanceof Body.Calls))
      Idempotency.stamp(request);
    Idempotency.attemptAge(request);
  }

  private CompletionStage<HttpResponse> serveByRoute(RequestInfo request, Body text)
      throws BadRequest {
    return switch (request.route()) {
      case KEYSPACES -> keyspaces.all(request, text);
      case KEYSPACE -> keyspaces.one(request, text, request.afterPrefix());
      case MULTI -> multi.serve(request, text);
      case EXPORT -> backups.export(request.reading());
      case CUTS, CUT_RENEWAL, CUT_END -> backups.cut(request, text);
      case IMPORT -> backups.load(request, text);
      case VERIFY -> backups.verify(request);
      case CONFLICTS -> conflicts.serve(request.reading());
      case CLUSTER -> monitor.cluster(request.reading());
      case ALERTS -> monitor.alerts(request.reading());
      case CHECKS -> monitor.checks(request.reading());
      case FORECAST -> monitor.forecast(request.reading());
      case EVENTS -> done(events.serve(request.reading()));
      case RUNBOOKS -> runbooks.list(request.reading());
      case RUNBOOK -> runbooks.run(request.reading(), request.afterPrefix());
      case ADVISE -> advice.serve(request, text);
      case PAGE -> done(page.serve(request.reading(), PageRoute.INDEX));
      case PAGE_FILE -> done(page.serve(request.reading(), request.afterPrefix()));
      case NODES -> cluster.nodes(request, text);
      case NODE -> cluster.remove(request, request.afterPrefix());
      case DISK -> cluster.disk(request, text, Route.firstSegment(request.afterPrefix()));
      case RECOVERY -> cluster.recover(request, text);
      case FAULTS -> faults.serve(request, text, Optional.empty());
      case FAULT -> faults.serve(request, text, Optional.of(request.afterPrefix()));
      case STATUS -> node.status(data.inDefault(request.reading()));
      case ARCHIVE -> done(node.archive(request.reading()));
      case LIVE -> done(node.live(request.reading()));
      case READY -> node.ready(data.inDefault(request.reading()));
      case METRICS -> metrics.serve(data.inDefault(request.reading()));
      case CONTRACT -> done(contract.serve(request.reading()));
      case OTHER -> throw BadRequest.notFound();
      default -> throw new IllegalStateException("no case for the route " + request.route());
    };
  }

  private static CompletionStage<HttpResponse> done(HttpResponse response) {
    return CompletableFuture.completedFuture(response);
  }
}
