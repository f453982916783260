package folkmoot.gateway.routes.admin;

import folkmoot.gateway.Answer;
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
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.access.AccessRole;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.catalog.SplitSurvey;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.engine.Guarantees;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The keyspaces themselves: list, create, describe, alter, drop. */
public final class KeyspaceRoute {
  /** No other route about the system takes a larger body. */
  public static final int MOST_BYTES = 64 * 1024;

  private static final Duration GLANCE = Duration.ofSeconds(1);

  /** Of a keyspace that only a plug-in or a later release can serve. */
  private static final Guarantees UNKNOWN_STRATEGY =
      new Guarantees(
          "",
          "this node does not know the strategy: install its plug-in, or update the node",
          0,
          0);

  private final GatewaySettings settings;
  private final CatalogAsker catalog;
  private final StoreCalls gateway;
  private final Responses responses;
  private final EngineTypes types;

  public KeyspaceRoute(
      GatewaySettings settings,
      CatalogAsker catalog,
      StoreCalls gateway,
      Responses responses,
      EngineTypes types) {
    this.settings = settings;
    this.catalog = catalog;
    this.gateway = gateway;
    this.responses = responses;
    this.types = types;
  }

  /** All of them: GET, POST. */
  public CompletionStage<HttpResponse> all(RequestInfo request, Body body) throws BadRequest {
    Duration timeout = catalog.timeout(request, "a keyspace");
    return switch (request.method()) {
      case "GET" ->
          catalog
              .consult(timeout, to -> new CatalogRequest.Show(Optional.empty(), timeout, to))
              .thenApply(reply -> answer(request, reply));
      case "POST" -> {
        KeyspaceBody.Wanted wanted =
            KeyspaceBody.parse(
                body.bytes(MOST_BYTES, "Keyspace"), settings.limits().maxJsonDepth(), types);
        request.clearance().require(AccessRole.ADMIN, wanted.name());
        yield catalog
            .ask(
                timeout,
                to -> new CatalogRequest.Create(wanted.name(), wanted.settings(), timeout, to))
            .thenApply(reply -> answer(request, reply));
      }
      default -> throw BadRequest.method(Route.KEYSPACES.methods());
    };
  }

  /** One of them: GET, PATCH, DELETE. */
  public CompletionStage<HttpResponse> one(RequestInfo request, Body body, String rawName)
      throws BadRequest {
    String name = PercentDecoding.decode(rawName);
    Duration timeout = catalog.timeout(request, "a keyspace");
    return switch (request.method()) {
      case "GET" ->
          catalog
              .consult(timeout, to -> new CatalogRequest.Show(Optional.of(name), timeout, to))
              .thenCompose(reply -> described(request, reply));
      case "PATCH" -> {
        KeyspaceBody change =
            KeyspaceBody.of(
                body.bytes(MOST_BYTES, "Keyspace"), settings.limits().maxJsonDepth(), types);
        yield catalog
            .ask(timeout, change.asChange(name, timeout)::apply)
            .thenApply(reply -> answer(request, reply));
      }
      case "DELETE" ->
          catalog
              .ask(timeout, to -> new CatalogRequest.Drop(name, timeout, to))
              .thenApply(reply -> answer(request, reply));
      default -> throw BadRequest.method(Route.KEYSPACE.methods());
    };
  }

  /**
   * Does what is asked of a keyspace that this node knows nothing of, if there is one.
   *
   * @param then is given the keyspace
   */
  public CompletionStage<HttpResponse> learn(
      RequestInfo request, String name, Function<Keyspace, CompletionStage<HttpResponse>> then) {
    Duration timeout = gateway.left(request, catalog.patience(request));
    return catalog
        .consult(timeout, to -> new CatalogRequest.Show(Optional.of(name), timeout, to))
        .thenCompose(reply ->
            reply instanceof CatalogReply.Shown shown
                ? then.apply(shown.keyspaces().get(0))
                : done(answer(request, reply)));
  }

  // ---- answers

  private HttpResponse answer(RequestInfo request, CatalogReply reply) {
    return switch (reply) {
      case CatalogReply.Created created ->
          responses.json(request, 201, settings(created.keyspace()));
      case CatalogReply.Altered altered ->
          responses.json(request, 202, settings(altered.keyspace()));
      case CatalogReply.Dropped dropped ->
          responses.json(
              request,
              200,
              new JsonWriter(60).field("success", true).field("name", dropped.name()));
      case CatalogReply.Shown shown -> {
        List<JsonWriter> all =
            shown.keyspaces().stream()
                .filter(keyspace -> request.clearance().mayRead(keyspace.name()))
                .map(this::settings)
                .toList();
        yield responses.json(request, 200, new JsonWriter(500).objects("keyspaces", all));
      }
      case CatalogReply.NoKeyspace no -> responses.noKeyspace(request, no.name());
      case CatalogReply.Exists exists ->
          error(request, 409, "Keyspace exists", "keyspace_exists", exists.name());
      case CatalogReply.Refused refused ->
          responses.refusal(request, KeyspaceBody.wrong(refused.field(), refused.reason()));
      case CatalogReply.NodeRefused refused ->
          responses.json(
              request,
              409,
              Responses.error(refused.message(), refused.cause().name().toLowerCase(Locale.ROOT))
                  .field("outcome", Responses.NOT_APPLIED));
      case CatalogReply.NotAllUpdated behind -> notAllUpdated(request, behind);
      case CatalogReply.Unavailable _,
          CatalogReply.Unknown _,
          CatalogReply.Replaced _,
          CatalogReply.NoNode _,
          CatalogReply.OnAnotherDisk _,
          CatalogReply.KeysRecorded _,
          CatalogReply.Nodes _,
          CatalogReply.Advanced _,
          CatalogReply.Recovered _ ->
          catalog.failure(request, reply);
    };
  }

  private HttpResponse notAllUpdated(RequestInfo request, CatalogReply.NotAllUpdated behind) {
    return responses.json(
        request,
        409,
        Responses.error(behind.advice(), "not_all_updated")
            .list("nodes", behind.nodes())
            .field("outcome", Responses.NOT_APPLIED));
  }

  private HttpResponse error(
      RequestInfo request, int status, String error, String code, String name) {
    JsonWriter body = Responses.error(error, code).field("name", name);
    if (request.writes()) body.field("outcome", Responses.NOT_APPLIED);
    return responses.json(request, status, body);
  }

  private JsonWriter settings(Keyspace keyspace) {
    return settings(keyspace, Optional.empty());
  }

  private JsonWriter settings(Keyspace keyspace, Optional<SplitSurvey> split) {
    KeyspaceSettings settings = keyspace.settings();
    Optional<EngineType> type = types.of(keyspace);
    Guarantees guarantees =
        type.map(known ->
                known.guarantees(
                    settings.withReplicas(fewestCopies(keyspace)), this.settings.quorums().write()))
            .orElse(UNKNOWN_STRATEGY);
    JsonWriter body =
        new JsonWriter(500)
            .field("name", keyspace.name())
            .field("strategy", settings.strategy())
            .field("replicas", settings.replicas())
            .field("partitions", settings.partitions())
            .list("members", settings.members())
            .field("w", guarantees.concern());
    settings.options().forEach(body::field);
    if (type.filter(known -> known.options().contains(Partitioning.OPTION)).isPresent()
        && !settings.options().containsKey(Partitioning.OPTION))
      body.field(Partitioning.OPTION, Partitioning.KEY.label());
    if (type.filter(known -> known.options().contains(KeyspaceContent.OPTION)).isPresent()
        && !settings.options().containsKey(KeyspaceContent.OPTION))
      body.field(KeyspaceContent.OPTION, KeyspaceContent.KEYS.label());
    keyspace
        .next()
        .ifPresent(next -> {
          body.begin("next").field("w", next.concern().orElse(null));
          next.options().forEach(body::field);
          body.end();
        });
    SplitFields.write(keyspace.splits(), split, body);
    return body.field("promises", guarantees.sentence())
        .field("canLoseNodes", Math.max(0, guarantees.canLoseNodes() - unableCopies(keyspace)))
        .field("writesSurviveNodes", guarantees.writesSurviveNodes())
        .field("maxFaultyNodes", maxFaultyNodes(keyspace))
        .list(
            "features",
            type.stream().flatMap(known -> known.features().stream()).map(Feature::label).toList())
        .list("readLevels", type.map(EngineType::levelNames).orElse(List.of()));
  }

  /** A group has fewer copies than its keyspace asks for while there are too few nodes. */
  private static int fewestCopies(Keyspace keyspace) {
    return keyspace.groups().stream().mapToInt(group -> group.settled().size()).min().orElseThrow();
  }

  /** Counts the copies that cannot acknowledge a write, in the partition with most of them. */
  private int unableCopies(Keyspace keyspace) {
    KeyspaceCache known = gateway.store().keyspaces();
    Optional<Topology> nodes = known.catalog().flatMap(Catalog::topology);
    int most = 0;
    for (Keyspace.Group group : keyspace.groups()) {
      int unable = 0;
      for (String nodeId : group.settledNodes()) {
        boolean isLost =
            nodes
                .map(all -> all.nodes().get(nodeId))
                .filter(node -> node.state() == NodeEntry.State.LOST)
                .isPresent();
        if (isLost || !known.diskOf(nodeId).storesWritesOf(group.id())) unable++;
      }
      most = Math.max(most, unable);
    }
    return most;
  }

  private int maxFaultyNodes(Keyspace keyspace) {
    return types.of(keyspace).map(type -> type.maxFaultyNodes(keyspace.settings())).orElse(0);
  }

  /** With who leads each group, as far as a member says so at once. */
  private CompletionStage<HttpResponse> described(RequestInfo request, CatalogReply reply) {
    if (!(reply instanceof CatalogReply.Shown shown)) return done(answer(request, reply));
    Keyspace keyspace = shown.keyspaces().get(0);
    // Groups that tolerate faulty members have views: the number and the primary of the present
    // one.
    boolean hasViews = maxFaultyNodes(keyspace) > 0;
    List<CompletionStage<JsonWriter>> groups = new ArrayList<>();
    for (Keyspace.Group group : keyspace.groups()) {
      if (types.of(keyspace).filter(EngineType::reportsConflicts).isPresent()) {
        groups.add(
            gateway
                .report(request, group.id(), EngineType.COPIES, GLANCE)
                .thenApply(answer -> withCopies(group, answer)));
        continue;
      }
      if (types.of(keyspace).filter(EngineType::hasLeaders).isEmpty()) {
        groups.add(done(group(group, Optional.empty(), hasViews)));
        continue;
      }
      groups.add(
          gateway
              .describe(request, group.id(), true, 0, GLANCE)
              .thenApply(answer -> group(group, status(answer), hasViews)));
    }
    CompletionStage<List<JsonWriter>> all = done(new ArrayList<>());
    for (CompletionStage<JsonWriter> each : groups) {
      all =
          all.thenCombine(
              each,
              (list, one) -> {
                list.add(one);
                return list;
              });
    }
    return all.thenCombine(
        SplitFields.survey(keyspace, gateway.store(), GLANCE),
        (list, split) ->
            responses.json(
                request, 200, settings(keyspace, Optional.of(split)).objects("groups", list)));
  }

  /** With how far its copies are, if one of them says so. */
  private static JsonWriter withCopies(Keyspace.Group group, Answer answer) {
    JsonWriter body = group(group, Optional.empty(), false);
    if (answer instanceof Answer.Replied replied
        && replied.reply() instanceof ClientReply.EngineAnswer told)
      body.raw("copies", told.json());
    return body;
  }

  private static Optional<NodeStatus> status(Answer answer) {
    return answer instanceof Answer.Replied replied && replied.reply() instanceof NodeStatus told
        ? Optional.of(told)
        : Optional.empty();
  }

  private static JsonWriter group(
      Keyspace.Group group, Optional<NodeStatus> told, boolean hasViews) {
    String leader = told.flatMap(NodeStatus::leaderId).orElse(null);
    JsonWriter body =
        new JsonWriter(200)
            .field("id", group.id())
            .list("members", group.nodes())
            .field("leader", leader);
    if (hasViews) {
      body.field("primary", leader);
      told.ifPresent(status -> body.field("view", status.term()));
    }
    told.ifPresent(status ->
        body.field("term", status.term())
            .field("commitIndex", status.commitIndex())
            .field("totalKeys", status.totalKeys()));
    return body;
  }

  private static <T> CompletionStage<T> done(T value) {
    return CompletableFuture.completedFuture(value);
  }
}
