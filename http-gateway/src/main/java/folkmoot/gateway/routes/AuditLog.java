package folkmoot.gateway.routes;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.access.AccessFile;
import folkmoot.gateway.routes.common.AccessRefusal;
import folkmoot.gateway.routes.common.BadRequest;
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
import java.net.URLEncoder;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts refusals, and logs them and the requests of administrators. No line has a key, a value or
 * a token.
 */
final class AuditLog {
  private static final Logger LOG = LoggerFactory.getLogger(AccessFile.AUDIT_LOGGER);
  private static final Metric REFUSALS =
      Metric.counter(
          "folkmoot_access_refusals_total",
          "Requests refused, and streams ended, because of their token or origin.",
          "reason");
  private static final int LINES_PER_SECOND = 10;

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
    } else if (clearance.bearer().isPresent()
        && (clearance.isAdministrative()
            || request
                .route()
                .right()
                .role(request.method())
                .filter(AccessRole.ADMIN::equals)
                .isPresent())) {
      // A command needs this role only as an internal one.
      String internal = request.route() == Route.ENTITY_COMMAND ? " internal=true" : "";
      // The path names the node, fault, saga or entity. No route of administrators has a key.
      write("admin", request, status, "path=" + word(request.target().path()) + internal);
    }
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
    write(
        event,
        request,
        status,
        "reason=" + reason.label() + " omitted=" + count.omitted().getAndSet(0));
  }

  private static void write(String event, RequestInfo request, int status, String more) {
    Clearance clearance = request.clearance();
    RequestLog.bearing(
        request,
        word(request.requestId()),
        () ->
            LOG.info(
                "event={} token={} address={} method={} route={} keyspace={} status={} {}",
                event,
                clearance.bearer().map(Bearer::name).orElse("-"),
                request.address().map(InetAddress::getHostAddress).orElse("-"),
                word(request.method()),
                request.route().template(),
                clearance.keyspace().map(AuditLog::word).orElse("-"),
                status,
                more));
  }

  /** Encodes the text of a client, so that it can forge neither a line nor a field. */
  private static String word(String text) {
    return URLEncoder.encode(BadRequest.brief(text), UTF_8).replace("%2F", "/");
  }
}
