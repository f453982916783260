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
import folkmoot.gateway.routes.common.FormatGate;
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
import folkmoot.protocol.Format;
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
  /** By this weight, 8 192 keys raise the format. One write deletes so many in about 16 ms. */
  private static final int BYTES_OF_A_KEY = 512;

  private final Responses responses;
  private final FormatGate gate;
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
    CatalogAsker catalog =
        new CatalogAsker(shared.system(), settings.waits(), backends.catalog(), responses);
    this.gate =
        new FormatGate(
            backends.keyspaces(), catalog, responses, backends.store().coordinator()::nanos);
    this.keyspaces =
        new KeyspaceRoute(settings, gate, gateway, responses, backends.keyspaces().types());
    this.multi = new MultiRoute(shared, pipeline, accounts::holdRequest);
    this.maxJsonDepth = settings.limits().maxJsonDepth();

    this.backups = new BackupRoutes(shared, keyspaces, gate);
    this.services = new ServiceRoutes(shared, gate, leaving);
    this.data =
        new DataRoutes(shared, keyspaces, gate, services, new BundleRoute(shared, gate, accounts));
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
    if (request.writes() && (body instanceof Body.Calls || request.idempotencyKey().isPresent()))
      gate.preferToSave(Format.GRADUAL_EXPIRY, BYTES_OF_A_KEY);
    return storesKeyOfCaller(request)
        ? gate.preferBriefly(
            Format.KEYS_OF_CALLERS, request, passed -> serveWithStamp(passed, body))
        : serveWithStamp(request, body);
  }

  /** Entities and sagas keep their keys apart from those of the partition, and for their time. */
  private static boolean storesKeyOfCaller(RequestInfo request) {
    return request.writes()
        && Idempotency.isOfCaller(request)
        && !request.route().has(Route.Trait.BUNDLE)
        && switch (request.route().subject()) {
          case KEYS, STREAMS -> true;
          case SERVICES -> request.route() != Route.SAGAS;
          case ENTITIES, BULK, SYSTEM -> false;
        };
  }

  private CompletionStage<HttpResponse> serveWithStamp(RequestInfo request, Body body)
      throws BadRequest {
    return hasStamp(request, body) || isTracedCommand(request)
        ? gate.preferBriefly(Format.STAMPS, request, passed -> serveWithAge(passed, body))
        : serveWithAge(request, body);
  }

  /** An entity can store a trace from the same format on as a partition can store a stamp. */
  private static boolean isTracedCommand(RequestInfo request) {
    return request.route() == Route.ENTITY_COMMAND && request.traceContext().isPresent();
  }

  /** The stamps of a multi request count when its lines are served. */
  private static boolean hasStamp(RequestInfo request, Body body) throws BadRequest {
    if (body instanceof Body.Calls calls) return calls.attempt().stamp() > 0;
    return request.route() != Route.MULTI
        && request.writes()
        && Idempotency.stamp(request).isPresent();
  }

  private CompletionStage<HttpResponse> serveWithAge(RequestInfo request, Body body)
      throws BadRequest {
    return Idempotency.attemptAge(request).isEmpty()
            || !request.writes()
            || !request.route().fitsInLine()
        ? dispatch(request, body)
        : gate.require(
            Format.ATTEMPT_AGE,
            request,
            gate.catalog().patience(request),
            passed -> dispatch(passed, body));
  }

  private CompletionStage<HttpResponse> dispatch(RequestInfo request, Body body) throws BadRequest {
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
