package folkmoot.gateway.routes.entities;

import folkmoot.client.transport.TypeVersions;
import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.client.EntityQuery;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.Regions;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.gateway.routes.data.ErasedHistory;
import folkmoot.gateway.routes.data.WatchRoute;
import folkmoot.gateway.routes.services.KeyPoller;
import folkmoot.protocol.TextRule;
import folkmoot.protocol.access.AccessRole;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.HostRule;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.watch.ChangeEvent;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Gives commands to entities, reads and repairs their states, and lists their types. */
public final class EntityRoute {
  private static final List<String> OF_READS =
      List.of("consistency", "timeout", "max_staleness", "max_lag", "region", "details");
  private static final TextRule TYPE = new TextRule("[a-z0-9-]", "[a-z0-9-]", 64);
  private static final byte[] NO_FIELDS = {'{', '}'};

  /** The ids of the commands of this process begin with it. */
  private static final long ID_PREFIX = new SecureRandom().nextLong();

  private static final AtomicLong IDS = new AtomicLong();

  private final RouteDependencies shared;
  private final ParkedRoute parked;
  private final CallsRoute calls;
  private final EntityDetails details;
  private final EntityListRoute lists;
  private final RecordedSteps recorded;
  private final WatchRoute watches;
  private final KeyPoller poller;

  public EntityRoute(RouteDependencies shared, WatchRoute watches, KeyPoller poller) {
    this.poller = poller;
    this.recorded = new RecordedSteps(shared);
    this.lists = new EntityListRoute(shared, recorded);
    this.watches = watches;
    this.shared = shared;
    this.parked = new ParkedRoute(shared);
    this.calls = new CallsRoute(shared);
    this.details = new EntityDetails(shared, calls, recorded);
  }

  /**
   * Serves a route of a keyspace of entities.
   *
   * @param rest the path after a segment such as {@code /entities/}, still percent-encoded
   */
  public CompletionStage<HttpResponse> serve(RequestInfo request, Body body, String rest)
      throws BadRequest {
    Route route = request.route();
    route.requireMethod(request.method());
    if (route != Route.ENTITY || !request.writes()) request.conditions().requireNone();
    if (!request.writes()) Idempotency.requireNone(request);
    String[] segments = rest.split("/", -1);
    return switch (route) {
      case ENTITY_COMMAND ->
          ask(request, entity(segments), PercentDecoding.decode(segments[2]), body);
      case ENTITY ->
          request.writes()
              ? change(request, entity(segments), body)
              : read(request, entity(segments));
      case CALLS -> calls.list(request);
      case CALL -> calls.change(request, segments[0], false);
      case CALL_RETRY -> calls.change(request, segments[0], true);
      case ENTITIES -> lists.serve(request.reading(), type(PercentDecoding.decode(segments[0])));
      case ENTITY_TYPES -> types(request);
      case ENTITY_PAUSE -> control(request).pause();
      case ENTITY_PIN -> control(request).pin(type(PercentDecoding.decode(segments[0])), body);
      case ENTITY_EVENTS -> feed(request, segments[0]).events(entity(segments).id());
      case FEEDS -> feed(request, segments[0]).consumers();
      case FEED ->
          feed(request, segments[0])
              .consumer(Names.require(PercentDecoding.decode(segments[1])), body);
      case PARKED -> parked.list(request);
      case PARKED_COMMAND -> parked.remove(request, segments[0], false);
      case PARKED_RETRY -> parked.remove(request, segments[0], true);
      case MESSAGE -> new MessageRoute(shared).serve(request, entity(segments), segments[2]);
      case SCHEDULES, SCHEDULE ->
          new ScheduleRoute(new RunCalls(shared, this, request)).serve(body, segments);
      default -> new RunRoute(new RunCalls(shared, this, request), poller).serve(body, segments);
    };
  }

  private ControlRoute control(RequestInfo request) throws BadRequest {
    return new ControlRoute(new ControlRequest(shared, request));
  }

  private FeedRoute feed(RequestInfo request, String segment) throws BadRequest {
    return FeedRoute.of(new ControlRequest(shared, request), type(PercentDecoding.decode(segment)));
  }

  /** Follows the states of one type. A record without a state is told as a deletion. */
  public CompletionStage<HttpResponse> watch(RequestInfo request) throws BadRequest {
    String type = type(request.target().parameters().get("entityType"));
    EntityListing.idPrefix(request.target().parameters().getOrDefault("prefix", ""));
    String group = request.keyspace().orElseThrow().groups().get(0).id();
    RequestOptions options =
        shared
            .submitter()
            .options(request, new ServiceQuery(Map.of()).timeout(shared.settings().waits()));
    return recorded.of(group, type, options).thenCompose(steps -> watch(request, type, steps));
  }

  private CompletionStage<HttpResponse> watch(RequestInfo request, String type, StepList steps) {
    Duration timeout = shared.settings().waits().defaultTimeout();
    ErasedHistory erased =
        new ErasedHistory(shared.submitter(), request.keyspace().orElseThrow(), type, timeout);
    try {
      return watches.serve(
          request, EntityKeys.records(type), change -> shown(type, steps, change), erased);
    } catch (BadRequest refused) {
      return CompletableFuture.completedFuture(shared.responses().refusal(request, refused));
    }
  }

  private WatchRoute.Shown shown(String type, StepList steps, ChangeEvent change) {
    String id = change.key().substring(EntityKeys.records(type).length());
    long version = change.position().index();
    StoredEntity stored =
        change.kind() == ChangeEvent.Kind.PUT
            ? StoredEntity.decode(change.value())
            : StoredEntity.NONE;
    String kind = stored.hasState() ? "put" : "delete";
    JsonWriter data =
        stored.hasState()
            ? StateAnswer.of(
                type,
                new EntityQuery.Entity(id, stored, version),
                steps,
                shared.behind().entityTypes())
            : new JsonWriter(id.length() + 60).field("id", id).field("version", version);
    return new WatchRoute.Shown(kind, data.field("type", kind));
  }

  static String type(String type) throws BadRequest {
    Optional<String> fault = TYPE.fault(type);
    if (fault.isPresent())
      throw new BadRequest(
          404,
          "No node has this entity type: a name is 1 to 64 of a-z, 0-9 and -, but this one "
              + fault.get(),
          EntityRefusals.UNKNOWN_TYPE);
    return type;
  }

  private static EntityId entity(String[] segments) throws BadRequest {
    return entity(PercentDecoding.decode(segments[0]), PercentDecoding.decode(segments[1]));
  }

  /** Checks the names of an entity. */
  public static EntityId entity(String type, String id) throws BadRequest {
    return new EntityId(
        type(type), Names.require(id, EntityLimits.ID_BYTES, "An id", "invalid_id"));
  }

  /** Checks a command, and returns its JSON. */
  public static byte[] command(String name, Body body, GatewaySettings.Limits limits)
      throws BadRequest {
    Names.require(name, Names.MAX_BYTES, "The name of a command", EntityRefusals.INVALID_COMMAND);
    byte[] sent = body.bytes(EntityLimits.MESSAGE_BYTES, "Command");
    byte[] json = sent.length == 0 ? NO_FIELDS : sent;
    requireJson(json, limits);
    return json;
  }

  static void requireJson(byte[] json, GatewaySettings.Limits limits) throws BadRequest {
    try {
      JsonReader.requireValue(json, limits.maxJsonDepth());
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
  }

  private CompletionStage<HttpResponse> ask(
      RequestInfo request, EntityId entity, String command, Body body) throws BadRequest {
    ServiceQuery query = new ServiceQuery(request.target().parameters());
    query.allow("remember", "internal");
    boolean isInternal = query.flag("internal", false);
    if (isInternal)
      request.clearance().require(AccessRole.ADMIN, request.keyspace().orElseThrow().name());
    byte[] json = command(command, body, shared.settings().limits());
    return submit(request, query, entity, isInternal ? Repairs.send(command) : command, json);
  }

  /** Sets, deletes or erases a state, in a turn without a handler. */
  private CompletionStage<HttpResponse> change(RequestInfo request, EntityId entity, Body body)
      throws BadRequest {
    ServiceQuery query = new ServiceQuery(request.target().parameters());
    boolean sets = request.method().equals("PUT");
    query.allow("remember", sets ? "stateVersion" : "erase");
    String command =
        sets ? Repairs.SET : query.flag("erase", false) ? Repairs.ERASE : Repairs.DELETE;
    if (query.text("stateVersion").isPresent())
      command = Repairs.set((int) query.number("stateVersion", 1, Integer.MAX_VALUE));
    byte[] state = sets ? body.bytes(EntityLimits.STATE_BYTES, "State") : new byte[0];
    if (sets) requireJson(state, shared.settings().limits());
    Precondition condition = request.conditions().parsed();
    boolean isNew = condition.equals(Precondition.absent());
    if (!isNew && (condition.ifMatch().isEmpty() || condition.ifNoneMatch().isPresent()))
      throw new BadRequest(
          428,
          "A repair needs either If-Match with the version of the entity, or If-None-Match: *",
          "precondition_required");
    Repairs.Change change =
        condition
            .ifMatch()
            .map(tags -> new Repairs.Change(List.copyOf(tags.versions()), tags.any(), state))
            .orElse(new Repairs.Change(List.of(0L), false, state));
    return submit(request, query, entity, command, change.encode());
  }

  CompletionStage<HttpResponse> submit(
      RequestInfo request, ServiceQuery query, EntityId entity, String command, byte[] json)
      throws BadRequest {
    Optional<IdempotencyKey> given =
        Idempotency.withStamp(Idempotency.ofBytes(request, "entities", command, json), request)
            .map(key -> Idempotency.isOfCaller(request) ? key.chosenByCaller() : key);
    long remember =
        query.number(
            "remember",
            EntityLimits.LEAST_REMEMBER_MILLIS,
            EntityLimits.MOST_REMEMBER_MILLIS,
            EntityLimits.USUAL_REMEMBER_MILLIS);
    Operation.Ask ask =
        new Operation.Ask(
                entity.type(),
                entity.id(),
                command,
                json,
                given.orElseGet(EntityRoute::newKey),
                given.isPresent() ? remember : EntityLimits.LEAST_REMEMBER_MILLIS,
                shared.wallMillis() - Idempotency.attemptAge(request).orElse(0L))
            .traced(0, request.traceContext())
            .from(Optional.ofNullable(callers(typeVersions(request)).get(entity.type())));
    return shared
        .submitter()
        .submit(
            groupOf(request, entity),
            ask,
            shared.submitter().options(request, query.timeout(shared.settings().waits())))
        .thenApply(answer ->
            answer.clientReply().orElse(null) instanceof ClientReply.EntityAnswer told
                ? shared
                    .responses()
                    .bytes(
                        request,
                        told.status(),
                        ContentTypes.APPLICATION_JSON,
                        told.json(),
                        shared.answers().headersOfSuccess(request, answer).orElseThrow())
                : failure(request, command, answer));
  }

  /** Reads the header in which a client names its versions of types. */
  public static Map<String, Operation.Ask.Caller> callers(String header) throws BadRequest {
    Map<String, Operation.Ask.Caller> callers = new HashMap<>();
    try {
      TypeVersions.read(header)
          .forEach((type, version) ->
              callers.put(
                  type, new Operation.Ask.Caller(version.number(), version.compatibleWith())));
    } catch (IllegalArgumentException malformed) {
      throw BadRequest.bad(
          TypeVersions.HEADER
              + " must list types with their versions, and perhaps the lowest compatible ones, as in seat=3:2,show=1",
          "invalid_header");
    }
    return callers;
  }

  public static String typeVersions(RequestInfo request) {
    return request.headers().apply("x-type-versions").orElse("");
  }

  static IdempotencyKey newKey() {
    return new IdempotencyKey(new Digest(ID_PREFIX, IDS.incrementAndGet()), Asked.NO_REQUEST);
  }

  private HttpResponse failure(RequestInfo request, String command, Answer answer) {
    if (!Repairs.isChange(command)
        && answer.clientReply().orElse(null) instanceof ClientReply.Refused refused
        && refused.code().equals(EntityRefusals.INVALID_STATE))
      return shared
          .responses()
          .refusal(request, BadRequest.bad(refused.reason(), EntityRefusals.INVALID_COMMAND));
    return shared.answers().failure(request, answer);
  }

  static String groupOf(RequestInfo request, EntityId entity) {
    return request.keyspace().orElseThrow().groupOf(entity.toString()).id();
  }

  private CompletionStage<HttpResponse> read(RequestInfo request, EntityId entity)
      throws BadRequest {
    if (new ServiceQuery(request.target().parameters()).flag("details", false))
      return details.serve(request, entity);
    Parameters asked = Parameters.of(request.target(), OF_READS, shared.settings().waits());
    ReadLevel level = asked.level().orElse(ReadLevel.STRONG);
    String key = EntityKeys.record(entity);
    String group = groupOf(request, entity);
    RequestOptions options =
        shared.submitter().options(request, asked.timeout()).withRegion(asked.region());
    return shared
        .submitter()
        .submit(group, new Operation.Read(key, level, 0, asked.bound(level)), options)
        .thenCompose(answer ->
            level == ReadLevel.STRONG
                    && answer.clientReply().orElse(null) instanceof ClientReply.Absent
                ? shared.submitter().submit(group, scanOf(key), options)
                : CompletableFuture.completedFuture(answer))
        .thenCompose(answer ->
            shared
                .answers()
                .headersOfSuccess(request, answer)
                .map(served ->
                    state(
                        request,
                        entity,
                        answer.clientReply().orElseThrow(),
                        served,
                        () -> recorded.of(group, entity.type(), options)))
                .orElseGet(() ->
                    CompletableFuture.completedFuture(shared.answers().failure(request, answer))))
        .thenApply(response ->
            new Regions(shared.behind().store().keyspaces()).told(asked.region(), response));
  }

  /** Only a scan tells up to which version a key was absent, and a watcher must know that. */
  private static Operation scanOf(String key) {
    ScanRange.Bounds only =
        new ScanRange.Bounds(key, Optional.of(key + '\0'), false, ScanRange.Content.VALUES);
    return new Operation.Scan(
        new ScanRange(key, Optional.empty(), 1, 1).within(only), ReadLevel.STRONG);
  }

  private CompletionStage<HttpResponse> state(
      RequestInfo request,
      EntityId entity,
      ClientReply reply,
      List<HttpHeader> served,
      Supplier<CompletionStage<StepList>> recordedSteps) {
    Optional<ScanRange.Item> item = Optional.empty();
    JsonWriter absent = Responses.error("Entity not found", "entity_not_found");
    if (reply instanceof ClientReply.Found found) {
      item = Optional.of(new ScanRange.Item("", found.version(), found.value()));
      absent.field("index", found.version());
    } else if (reply instanceof ClientReply.Page page) {
      item = page.items().stream().findFirst();
      absent.field("index", page.index());
    }
    StoredEntity stored =
        item.map(record -> StoredEntity.decode(record.value())).orElse(StoredEntity.NONE);
    if (!stored.hasState())
      return CompletableFuture.completedFuture(
          shared.responses().json(request, 404, absent, served));
    long version = item.orElseThrow().version();
    return recordedSteps
        .get()
        .thenApply(steps -> {
          JsonWriter state =
              StateAnswer.of(entity.type(), stored, steps, shared.behind().entityTypes());
          return shared
              .responses()
              .json(
                  request, 200, state.field("version", version), served, DataAnswers.etag(version));
        });
  }

  private CompletionStage<HttpResponse> types(RequestInfo request) throws BadRequest {
    new ServiceQuery(request.target().parameters()).allow();
    Keyspace keyspace = request.keyspace().orElseThrow();
    SortedMap<String, SortedMap<String, OfferedCode>> all =
        new TreeMap<>(shared.behind().entityTypes().get());
    keyspace.pins().keySet().forEach(type -> all.putIfAbsent(type, new TreeMap<>()));
    List<JsonWriter> types = new ArrayList<>();
    all.forEach((type, byNode) -> types.add(written(type, byNode, keyspace)));
    return CompletableFuture.completedFuture(
        shared.responses().json(request, 200, new JsonWriter(256).objects("types", types)));
  }

  private static JsonWriter written(
      String type, Map<String, OfferedCode> byNode, Keyspace keyspace) {
    List<JsonWriter> nodes = new ArrayList<>();
    List<String> stuck = new ArrayList<>();
    byNode.forEach((id, code) -> {
      JsonWriter node = new JsonWriter(48).field("id", id).field("version", code.version());
      if (code.code().admitsOlder()) node.field("compatibleWith", code.code().compatibleWith());
      if (code.version() == HostRule.STUCK) stuck.add(id);
      else nodes.add(node);
    });
    JsonWriter json =
        new JsonWriter(160).field("name", type).objects("nodes", nodes).list("stuck", stuck);
    VersionPin pin = keyspace.pins().get(type);
    if (pin == null) return json;
    byte[] except = ControlRoute.partitions(keyspace.groups().size(), pin::excepts);
    return json.begin("pin").field("version", pin.version()).raw("except", except).end();
  }
}
