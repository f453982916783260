package folkmoot.gateway.routes;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.access.AccessFile;
import folkmoot.gateway.routes.common.AccessRefusal;
import folkmoot.gateway.routes.common.Clearance;
import folkmoot.gateway.routes.common.RateLimiter;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RequestLog;
import folkmoot.gateway.routes.common.Route;
import folkmoot.protocol.access.AccessRole;
import folkmoot.protocol.access.Bearer;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts refusals, and logs them and all requests but the ordinary ones. No line has a key, a value
 * or a token.
 */
final class AuditLog {
  private static final Logger LOG = LoggerFactory.getLogger(AccessFile.AUDIT_LOGGER);
  private static final Metric REFUSALS =
      Metric.counter(
          "folkmoot_access_refusals_total",
          "Requests refused, and streams ended, because of their token or origin.",
          "reason");
  private static final int LINES_PER_SECOND = 10;

  /**
   * Applications and monitoring use these routes all the time, so a request has a line only if it
   * needs the role {@code admin}. Every other route, and so a new one, always has a line.
   */
  private static final Set<Route> ORDINARY =
      """
      KEY KEYSPACE_KEY KEYS INCREMENT OPS REPLICAS BATCH TRANSACTION WATCH MULTI
      READ_BUNDLE WRITE_BUNDLE APPEND_BUNDLE COMMAND_BUNDLE
      KEYSPACE_STREAMS KEYSPACE_STREAM KEYSPACE_STREAM_EVENTS KEYSPACE_STREAM_SUBSCRIPTION
      KEYSPACE_SUBSCRIPTION STREAM_KEY ENTITIES ENTITY ENTITY_COMMAND ENTITY_TYPES PARKED CALLS
      LOCKS LOCK LOCK_WATCH LOCK_RENEWAL STREAMS STREAM_EVENTS STREAM_SUBSCRIPTION SUBSCRIPTION
      CONSUMERS CONSUMER SAGAS SAGA ENTITY_EVENTS ENTITY_PAUSE FEEDS FEED
      WORKFLOW_TYPES RUNS RUN RUN_HISTORY RUN_SIGNAL RUN_CANCEL SCHEDULES SCHEDULE
      STATUS KEYSPACES KEYSPACE CONFLICTS CLUSTER EVENTS ALERTS CHECKS FORECAST RUNBOOKS ADVISE
      PAGE PAGE_FILE NODES ARCHIVE LIVE READY METRICS CONTRACT OTHER
      """
          .lines()
          .flatMap(line -> Arrays.stream(line.split(" ", -1)))
          .map(Route::valueOf)
          .collect(Collectors.toCollection(() -> EnumSet.noneOf(Route.class)));

  /** Counts the refusals for one reason, and those without a line since the last line. */
  private record RefusalCounts(Counter all, AtomicLong omitted) {}

  private final boolean logs;
  private final Map<AccessRefusal, RefusalCounts> counts = new EnumMap<>(AccessRefusal.class);

  /** Each reason has its own limit, so strangers cannot hide what a known token tries. */
  private final RateLimiter lines =
      new RateLimiter(
          new GatewaySettings.Rate(
              LINES_PER_SECOND, LINES_PER_SECOND, AccessRefusal.values().length));

  AuditLog(boolean logs, Meters meters) {
    this.logs = logs;
    for (AccessRefusal reason : AccessRefusal.values())
      counts.put(
          reason, new RefusalCounts(meters.counter(REFUSALS, reason.label()), new AtomicLong()));
  }

  void answered(RequestInfo request, int status) {
    Clearance clearance = request.clearance();
    if (clearance.refusal().isPresent()) {
      refused("refused", request, clearance.refusal().get(), status);
    } else if (clearance.bearer().isPresent() && isAudited(request)) {
      String event = request.route().subject() == Route.Subject.BULK ? "backup" : "operation";
      write(
          needsAdmin(request) ? "admin" : event,
          request,
          status,
          AuditFields.path(request) + AuditFields.details(request));
    }
  }

  private static boolean isAudited(RequestInfo request) {
    return !ORDINARY.contains(request.route())
        || needsAdmin(request)
        || (request.route() == Route.FEED
            && (request.method().equals("DELETE")
                || AuditFields.parameters(request).containsKey("reset")));
  }

  private static boolean needsAdmin(RequestInfo request) {
    return request.clearance().isAdministrative()
        || request.route().right().role(request.method()).orElse(null) == AccessRole.ADMIN;
  }

  /** Notes that a stream was ended; a new request for it would get {@code status}. */
  void cut(RequestInfo request, AccessRefusal reason, int status) {
    refused("cut", request, reason, status);
  }

  private void refused(String event, RequestInfo request, AccessRefusal reason, int status) {
    RefusalCounts count = counts.get(reason);
    count.all().add(1);
    if (!logs) return;
    if (lines.take(reason.label(), System.nanoTime()).isPresent()) {
      count.omitted().incrementAndGet();
      return;
    }
    String more = " reason=" + reason.label() + " omitted=" + count.omitted().getAndSet(0);
    if (isAudited(request)) {
      if (request.route().template().contains("{")) more += AuditFields.path(request);
      more += AuditFields.details(request);
    }
    write(event, request, status, more);
  }

  private static void write(String event, RequestInfo request, int status, String more) {
    Clearance clearance = request.clearance();
    RequestLog.bearing(
        request,
        AuditFields.word(request.requestId()),
        () ->
            LOG.info(
                "event={} token={} address={} method={} route={} keyspace={} status={}{}",
                event,
                clearance.bearer().map(Bearer::name).orElse("-"),
                request.address().map(InetAddress::getHostAddress).orElse("-"),
                AuditFields.word(request.method()),
                request.route().template(),
                clearance.keyspace().map(AuditFields::word).orElse("-"),
                status,
                more));
  }
}
