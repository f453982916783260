package folkmoot.gateway.routes;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.routes.admin.KeyspaceRoute;
import folkmoot.gateway.routes.bundle.BundleRoute;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.gateway.routes.crdt.CrdtRoute;
import folkmoot.gateway.routes.data.BatchRoute;
import folkmoot.gateway.routes.data.EngineCallRoute;
import folkmoot.gateway.routes.data.IncrementRoute;
import folkmoot.gateway.routes.data.KeyRoute;
import folkmoot.gateway.routes.data.Offers;
import folkmoot.gateway.routes.data.ScanRoute;
import folkmoot.gateway.routes.data.TransactionRoute;
import folkmoot.gateway.routes.data.WatchRoute;
import folkmoot.gateway.routes.entities.EntityRoute;
import folkmoot.gateway.routes.monitor.ReplicasRoute;
import folkmoot.gateway.routes.services.ServiceRoutes;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.metrics.MeterFamily;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Answers requests about the data of a keyspace: finds the keyspace, checks that its engine offers
 * the operation, and calls the class of the route.
 */
final class DataRoutes {
  private final Responses responses;
  private final KeyspaceCache directory;
  private final KeyspaceRoute keyspaces;
  private final Offers offers;
  private final KeyRoute keys;
  private final BatchRoute batches;
  private final ScanRoute scans;
  private final IncrementRoute increments;
  private final ReplicasRoute replicas;
  private final TransactionRoute transactions;
  private final WatchRoute watches;
  private final CrdtRoute merging;
  private final EngineCallRoute calls;
  private final ServiceRoutes streams;
  private final EntityRoute entities;
  private final BundleRoute bundles;

  /**
   * @param keyspaces asks the catalog for a keyspace that this node does not know yet
   */
  DataRoutes(
      RouteDependencies shared,
      KeyspaceRoute keyspaces,
      ServiceRoutes streams,
      BundleRoute bundles) {
    this.bundles = bundles;
    this.streams = streams;
    GatewaySettings settings = shared.settings();
    StoreCalls gateway = shared.submitter();
    DataAnswers answers = shared.answers();
    this.responses = shared.responses();
    this.directory = shared.behind().keyspaces();
    this.keyspaces = keyspaces;
    this.offers = new Offers(directory.types());
    this.keys = new KeyRoute(settings, gateway, answers);
    this.batches = new BatchRoute(settings, gateway, answers, shared.behind().heap());
    this.scans =
        new ScanRoute(
            settings,
            gateway,
            answers,
            MeterFamily.of(shared.behind().meters(), "folkmoot_ranges_")
                .counter(
                    "deleted_keys", "Keys that deletions of ranges at this node have removed."));
    this.increments = new IncrementRoute(settings, gateway, answers);
    this.replicas = new ReplicasRoute(settings, gateway, responses, answers);
    this.transactions = new TransactionRoute(settings, gateway, answers, shared.behind().heap());
    this.watches =
        new WatchRoute(
            shared.system(), settings, shared.behind(), responses, answers, shared.log());
    this.entities = new EntityRoute(shared, watches, streams.poller());
    this.merging = new CrdtRoute(settings, gateway, responses, answers, replicas, watches);
    this.calls = new EngineCallRoute(settings, gateway, responses, answers);
  }

  CompletionStage<HttpResponse> serve(RequestInfo request, Body body) throws BadRequest {
    if (request.route() == Route.KEY)
      return key(inDefault(request), body, request.afterPrefix(), ReadLevel.EVENTUAL);
    List<String> parts = List.of(request.afterPrefix().split("/", 3));
    String name = PercentDecoding.decode(parts.get(0));
    if (name.equals(Keyspace.SERVICES))
      throw BadRequest.bad(
          "This keyspace is internal: use /v1/locks, /v1/streams, /v1/consumers or /v1/sagas",
          "internal_keyspace");
    String rest = parts.size() < 3 ? "" : parts.get(2);
    if (!directory.isKnown() && name.equals(Keyspace.DEFAULT)) return data(request, body, rest);
    Optional<Keyspace> known = directory.find(name);
    return known.isPresent()
        ? data(request.in(known.get()), body, rest)
        : keyspaces.learn(request, name, found -> retry(request.in(found), body, rest));
  }

  /** The one that was learned of a moment ago. */
  private CompletionStage<HttpResponse> retry(RequestInfo request, Body body, String rest) {
    try {
      return data(request, body, rest);
    } catch (BadRequest refusal) {
      return CompletableFuture.completedFuture(responses.refusal(request, refusal));
    }
  }

  /** The same request, about the keyspace {@code default} if this node knows it. */
  RequestInfo inDefault(RequestInfo request) {
    return directory.find(Keyspace.DEFAULT).map(request::in).orElse(request);
  }

  private CompletionStage<HttpResponse> data(RequestInfo request, Body body, String rest)
      throws BadRequest {
    Route route = request.route();
    KeyspaceContent content =
        request
            .keyspace()
            .map(known -> KeyspaceContent.of(known.settings()))
            .orElse(KeyspaceContent.KEYS);
    if (route == Route.WATCH
        && content == KeyspaceContent.ENTITIES
        && request.target().parameters().containsKey("entityType")) {
      Offers.require(offers.type(request.keyspace().orElseThrow()), route, request.method());
      return entities.watch(request.reading());
    }
    requireContent(route, content);
    if (route.has(Route.Trait.BUNDLE)) return bundles.serve(request, body);
    if (content == KeyspaceContent.STREAMS)
      return streams.serveIn(request.keyspace().orElseThrow(), request, body, rest);
    if (content == KeyspaceContent.ENTITIES) return entities.serve(request, body, rest);
    ReadLevel ofScans = ReadLevel.STRONG;
    if (request.keyspace().isPresent()) {
      EngineType type = offers.type(request.keyspace().get());
      boolean isPatch = route == Route.KEYSPACE_KEY && request.method().equals("PATCH");
      if (isPatch && !type.offersPatch(request.keyspace().get().settings()))
        throw BadRequest.bad(
            "PATCH of a key needs a quorum keyspace with \"conflicts\":\"merge\"", "not_offered");
      Feature feature = Offers.require(type, route, isPatch ? "PUT" : request.method());
      if (type.calls().containsKey(feature) && !(route == Route.KEYS && request.writes()))
        return calls.serve(request, body, type, feature, Route.firstSegment(rest));
      if (type.features().contains(Feature.CRDT_OPERATION))
        return merging.serve(request, body, rest);
      if (!type.readLevels().contains(ofScans)) ofScans = ReadLevel.EVENTUAL;
    }
    return switch (route) {
      case KEYS -> scans.serve(request, ofScans);
      case BATCH -> batches.serve(request, body);
      case TRANSACTION -> transactions.serve(request, body);
      case WATCH -> watches.serve(request.reading());
      case REPLICAS -> replicas.serve(request.reading(), Route.firstSegment(rest));
      case INCREMENT -> increments.serve(request, body, Route.firstSegment(rest));
      case KEYSPACE_KEY -> key(request, body, rest, ReadLevel.STRONG);
      default -> throw new IllegalStateException("no case for the route " + route);
    };
  }

  private static void requireContent(Route route, KeyspaceContent content) throws BadRequest {
    KeyspaceContent needed =
        switch (route.subject()) {
          case STREAMS -> KeyspaceContent.STREAMS;
          case ENTITIES -> KeyspaceContent.ENTITIES;
          default -> KeyspaceContent.KEYS;
        };
    if (needed == content) return;
    String holds = "This keyspace holds " + content.label() + ": ";
    throw needed == KeyspaceContent.KEYS
        ? BadRequest.bad(
            holds + "use the routes below its /" + content.label(), "internal_keyspace")
        : BadRequest.bad(
            holds + needed.label() + " need one with \"content\":\"" + needed.label() + "\"",
            "not_offered");
  }

  private CompletionStage<HttpResponse> key(
      RequestInfo request, Body body, String segment, ReadLevel defaultLevel) throws BadRequest {
    if (segment.indexOf('/') >= 0) throw BadRequest.notFound();
    return keys.serve(request, body, segment, defaultLevel);
  }
}
