package folkmoot.gateway.routes.monitor;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.protocol.monitor.Alert;
import folkmoot.protocol.monitor.AlertType;
import folkmoot.protocol.monitor.Assessment;
import folkmoot.protocol.monitor.Checks;
import folkmoot.protocol.monitor.Forecast;
import folkmoot.protocol.monitor.NodeReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Shows what the monitor of this node knows. None of these routes needs another node. */
public final class MonitorRoutes {
  private static final String CUT = "cut";

  private record AlertsBody(String observer, List<Alert> alerts) {}

  private record NodeChecks(String node, Optional<Long> reportAgeMs, Optional<Checks> checks) {}

  private record ChecksBody(String observer, Alert.State state, List<NodeChecks> nodes) {}

  private final MonitorClient monitor;

  public MonitorRoutes(MonitorClient monitor) {
    this.monitor = monitor;
  }

  public CompletionStage<HttpResponse> cluster(RequestInfo request) throws BadRequest {
    Parameters.requireNone(request.target());
    return monitor.serve(
        request,
        true,
        now -> monitor.ok(request, monitor.view(now).withGrantsOf(request.clearance()).toArray()));
  }

  public CompletionStage<HttpResponse> alerts(RequestInfo request) throws BadRequest {
    Parameters.requireNone(request.target());
    return monitor.serve(
        request,
        false,
        now -> monitor.ok(request, new AlertsBody(now.seen().observer(), now.alerts().all())));
  }

  public CompletionStage<HttpResponse> checks(RequestInfo request) throws BadRequest {
    Parameters.requireNone(request.target());
    return monitor.serve(request, false, now -> monitor.ok(request, checks(now)));
  }

  private static ChecksBody checks(Assessment now) {
    List<NodeChecks> nodes =
        now.seen().nodes().values().stream()
            .map(node ->
                new NodeChecks(
                    node.id(), node.reportAgeMs(), node.report().map(NodeReport::checks)))
            .toList();
    return new ChecksBody(
        now.seen().observer(), now.alerts().state(AlertType.ORDER_VIOLATION), nodes);
  }

  public CompletionStage<HttpResponse> forecast(RequestInfo request) throws BadRequest {
    Map<String, String> parameters = request.target().parameters();
    for (String name : parameters.keySet()) Parameters.requireKnown(name, List.of(CUT));
    String names = parameters.getOrDefault(CUT, "");
    return monitor.serve(
        request,
        false,
        now ->
            monitor.ok(request, Forecast.of(now.seen(), cut(names, now.seen().nodes().keySet()))));
  }

  /** Reads node ids, with {@code n1} short for {@code node-1} as in faults. */
  private static SortedSet<String> cut(String names, Set<String> nodes) throws BadRequest {
    SortedSet<String> cut = new TreeSet<>();
    for (String name : names.split(",", -1)) {
      String given = name.strip();
      cut.add(nodes.contains(given) ? given : given.replaceFirst("^n(?=[0-9]+$)", "node-"));
    }
    Optional<String> unknown = cut.stream().filter(name -> !nodes.contains(name)).findFirst();
    if (unknown.isEmpty() && cut.size() < nodes.size()) return cut;
    throw BadRequest.bad(
        unknown
                .map(name -> "There is no node " + BadRequest.quoted(name))
                .orElse("These are all nodes")
            + ": cut must name some but not all of these nodes, with commas between: "
            + String.join(", ", nodes),
        "invalid_cut");
  }
}
