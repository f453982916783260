package folkmoot.gateway.routes.admin;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.CatalogAsker;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.Route;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Shows, adds and removes the nodes of the cluster, replaces their disks, and recovers from their
 * loss.
 */
public final class ClusterRoute {
  private static final int MOST_BYTES = 1024;
  private static final int MOST_RECOVERY_BYTES = 16 << 10;

  private final GatewaySettings settings;
  private final CatalogAsker catalog;
  private final Responses responses;
  private final KeyspaceCache known;

  public ClusterRoute(
      GatewaySettings settings, CatalogAsker catalog, Responses responses, KeyspaceCache known) {
    this.known = known;
    this.settings = settings;
    this.catalog = catalog;
    this.responses = responses;
  }

  /** Shows the nodes and the moves (GET), or adds a node (POST). */
  public CompletionStage<HttpResponse> nodes(RequestInfo request, Body body) throws BadRequest {
    if (!List.of("GET", "HEAD", "POST").contains(request.method()))
      throw BadRequest.method(Route.NODES.methods());
    Duration timeout = catalog.timeout(request, "a node");
    if (!request.writes())
      return catalog
          .consult(timeout, to -> new CatalogRequest.ShowNodes(timeout, to))
          .thenApply(reply -> answer(request, reply));
    String nodeId =
        NodeBody.parse(body.bytes(MOST_BYTES, "Node"), settings.limits().maxJsonDepth());
    return catalog
        .ask(timeout, to -> new CatalogRequest.AddNode(nodeId, timeout, to))
        .thenApply(reply -> answer(request, reply));
  }

  /** Removes a node: DELETE. Its id is still percent-encoded. */
  public CompletionStage<HttpResponse> remove(RequestInfo request, String rawId) throws BadRequest {
    if (!request.method().equals("DELETE")) throw BadRequest.method(Route.NODE.methods());
    String nodeId = PercentDecoding.decode(rawId);
    Duration timeout = catalog.timeout(request, "a node");
    return catalog
        .ask(timeout, to -> new CatalogRequest.RemoveNode(nodeId, timeout, to))
        .thenApply(reply -> answer(request, reply));
  }

  /**
   * The disk of a node, all others that it had being gone: PUT.
   *
   * @param rawId the path segment, still percent-encoded
   */
  public CompletionStage<HttpResponse> disk(RequestInfo request, Body body, String rawId)
      throws BadRequest {
    if (!request.method().equals("PUT")) throw BadRequest.method(Route.DISK.methods());
    String nodeId = PercentDecoding.decode(rawId);
    Duration timeout = catalog.timeout(request, "a disk");
    Optional<String> diskId =
        DiskBody.parse(body.bytes(MOST_BYTES, "Disk"), settings.limits().maxJsonDepth());
    return catalog
        .ask(timeout, to -> new CatalogRequest.Replace(nodeId, diskId, timeout, to))
        .thenApply(reply -> answer(request, reply));
  }

  /** Recovers the groups that have lost their majority: POST. */
  public CompletionStage<HttpResponse> recover(RequestInfo request, Body body) throws BadRequest {
    if (!request.method().equals("POST")) throw BadRequest.method(Route.RECOVERY.methods());
    Duration timeout = catalog.timeout(request, "a recovery");
    RecoveryBody asked =
        RecoveryBody.parse(
            body.bytes(MOST_RECOVERY_BYTES, "Recovery"), settings.limits().maxJsonDepth());
    return catalog
        .ask(
            timeout,
            to ->
                new CatalogRequest.Recover(
                    asked.lost(), asked.isPreview(), asked.keepsPositions(), timeout, to))
        .thenApply(reply ->
            reply instanceof CatalogReply.Recovered done
                ? responses.json(request, asked.isPreview() ? 200 : 202, shown(done))
                : answer(request, reply));
  }

  private HttpResponse answer(RequestInfo request, CatalogReply reply) {
    return switch (reply) {
      case CatalogReply.Nodes nodes ->
          responses.json(request, request.writes() ? 202 : 200, shown(nodes));
      case CatalogReply.NodeRefused refused -> {
        int status = refused.cause() == CatalogReply.NodeRefused.Cause.NODE_NOT_HEARD ? 404 : 409;
        yield notApplied(
            request,
            status,
            Responses.error(refused.message(), refused.cause().name().toLowerCase(Locale.ROOT)));
      }
      case CatalogReply.Replaced replaced -> {
        JsonWriter body =
            new JsonWriter(100)
                .field("nodeId", replaced.nodeId())
                .field("diskId", replaced.diskId());
        yield responses.json(request, 200, body);
      }
      case CatalogReply.NoNode no -> {
        JsonWriter body =
            Responses.error("Node not found", "node_not_found").field("nodeId", no.nodeId());
        yield notApplied(request, 404, body);
      }
      case CatalogReply.OnAnotherDisk other -> notApplied(request, 409, another(other));
      case CatalogReply.Refused refused ->
          responses.refusal(request, DiskBody.wrong(refused.reason()));
      case CatalogReply.Shown _,
          CatalogReply.Created _,
          CatalogReply.Altered _,
          CatalogReply.Dropped _,
          CatalogReply.Exists _,
          CatalogReply.NoKeyspace _,
          CatalogReply.NotAllUpdated _,
          CatalogReply.Unavailable _,
          CatalogReply.Unknown _,
          CatalogReply.KeysRecorded _,
          CatalogReply.Advanced _,
          CatalogReply.Recovered _ ->
          catalog.failure(request, reply);
    };
  }

  /** Who has not heard it is named: another node may have. */
  private JsonWriter another(CatalogReply.OnAnotherDisk other) {
    String self = responses.self();
    if (other.heard().isEmpty()) {
      String error =
          String.format(
              Locale.ROOT,
              "Node unreachable: %s has received nothing from %s; ask another node",
              self,
              other.nodeId());
      return Responses.error(error, "node_not_heard");
    }
    String error =
        String.format(Locale.ROOT, "Wrong disk: %s has reported another disk id", other.nodeId());
    return Responses.error(error, "another_disk").field("diskId", other.heard().get());
  }

  private HttpResponse notApplied(RequestInfo request, int status, JsonWriter body) {
    return responses.json(request, status, body.field("outcome", Responses.NOT_APPLIED));
  }

  private JsonWriter shown(CatalogReply.Nodes nodes) {
    return new JsonWriter(1024)
        .field("revision", nodes.topology().revision())
        .objects(
            "nodes",
            nodes.topology().nodes().values().stream()
                .map(node -> shown(node, node.state().label()))
                .toList())
        .objects("spares", nodes.spares().stream().map(node -> shown(node, "spare")).toList())
        .objects("moves", nodes.moves().stream().map(this::shown).toList());
  }

  private static JsonWriter shown(NodeEntry node, String state) {
    return new JsonWriter(200)
        .field("id", node.nodeId())
        .field("disk", node.diskId())
        .field("state", state)
        .field("address", node.address())
        .field("region", node.location().region())
        .field("datacenter", node.location().datacenter());
  }

  private JsonWriter shown(PlannedMove move) {
    List<String> full =
        move.add().stream().filter(id -> known.diskOf(id).lacksRoomFor(move.group())).toList();
    JsonWriter shown =
        new JsonWriter(120)
            .field("group", move.group())
            .list("add", List.copyOf(move.add()))
            .list("remove", List.copyOf(move.remove()))
            .field("phase", move.phase());
    return full.isEmpty() ? shown : shown.list("waitsForDiskSpaceAt", full);
  }

  private static JsonWriter shown(CatalogReply.Recovered done) {
    return new JsonWriter(1024)
        .objects("groups", done.groups().stream().map(ClusterRoute::shown).toList());
  }

  private static JsonWriter shown(CatalogReply.Survivor each) {
    JsonWriter shown =
        new JsonWriter(120)
            .field("group", each.group())
            .field("survivor", each.nodeId().orElse(null))
            .field("lastIndex", each.lastIndex());
    return each.damage()
        .map(damage ->
            shown
                .field("damagedCopy", damage.nodeId())
                .field("olderCopy", damage.olderCopy().orElse(null))
                .field("advice", damage.advice(each.group())))
        .orElse(shown);
  }
}
