package folkmoot.gateway.routes.admin;

import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.Backends;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.FormatHolds;
import folkmoot.protocol.Release;
import folkmoot.protocol.access.AccessGrant;
import folkmoot.protocol.backup.ArchiveStatus;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.DiskRoom;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.monitor.Redaction;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The node about itself: /status and /health. */
public final class NodeRoutes {
  /** The launcher names the commit of this build. */
  public static final String COMMIT = System.getProperty("moot.commit", "unknown");

  private static final int KEYS_SHOWN = 100;

  private final GatewaySettings settings;
  private final StoreCalls gateway;
  private final Responses responses;
  private final DataAnswers answers;
  private final Backends backends;
  private final Supplier<Optional<String>> obstacle;

  /**
   * {@code obstacle} says why this node is not ready whatever its engines say: it stops, or is no
   * member.
   */
  public NodeRoutes(
      GatewaySettings settings,
      StoreCalls gateway,
      Responses responses,
      DataAnswers answers,
      Backends backends,
      Supplier<Optional<String>> obstacle) {
    this.settings = settings;
    this.gateway = gateway;
    this.responses = responses;
    this.answers = answers;
    this.backends = backends;
    this.obstacle = obstacle;
  }

  public CompletionStage<HttpResponse> status(RequestInfo request) {
    int keys =
        request.clearance().mayRead(Keyspace.DEFAULT) && keepsDefault(request) ? KEYS_SHOWN : 0;
    return gateway
        .describe(request, group(request), false, keys, settings.waits().defaultTimeout())
        .thenApply(answer ->
            status(answer)
                .map(status -> responses.json(request, 200, shown(status, keepsDefault(request))))
                .orElseGet(() -> answers.failure(request, answer)));
  }

  /** A problem may name paths and keys, so only a reader of all keyspaces sees it. */
  public HttpResponse archive(RequestInfo request) throws BadRequest {
    Parameters.requireNone(request.target());
    Optional<ArchiveStatus> status = backends.archive().get();
    Optional<String> problem = status.flatMap(ArchiveStatus::problem);
    if (!request.clearance().mayRead(AccessGrant.ALL))
      problem = problem.map(text -> Redaction.HIDDEN);
    JsonWriter body =
        new JsonWriter(256)
            .field("enabled", status.isPresent())
            .field("archiver", status.flatMap(ArchiveStatus::archiver).orElse(null))
            .field(
                "latest", status.flatMap(ArchiveStatus::latest).map(Instant::toString).orElse(null))
            .field("problem", problem.orElse(null))
            .list("leftOut", status.map(ArchiveStatus::leftOut).orElse(List.of()));
    return responses.json(request, 200, body);
  }

  /** The process answers: that is all it says. */
  public HttpResponse live(RequestInfo request) {
    return responses.json(request, 200, new JsonWriter(32).field("status", "live"));
  }

  public CompletionStage<HttpResponse> ready(RequestInfo request) {
    return whyNotReady(request).thenApply(against -> ready(request, against));
  }

  public CompletionStage<Optional<String>> whyNotReady(RequestInfo request) {
    Optional<String> against = obstacle.get();
    if (against.isPresent()) return CompletableFuture.completedFuture(against);
    return gateway
        .describe(request, group(request), false, 0, settings.waits().readyTimeout())
        .thenApply(this::reasonAgainst);
  }

  /**
   * The group of {@code default} stands for the node. Without a copy of it, that of the catalog
   * does.
   */
  private String group(RequestInfo request) {
    if (!keepsDefault(request)) return Keyspace.SYSTEM;
    return request
        .keyspace()
        .map(keyspace -> keyspace.groups().get(0).id())
        .orElse(Keyspace.DEFAULT);
  }

  /** A new member counts as a keeper while it waits for its copy of a keyspace of all nodes. */
  private boolean keepsDefault(RequestInfo request) {
    return request
        .keyspace()
        .map(keyspace ->
            keyspace.groups().get(0).settledNodes().contains(responses.self())
                || (keyspace.sizing() == Keyspace.Sizing.EVERY_NODE
                    && keyspace.settings().members().isEmpty()
                    && !isOutsider()))
        .orElse(true);
  }

  /** Until the nodes first change, all members have a copy of a keyspace of all nodes. */
  private boolean isOutsider() {
    return backends
        .keyspaces()
        .catalog()
        .flatMap(Catalog::topology)
        .filter(topology -> topology.nodes().containsKey(responses.self()))
        .isEmpty();
  }

  private HttpResponse ready(RequestInfo request, Optional<String> against) {
    if (against.isEmpty())
      return responses.json(request, 200, new JsonWriter(32).field("status", "ready"));
    JsonWriter body = Responses.error("Not ready", "not_ready");
    return responses.json(
        request, 503, body.field("status", "not_ready").field("reason", against.get()));
  }

  private Optional<String> reasonAgainst(Answer answer) {
    if (obstacle.get().isPresent()) return obstacle.get();
    return status(answer)
        .map(status -> status.ready() ? Optional.<String>empty() : reason(status))
        .orElse(Optional.of("the engine of this node does not answer"));
  }

  private static Optional<String> reason(NodeStatus status) {
    return Optional.of(status.notReadyReason().isEmpty() ? "not ready" : status.notReadyReason());
  }

  private static Optional<NodeStatus> status(Answer answer) {
    return answer instanceof Answer.Replied replied && replied.reply() instanceof NodeStatus status
        ? Optional.of(status)
        : Optional.empty();
  }

  private JsonWriter shown(NodeStatus status, boolean keepsDefault) {
    JsonWriter body =
        new JsonWriter(1024)
            .field("nodeId", status.nodeId())
            .field("role", (keepsDefault ? status.role() : Role.LEARNER).label())
            .field("term", status.term())
            .field("leaderId", status.leaderId().filter(leader -> keepsDefault).orElse(null))
            .field("totalKeys", keepsDefault ? status.totalKeys() : 0)
            .list("keys", status.firstKeys())
            .begin("config")
            .field("writeQuorum", settings.quorums().write().among(status.voters()))
            .field("readQuorum", settings.quorums().read().among(status.voters()))
            .field("totalNodes", status.voters())
            .end()
            .field("region", settings.self().region())
            .field("datacenter", settings.self().datacenter())
            .field("commitIndex", status.commitIndex())
            .field("appliedIndex", status.appliedIndex())
            .field("logLength", status.logLength())
            .field("disk", status.disk().map(DiskRoom::label).orElse(null))
            .field("security", settings.self().exposure().security())
            .field("release", Release.CURRENT.name())
            .field("commit", COMMIT)
            .field("level", Release.CURRENT.level());
    format(body);
    metrics(body, status);
    if (!keepsDefault) body.field("keepsDefault", false);
    return body.field("canLoseMoreNodes", status.canLoseMoreNodes());
  }

  /** Returns the highest format that the cluster has used, once this node knows the catalog. */
  public Optional<Integer> formatInUse() {
    return backends.keyspaces().catalog().map(Catalog::level);
  }

  public FormatHolds formatHolds() {
    return backends.formatHolds().get();
  }

  private void format(JsonWriter body) {
    Optional<Integer> inUse = formatInUse();
    FormatHolds holds = formatHolds();
    body.begin("format")
        .raw("inUse", orNull(inUse))
        .raw("heldAt", orNull(holds.heldAt()))
        .list("heldBy", holds.heldBy())
        .raw("wayBackOpen", orNull(inUse.flatMap(used -> holds.heldAt().map(held -> used <= held))))
        .end();
  }

  private static byte[] orNull(Optional<?> numberOrFlag) {
    return numberOrFlag.map(String::valueOf).orElse("null").getBytes(StandardCharsets.UTF_8);
  }

  private static void metrics(JsonWriter body, NodeStatus status) {
    NodeStatus.Percentiles consensus = status.consensusMillis();
    NodeStatus.Percentiles lag = status.replicationLagMillis();
    body.begin("metrics")
        .field("operationsCommitted", status.operationsCommitted())
        .field("leadershipChanges", status.leadershipChanges())
        .field("networkErrors", status.networkErrors())
        .begin("consensusTimeMs")
        .field("p50", consensus.p50())
        .field("p95", consensus.p95())
        .field("p99", consensus.p99())
        .end()
        .begin("replicationLagMs")
        .field("p50", lag.p50())
        .field("p99", lag.p99())
        .end()
        .end();
  }
}
