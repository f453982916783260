package folkmoot.gateway.routes.services;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.gateway.routes.data.KeyRoute;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.stream.Slices;
import folkmoot.protocol.stream.StreamKeys;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Checks what all requests about locks, streams, consumers and sagas have in common, and calls the
 * class of the route.
 */
public final class ServiceRoutes {
  private final RouteDependencies shared;
  private final KeyPoller poller;
  private final LockRoute locks;
  private final StreamRoute streams;
  private final SubscriptionRoute subscriptions;
  private final SagaRoute sagas;
  private final KeyRoute keys;
  private final ErasureRoute erasures;

  public ServiceRoutes(RouteDependencies shared, Supplier<Optional<String>> leaving) {
    this.shared = shared;
    this.keys = new KeyRoute(shared.settings(), shared.submitter(), shared.answers());
    this.poller = new KeyPoller(shared, leaving);
    this.locks = new LockRoute(shared, poller);
    this.streams = new StreamRoute(shared.settings().limits());
    MeterFamily meters = MeterFamily.of(shared.behind().meters(), "folkmoot_streams_");
    this.subscriptions =
        new SubscriptionRoute(
            new ServiceEvents(shared, leaving),
            meters.counter("sent_events", "Events that subscriptions at this node have sent."));
    this.erasures =
        new ErasureRoute(
            shared.settings().limits().scans(),
            meters.counter("erasures", "Erasures of streams that have ended at this node."));
    this.sagas = new SagaRoute(shared.settings(), shared.behind().keyspaces(), poller);
  }

  /** Returns what all requests that wait share. */
  public KeyPoller poller() {
    return poller;
  }

  public CompletionStage<HttpResponse> serve(RequestInfo info, Body body) throws BadRequest {
    ServiceRequest request = request(info, Optional.empty());
    GatewaySettings.Scans scans = shared.settings().limits().scans();
    return switch (info.route()) {
      case LOCKS -> LockList.list(request, scans);
      case LOCK_WATCH -> subscriptions.watchLock(request, name(info));
      case STREAMS ->
          NameList.of(request.query(), scans)
              .counters(request, StreamKeys.version(""), "streams", "id", "version");
      case CONSUMERS ->
          NameList.of(request.query(), scans)
              .counters(request, StreamKeys.consumer(""), "consumers", "name", "position");
      case LOCK -> locks.serve(request, name(info), body);
      case LOCK_RENEWAL -> locks.renew(request, name(info), body);
      case STREAM_EVENTS -> streams.serve(request, name(info), body);
      case STREAM_SUBSCRIPTION -> subscriptions.serve(request, Optional.of(name(info)));
      case SUBSCRIPTION -> subscriptions.serve(request, Optional.empty());
      case CONSUMER -> ConsumerRoute.serve(request, name(info), body);
      case SAGAS -> info.writes() ? sagas.create(request, body) : sagas.list(request);
      case SAGA -> sagas.show(request, name(info));
      case SAGA_CANCEL -> SagaChange.cancel(request, name(info), body);
      case SAGA_RESOLVE -> SagaChange.resolve(request, name(info), body);
      default -> throw new IllegalArgumentException("no route of a service: " + info.route());
    };
  }

  /**
   * Serves a route below {@code /v1/keyspaces/{keyspace}/streams}.
   *
   * @param rest the path after that, still percent-encoded
   */
  public CompletionStage<HttpResponse> serveIn(
      Keyspace keyspace, RequestInfo info, Body body, String rest) throws BadRequest {
    Route route = info.route();
    int partitions = keyspace.groups().size();
    if (route == Route.KEYSPACE_SUBSCRIPTION) {
      StreamFilter filter =
          StreamFilter.of(
              new ServiceQuery(info.target().parameters()),
              keyspace,
              shared.behind().store().inheritance().rule());
      return subscriptions.servePartition(
          request(info, Optional.of(keyspace.only(filter.partition()))),
          filter,
          new Ancestry(keyspace).inherited(filter.partition()));
    }
    if (route == Route.KEYSPACE_STREAMS)
      return StreamList.serve(
          request(info, Optional.of(keyspace)), shared.settings().limits().scans());
    String stream =
        Names.require(
            PercentDecoding.decode(Route.firstSegment(rest)),
            StreamKeys.MAX_NAME_BYTES,
            "A name",
            "invalid_name");
    Keyspace partition = keyspace.only(Slices.partitionOf(Slices.of(stream), partitions));
    if (route == Route.STREAM_KEY) {
      if (info.method().equals("PATCH") || info.method().equals("POST"))
        throw BadRequest.method(route.methods());
      if (info.target().parameters().containsKey("w"))
        throw BadRequest.bad(
            "A write at a stream always awaits a majority: leave w out", "invalid_w");
      String key = rest.substring(rest.lastIndexOf('/') + 1);
      return info.method().equals("PUT")
          ? new StreamKeyPut(shared, info.in(partition), stream, key, body).serve()
          : keys.serve(info.in(partition), body, StreamKeys.keysAt(stream), key, ReadLevel.STRONG);
    }
    ServiceRequest request = request(info, Optional.of(partition));
    return switch (route) {
      case KEYSPACE_STREAM -> erasures.serve(request, stream);
      case KEYSPACE_STREAM_EVENTS -> streams.serve(request, stream, body);
      case KEYSPACE_STREAM_SUBSCRIPTION -> subscriptions.serve(request, Optional.of(stream));
      default -> throw new IllegalStateException("no case for the route " + route);
    };
  }

  private ServiceRequest request(RequestInfo info, Optional<Keyspace> ofStreams) throws BadRequest {
    info.route().requireMethod(info.method());
    info.conditions().requireNone();
    info.mayForward();
    if (!info.writes()) Idempotency.requireNone(info);
    return new ServiceRequest(shared, info, ofStreams);
  }

  /** Returns the name in {@code /v1/SERVICE/NAME}. */
  private static String name(RequestInfo info) throws BadRequest {
    return Names.require(PercentDecoding.decode(Route.firstSegment(info.afterPrefix())));
  }
}
