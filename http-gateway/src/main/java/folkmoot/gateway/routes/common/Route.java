package folkmoot.gateway.routes.common;

import folkmoot.protocol.access.AccessGrant;
import folkmoot.protocol.catalog.Keyspace;
import java.util.Set;

/**
 * Lists the routes of the HTTP API. Paths are matched by the templates, in which a variable stands
 * for one segment. Metrics and log lines name the template, which contains nothing that a client
 * chose.
 */
public enum Route {
  KEY("/key/{key}", Subject.KEYS, "GET, PUT, DELETE", Right.DATA, Trait.TAKES_REST),
  KEYSPACE_KEY(
      "/v1/keyspaces/{keyspace}/keys/{key}", Subject.KEYS, "GET, PUT, PATCH, DELETE", Right.DATA),
  KEYS("/v1/keyspaces/{keyspace}/keys", Subject.KEYS, "GET, DELETE", Right.DATA),
  INCREMENT("/v1/keyspaces/{keyspace}/keys/{key}/increment", Subject.KEYS, "POST", Right.DATA),
  OPS("/v1/keyspaces/{keyspace}/keys/{key}/ops", Subject.KEYS, "POST", Right.DATA),
  REPLICAS("/v1/keyspaces/{keyspace}/keys/{key}/replicas", Subject.KEYS, "GET", Right.DATA),
  BATCH("/v1/keyspaces/{keyspace}/batch", Subject.KEYS, "POST", Right.DATA),
  TRANSACTION("/v1/keyspaces/{keyspace}/txn", Subject.KEYS, "POST", Right.DATA),
  READ_BUNDLE(
      "/v1/keyspaces/{keyspace}/bundles/reads", Subject.KEYS, "POST", Right.READING, Trait.BUNDLE),
  WRITE_BUNDLE(
      "/v1/keyspaces/{keyspace}/bundles/writes", Subject.KEYS, "POST", Right.DATA, Trait.BUNDLE),
  APPEND_BUNDLE(
      "/v1/keyspaces/{keyspace}/bundles/appends",
      Subject.STREAMS,
      "POST",
      Right.DATA,
      Trait.BUNDLE),
  COMMAND_BUNDLE(
      "/v1/keyspaces/{keyspace}/bundles/commands",
      Subject.ENTITIES,
      "POST",
      Right.DATA,
      Trait.BUNDLE),
  WATCH("/v1/keyspaces/{keyspace}/watch", Subject.KEYS, "GET", Right.DATA, Trait.FOLLOWS_DATA),

  KEYSPACE_STREAMS("/v1/keyspaces/{keyspace}/streams", Subject.STREAMS, "GET", Right.DATA),
  KEYSPACE_STREAM("/v1/keyspaces/{keyspace}/streams/{id}", Subject.STREAMS, "DELETE", Right.DATA),
  KEYSPACE_STREAM_EVENTS(
      "/v1/keyspaces/{keyspace}/streams/{id}/events",
      Subject.STREAMS,
      "GET, POST, DELETE",
      Right.DATA),
  KEYSPACE_STREAM_SUBSCRIPTION(
      "/v1/keyspaces/{keyspace}/streams/{id}/subscribe",
      Subject.STREAMS,
      "GET",
      Right.DATA,
      Trait.FOLLOWS_DATA),
  KEYSPACE_SUBSCRIPTION(
      "/v1/keyspaces/{keyspace}/streams/subscribe",
      Subject.STREAMS,
      "GET",
      Right.DATA,
      Trait.FOLLOWS_DATA),
  STREAM_KEY(
      "/v1/keyspaces/{keyspace}/streams/{id}/keys/{key}",
      Subject.STREAMS,
      "GET, PUT, DELETE",
      Right.DATA),

  ENTITIES("/v1/keyspaces/{keyspace}/entities/{type}", Subject.ENTITIES, "GET", Right.DATA),
  ENTITY(
      "/v1/keyspaces/{keyspace}/entities/{type}/{id}",
      Subject.ENTITIES,
      "GET, PUT, DELETE",
      Right.KEYSPACE_ADMIN),
  ENTITY_COMMAND(
      "/v1/keyspaces/{keyspace}/entities/{type}/{id}/{command}",
      Subject.ENTITIES,
      "POST",
      Right.DATA),
  ENTITY_TYPES("/v1/keyspaces/{keyspace}/entity-types", Subject.ENTITIES, "GET", Right.DATA),
  ENTITY_EVENTS(
      "/v1/keyspaces/{keyspace}/entities/{type}/{id}/events", Subject.ENTITIES, "GET", Right.DATA),
  ENTITY_PIN(
      "/v1/keyspaces/{keyspace}/entity-types/{type}/pin",
      Subject.ENTITIES,
      "PUT, DELETE",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),
  ENTITY_PAUSE(
      "/v1/keyspaces/{keyspace}/entity-pause",
      Subject.ENTITIES,
      "GET, POST, DELETE",
      Right.KEYSPACE_ADMIN),
  FEEDS("/v1/keyspaces/{keyspace}/feeds/{type}", Subject.ENTITIES, "GET", Right.DATA),
  FEED(
      "/v1/keyspaces/{keyspace}/feeds/{type}/{consumer}",
      Subject.ENTITIES,
      "GET, PUT, DELETE",
      Right.DATA),
  PARKED("/v1/keyspaces/{keyspace}/parked", Subject.ENTITIES, "GET", Right.DATA),
  PARKED_COMMAND(
      "/v1/keyspaces/{keyspace}/parked/{id}",
      Subject.ENTITIES,
      "DELETE",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),
  PARKED_RETRY(
      "/v1/keyspaces/{keyspace}/parked/{id}/retry",
      Subject.ENTITIES,
      "POST",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),
  MESSAGE(
      "/v1/keyspaces/{keyspace}/messages/{type}/{id}/{nonce}", Subject.ENTITIES, "GET", Right.DATA),

  CALLS("/v1/keyspaces/{keyspace}/calls", Subject.ENTITIES, "GET", Right.DATA),
  CALL(
      "/v1/keyspaces/{keyspace}/calls/{id}",
      Subject.ENTITIES,
      "DELETE",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),
  CALL_RETRY(
      "/v1/keyspaces/{keyspace}/calls/{id}/retry",
      Subject.ENTITIES,
      "POST",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),
  WORKFLOW_TYPES("/v1/keyspaces/{keyspace}/workflows", Subject.ENTITIES, "GET", Right.DATA),
  RUNS("/v1/keyspaces/{keyspace}/workflows/{type}", Subject.ENTITIES, "GET", Right.DATA),
  RUN(
      "/v1/keyspaces/{keyspace}/workflows/{type}/{id}",
      Subject.ENTITIES,
      "GET, PUT",
      Right.DATA,
      Trait.MAY_WAIT),
  RUN_HISTORY(
      "/v1/keyspaces/{keyspace}/workflows/{type}/{id}/history",
      Subject.ENTITIES,
      "GET",
      Right.DATA),
  RUN_SIGNAL(
      "/v1/keyspaces/{keyspace}/workflows/{type}/{id}/signals/{name}",
      Subject.ENTITIES,
      "POST",
      Right.DATA),
  RUN_CANCEL(
      "/v1/keyspaces/{keyspace}/workflows/{type}/{id}/cancel",
      Subject.ENTITIES,
      "POST",
      Right.DATA),
  RUN_RETRY(
      "/v1/keyspaces/{keyspace}/workflows/{type}/{id}/retry",
      Subject.ENTITIES,
      "POST",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),
  RUN_REWIND(
      "/v1/keyspaces/{keyspace}/workflows/{type}/{id}/rewind",
      Subject.ENTITIES,
      "POST",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),
  RUN_RESOLVE(
      "/v1/keyspaces/{keyspace}/workflows/{type}/{id}/resolve",
      Subject.ENTITIES,
      "POST",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),
  RUN_TERMINATE(
      "/v1/keyspaces/{keyspace}/workflows/{type}/{id}/terminate",
      Subject.ENTITIES,
      "POST",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),
  SCHEDULES("/v1/keyspaces/{keyspace}/schedules", Subject.ENTITIES, "GET", Right.DATA),
  SCHEDULE(
      "/v1/keyspaces/{keyspace}/schedules/{name}",
      Subject.ENTITIES,
      "GET, PUT, DELETE",
      Right.DATA),
  LOCKS("/v1/locks", Subject.SERVICES, "GET", Right.DATA),
  LOCK_WATCH("/v1/locks/{name}/watch", Subject.SERVICES, "GET", Right.DATA, Trait.FOLLOWS_DATA),
  STREAMS("/v1/streams", Subject.SERVICES, "GET", Right.DATA),
  CONSUMERS("/v1/consumers", Subject.SERVICES, "GET", Right.DATA),
  LOCK("/v1/locks/{name}", Subject.SERVICES, "GET, PUT, DELETE", Right.DATA, Trait.MAY_WAIT),
  LOCK_RENEWAL("/v1/locks/{name}/renew", Subject.SERVICES, "POST", Right.DATA),
  STREAM_EVENTS("/v1/streams/{id}/events", Subject.SERVICES, "GET, POST, DELETE", Right.DATA),
  STREAM_SUBSCRIPTION(
      "/v1/streams/{id}/subscribe", Subject.SERVICES, "GET", Right.DATA, Trait.FOLLOWS_DATA),
  SUBSCRIPTION("/v1/streams/subscribe", Subject.SERVICES, "GET", Right.DATA, Trait.FOLLOWS_DATA),
  CONSUMER("/v1/consumers/{name}", Subject.SERVICES, "GET, PUT, DELETE", Right.DATA),
  SAGAS("/v1/sagas", Subject.SERVICES, "GET, POST", Right.DATA, Trait.OPERATES_CLUSTER),
  SAGA(
      "/v1/sagas/{id}",
      Subject.SERVICES,
      "GET",
      Right.DATA,
      Trait.MAY_WAIT,
      Trait.OPERATES_CLUSTER),
  SAGA_CANCEL(
      "/v1/sagas/{id}/cancel", Subject.SERVICES, "POST", Right.DATA, Trait.OPERATES_CLUSTER),
  SAGA_RESOLVE(
      "/v1/sagas/{id}/resolve",
      Subject.SERVICES,
      "POST",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),

  MULTI("/v1/multi", Subject.BULK, "POST", Right.ANY_TOKEN),
  EXPORT(
      "/v1/keyspaces/{keyspace}/export", Subject.BULK, "GET", Right.DATA, Trait.OPERATES_CLUSTER),
  CUTS(
      "/v1/keyspaces/{keyspace}/cuts", Subject.BULK, "POST", Right.READING, Trait.OPERATES_CLUSTER),
  CUT_RENEWAL(
      "/v1/keyspaces/{keyspace}/cuts/renew",
      Subject.BULK,
      "POST",
      Right.READING,
      Trait.OPERATES_CLUSTER),
  CUT_END(
      "/v1/keyspaces/{keyspace}/cuts/close",
      Subject.BULK,
      "POST",
      Right.READING,
      Trait.OPERATES_CLUSTER),
  IMPORT(
      "/v1/keyspaces/{keyspace}/import",
      Subject.BULK,
      "POST",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),
  STAGE(
      "/v1/keyspaces/{keyspace}/stage",
      Subject.BULK,
      "POST",
      Right.KEYSPACE_ADMIN,
      Trait.OPERATES_CLUSTER),

  STATUS("/status", Subject.SYSTEM, "GET", Right.ANY_TOKEN),
  KEYSPACES("/v1/keyspaces", Subject.SYSTEM, "GET, POST", Right.KEYSPACE_CREATION),
  KEYSPACE("/v1/keyspaces/{keyspace}", Subject.SYSTEM, "GET, PATCH, DELETE", Right.KEYSPACE_ADMIN),
  VERIFY(
      "/v1/keyspaces/{keyspace}/verify",
      Subject.SYSTEM,
      "POST",
      Right.KEYSPACE_ADMIN,
      Trait.MAY_WAIT,
      Trait.OPERATES_CLUSTER),
  CONFLICTS("/v1/conflicts", Subject.SYSTEM, "GET", Right.ANY_TOKEN),
  CLUSTER("/v1/cluster", Subject.SYSTEM, "GET", Right.ANY_TOKEN),
  ARCHIVE("/v1/cluster/archive", Subject.SYSTEM, "GET", Right.ANY_TOKEN),
  EVENTS("/v1/events", Subject.SYSTEM, "GET", Right.ANY_TOKEN),
  ALERTS("/v1/alerts", Subject.SYSTEM, "GET", Right.ANY_TOKEN),
  CHECKS("/v1/checks", Subject.SYSTEM, "GET", Right.ANY_TOKEN),
  FORECAST("/v1/forecast", Subject.SYSTEM, "GET", Right.ANY_TOKEN),
  RUNBOOKS("/v1/runbooks", Subject.SYSTEM, "GET", Right.ANY_TOKEN),
  RUNBOOK(
      "/v1/runbooks/{name}",
      Subject.SYSTEM,
      "GET",
      Right.CLUSTER_ADMIN,
      Trait.OPERATES_CLUSTER,
      Trait.TAKES_REST),
  ADVISE("/v1/advise", Subject.SYSTEM, "GET, POST", Right.ANY_TOKEN),
  PAGE("/", Subject.SYSTEM, "GET", Right.PUBLIC),
  PAGE_FILE("/ui/{file}", Subject.SYSTEM, "GET", Right.PUBLIC, Trait.TAKES_REST),
  NODES("/v1/cluster/nodes", Subject.SYSTEM, "GET, POST", Right.MEMBERSHIP, Trait.OPERATES_CLUSTER),
  NODE(
      "/v1/cluster/nodes/{id}",
      Subject.SYSTEM,
      "DELETE",
      Right.CLUSTER_ADMIN,
      Trait.OPERATES_CLUSTER,
      Trait.NO_EMPTY_SEGMENT),
  DISK(
      "/v1/cluster/nodes/{id}/disk",
      Subject.SYSTEM,
      "PUT",
      Right.CLUSTER_ADMIN,
      Trait.OPERATES_CLUSTER,
      Trait.NO_EMPTY_SEGMENT),
  RECOVERY(
      "/v1/cluster/recovery", Subject.SYSTEM, "POST", Right.CLUSTER_ADMIN, Trait.OPERATES_CLUSTER),
  FAULTS(
      "/v1/faults",
      Subject.SYSTEM,
      "GET, POST, DELETE",
      Right.CLUSTER_ADMIN,
      Trait.OPERATES_CLUSTER),
  FAULT(
      "/v1/faults/{id}",
      Subject.SYSTEM,
      "GET, DELETE",
      Right.CLUSTER_ADMIN,
      Trait.OPERATES_CLUSTER,
      Trait.TAKES_REST),
  LIVE("/health/live", Subject.SYSTEM, "GET", Right.PUBLIC, Trait.PROBE),
  READY("/health/ready", Subject.SYSTEM, "GET", Right.PUBLIC, Trait.PROBE),
  METRICS("/metrics", Subject.SYSTEM, "GET", Right.ANY_TOKEN, Trait.PROBE),
  CONTRACT("/openapi.yaml", Subject.SYSTEM, "GET", Right.PUBLIC),

  /** Stands for every path that no template matches, with the methods of all routes together. */
  OTHER("other", Subject.SYSTEM, "GET, PUT, POST, PATCH, DELETE", Right.ANY_TOKEN);

  /** Says what a route is about, and so which class has its case. */
  public enum Subject {
    /** The content of a keyspace of keys. */
    KEYS,
    /** The content of a keyspace of streams. */
    STREAMS,
    /** The content of a keyspace of entities. */
    ENTITIES,
    /** Locks, streams, consumers and sagas, whose rights are those of {@link Keyspace#SERVICES}. */
    SERVICES,
    /** Many requests or records in one request. */
    BULK,
    /** The cluster, its nodes and its keyspaces, but not their data. */
    SYSTEM
  }

  /** Says in which way a route differs from most. */
  public enum Trait {
    /** The body is binary, and has many calls. */
    BUNDLE,
    /** The answer is a stream of changes or of events of streams. */
    FOLLOWS_DATA,
    /** The answer may take long, as when a request asks to wait by {@code waitMs}. */
    MAY_WAIT,
    /** The route is answered also on a connection beyond the limit. */
    PROBE,
    /** The route operates the cluster, which not every web page may do. */
    OPERATES_CLUSTER,
    /** The variable at the end of the template matches the rest of the path, with its slashes. */
    TAKES_REST,
    /** The variables of the template do not match an empty segment. */
    NO_EMPTY_SEGMENT
  }

  private static final RouteTree TREE = new RouteTree(values());

  private final String template;
  private final String prefix;
  private final Subject subject;
  private final String methods;
  private final Right right;

  @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
  private final Set<String> allowed;

  @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
  private final Set<Trait> traits;

  /**
   * @param methods without HEAD, which comes with GET, and OPTIONS, which every route has
   */
  Route(String template, Subject subject, String methods, Right right, Trait... traits) {
    this.template = template;
    this.prefix = template.split("\\{", 2)[0];
    this.subject = subject;
    this.methods = methods.replace("GET", "GET, HEAD") + ", OPTIONS";
    this.allowed = Set.of(this.methods.split(", "));
    this.right = right;
    this.traits = Set.of(traits);
  }

  /** Returns the route of a path, which is still percent-encoded. */
  public static Route of(String path) {
    return of("GET", path);
  }

  /**
   * Does the same for a method, since "subscribe" is also the name of a stream, and "events" that
   * of a command.
   */
  public static Route of(String method, String path) {
    Route route = TREE.match(path);
    if (route == ENTITY_COMMAND
        && (method.equals("GET") || method.equals("HEAD"))
        && path.endsWith("/events")) return ENTITY_EVENTS;
    return route == KEYSPACE_STREAM && !method.equals("DELETE") && path.endsWith("/subscribe")
        ? KEYSPACE_SUBSCRIPTION
        : route;
  }

  public String template() {
    return template;
  }

  /** Returns the template up to its first variable. */
  String prefix() {
    return prefix;
  }

  public Subject subject() {
    return subject;
  }

  /** Returns the methods as the header {@code Allow} lists them. */
  public String methods() {
    return methods;
  }

  /** Refuses a method that the route does not have. */
  public void requireMethod(String method) throws BadRequest {
    if (!allowed.contains(method)) throw BadRequest.method(methods);
  }

  public Right right() {
    return right;
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** Tells whether admission control limits the requests. */
  public boolean isAboutData() {
    return subject != Subject.SYSTEM;
  }

  /** Tells whether a line of a multi request may have this route. */
  public boolean fitsInLine() {
    return isAboutData()
        && subject != Subject.BULK
        && !has(Trait.BUNDLE)
        && !has(Trait.FOLLOWS_DATA)
        && !has(Trait.MAY_WAIT);
  }

  /** Returns the keyspace that a path of this route is about, else {@link AccessGrant#ALL}. */
  public String keyspace(String path) throws BadRequest {
    if (this == KEY) return Keyspace.DEFAULT;
    if (subject == Subject.SERVICES) return Keyspace.SERVICES;
    if (!path.startsWith(KEYSPACE.prefix)) return AccessGrant.ALL;
    String name = PercentDecoding.decode(firstSegment(path.substring(KEYSPACE.prefix.length())));
    // The stored form of a saga contains writes to any keyspace.
    return name.equals(Keyspace.SERVICES) && this != KEYSPACE ? AccessGrant.ALL : name;
  }

  /** Returns the part before the first slash. */
  public static String firstSegment(String rest) {
    int end = rest.indexOf('/');
    return end < 0 ? rest : rest.substring(0, end);
  }
}
