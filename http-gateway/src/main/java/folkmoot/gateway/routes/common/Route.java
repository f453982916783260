package folkmoot.gateway.routes.common;

import folkmoot.protocol.access.AccessGrant;
import folkmoot.protocol.catalog.Keyspace;

/**
 * Lists the routes of the HTTP API, by the names that metrics and log lines use, which contain
 * nothing that a client chose.
 */
public enum Route {
  STATUS("/status", "GET, HEAD, OPTIONS", Right.ANY_TOKEN),
  KEY("/key/{key}", "GET, HEAD, PUT, DELETE, OPTIONS", Right.DATA),
  KEYSPACE_KEY(
      "/v1/keyspaces/{keyspace}/keys/{key}", "GET, HEAD, PUT, PATCH, DELETE, OPTIONS", Right.DATA),
  KEYS("/v1/keyspaces/{keyspace}/keys", "GET, HEAD, DELETE, OPTIONS", Right.DATA),
  INCREMENT("/v1/keyspaces/{keyspace}/keys/{key}/increment", "POST, OPTIONS", Right.DATA),
  OPS("/v1/keyspaces/{keyspace}/keys/{key}/ops", "POST, OPTIONS", Right.DATA),
  REPLICAS("/v1/keyspaces/{keyspace}/keys/{key}/replicas", "GET, HEAD, OPTIONS", Right.DATA),
  MULTI("/v1/multi", "POST, OPTIONS", Right.ANY_TOKEN),
  BATCH("/v1/keyspaces/{keyspace}/batch", "POST, OPTIONS", Right.DATA),
  TRANSACTION("/v1/keyspaces/{keyspace}/txn", "POST, OPTIONS", Right.DATA),
  KEYSPACES("/v1/keyspaces", "GET, HEAD, POST, OPTIONS", Right.KEYSPACE_CREATION),
  KEYSPACE("/v1/keyspaces/{keyspace}", "GET, HEAD, PATCH, DELETE, OPTIONS", Right.KEYSPACE_ADMIN),
  WATCH("/v1/keyspaces/{keyspace}/watch", "GET, HEAD, OPTIONS", Right.DATA),
  EXPORT("/v1/keyspaces/{keyspace}/export", "GET, HEAD, OPTIONS", Right.DATA),
  IMPORT("/v1/keyspaces/{keyspace}/import", "POST, OPTIONS", Right.KEYSPACE_ADMIN),
  VERIFY("/v1/keyspaces/{keyspace}/verify", "POST, OPTIONS", Right.KEYSPACE_ADMIN),
  KEYSPACE_STREAM_EVENTS(
      "/v1/keyspaces/{keyspace}/streams/{id}/events",
      "GET, HEAD, POST, DELETE, OPTIONS",
      Right.DATA),
  KEYSPACE_STREAM_SUBSCRIPTION(
      "/v1/keyspaces/{keyspace}/streams/{id}/subscribe", "GET, HEAD, OPTIONS", Right.DATA),
  KEYSPACE_SUBSCRIPTION(
      "/v1/keyspaces/{keyspace}/streams/subscribe", "GET, HEAD, OPTIONS", Right.DATA),
  STREAM_KEY(
      "/v1/keyspaces/{keyspace}/streams/{id}/keys/{key}",
      "GET, HEAD, PUT, DELETE, OPTIONS",
      Right.DATA),
  ENTITY("/v1/keyspaces/{keyspace}/entities/{type}/{id}", "GET, HEAD, OPTIONS", Right.DATA),
  ENTITY_COMMAND(
      "/v1/keyspaces/{keyspace}/entities/{type}/{id}/{command}", "POST, OPTIONS", Right.DATA),
  ENTITY_TYPES("/v1/keyspaces/{keyspace}/entity-types", "GET, HEAD, OPTIONS", Right.DATA),
  PARKED("/v1/keyspaces/{keyspace}/parked", "GET, HEAD, OPTIONS", Right.DATA),
  PARKED_COMMAND("/v1/keyspaces/{keyspace}/parked/{id}", "DELETE, OPTIONS", Right.KEYSPACE_ADMIN),
  PARKED_RETRY("/v1/keyspaces/{keyspace}/parked/{id}/retry", "POST, OPTIONS", Right.KEYSPACE_ADMIN),
  LOCKS("/v1/locks", "GET, HEAD, OPTIONS", Right.DATA),
  LOCK_WATCH("/v1/locks/{name}/watch", "GET, HEAD, OPTIONS", Right.DATA),
  STREAMS("/v1/streams", "GET, HEAD, OPTIONS", Right.DATA),
  CONSUMERS("/v1/consumers", "GET, HEAD, OPTIONS", Right.DATA),
  LOCK("/v1/locks/{name}", "GET, HEAD, PUT, DELETE, OPTIONS", Right.DATA),
  LOCK_RENEWAL("/v1/locks/{name}/renew", "POST, OPTIONS", Right.DATA),
  STREAM_EVENTS("/v1/streams/{id}/events", "GET, HEAD, POST, DELETE, OPTIONS", Right.DATA),
  STREAM_SUBSCRIPTION("/v1/streams/{id}/subscribe", "GET, HEAD, OPTIONS", Right.DATA),
  SUBSCRIPTION("/v1/streams/subscribe", "GET, HEAD, OPTIONS", Right.DATA),
  CONSUMER("/v1/consumers/{name}", "GET, HEAD, PUT, DELETE, OPTIONS", Right.DATA),
  SAGAS("/v1/sagas", "GET, HEAD, POST, OPTIONS", Right.DATA),
  SAGA("/v1/sagas/{id}", "GET, HEAD, OPTIONS", Right.DATA),
  SAGA_CANCEL("/v1/sagas/{id}/cancel", "POST, OPTIONS", Right.DATA),
  SAGA_RESOLVE("/v1/sagas/{id}/resolve", "POST, OPTIONS", Right.KEYSPACE_ADMIN),
  CONFLICTS("/v1/conflicts", "GET, HEAD, OPTIONS", Right.ANY_TOKEN),
  CLUSTER("/v1/cluster", "GET, HEAD, OPTIONS", Right.ANY_TOKEN),
  EVENTS("/v1/events", "GET, HEAD, OPTIONS", Right.ANY_TOKEN),
  ALERTS("/v1/alerts", "GET, HEAD, OPTIONS", Right.ANY_TOKEN),
  CHECKS("/v1/checks", "GET, HEAD, OPTIONS", Right.ANY_TOKEN),
  FORECAST("/v1/forecast", "GET, HEAD, OPTIONS", Right.ANY_TOKEN),
  RUNBOOKS("/v1/runbooks", "GET, HEAD, OPTIONS", Right.ANY_TOKEN),
  RUNBOOK("/v1/runbooks/{name}", "GET, HEAD, OPTIONS", Right.CLUSTER_ADMIN),
  ADVISE("/v1/advise", "GET, HEAD, POST, OPTIONS", Right.ANY_TOKEN),
  PAGE("/", "GET, HEAD, OPTIONS", Right.PUBLIC),
  PAGE_FILE("/ui/{file}", "GET, HEAD, OPTIONS", Right.PUBLIC),
  NODES("/v1/cluster/nodes", "GET, HEAD, POST, OPTIONS", Right.MEMBERSHIP),
  NODE("/v1/cluster/nodes/{id}", "DELETE, OPTIONS", Right.CLUSTER_ADMIN),
  DISK("/v1/cluster/nodes/{id}/disk", "PUT, OPTIONS", Right.CLUSTER_ADMIN),
  RECOVERY("/v1/cluster/recovery", "POST, OPTIONS", Right.CLUSTER_ADMIN),
  FAULTS("/v1/faults", "GET, HEAD, POST, DELETE, OPTIONS", Right.CLUSTER_ADMIN),
  FAULT("/v1/faults/{id}", "GET, HEAD, DELETE, OPTIONS", Right.CLUSTER_ADMIN),
  LIVE("/health/live", "GET, HEAD, OPTIONS", Right.PUBLIC),
  READY("/health/ready", "GET, HEAD, OPTIONS", Right.PUBLIC),
  METRICS("/metrics", "GET, HEAD, OPTIONS", Right.ANY_TOKEN),
  CONTRACT("/openapi.yaml", "GET, HEAD, OPTIONS", Right.PUBLIC),
  /** Whatever is not there: those of all routes together. */
  OTHER("other", CommonHeaders.METHODS, Right.ANY_TOKEN);

  public static final String KEY_PREFIX = "/key/";
  public static final String KEYSPACES_PREFIX = "/v1/keyspaces/";
  public static final String NODES_PREFIX = "/v1/cluster/nodes/";
  public static final String RUNBOOKS_PREFIX = "/v1/runbooks/";
  public static final String PAGE_PREFIX = "/ui/";
  public static final String FAULTS_PREFIX = "/v1/faults/";

  private final String template;
  private final String methods;
  private final Right right;

  Route(String template, String methods, Right right) {
    this.template = template;
    this.methods = methods;
    this.right = right;
  }

  public Right right() {
    return right;
  }

  /** Returns the keyspace that a path of this route is about, else {@link AccessGrant#ALL}. */
  public String keyspace(String path) throws BadRequest {
    if (this == KEY) return Keyspace.DEFAULT;
    if (isService()) return Keyspace.SERVICES;
    if (!path.startsWith(KEYSPACES_PREFIX)) return AccessGrant.ALL;
    String name = PercentDecoding.decode(firstSegment(after(KEYSPACES_PREFIX, path)));
    // The stored form of a saga contains writes to any keyspace.
    return name.equals(Keyspace.SERVICES) && this != KEYSPACE ? AccessGrant.ALL : name;
  }

  /** The methods of the route, as the header {@code Allow} lists them. */
  public String methods() {
    return methods;
  }

  /** True of requests about data: admission control limits them. */
  public boolean isAboutData() {
    return this == KEY
        || this == KEYSPACE_KEY
        || this == KEYS
        || this == INCREMENT
        || this == OPS
        || this == REPLICAS
        || this == BATCH
        || this == MULTI
        || this == TRANSACTION
        || this == WATCH
        || this == EXPORT
        || this == IMPORT
        || needsKeyspaceOfStreams()
        || needsKeyspaceOfEntities()
        || isService();
  }

  public boolean needsKeyspaceOfStreams() {
    return this == KEYSPACE_STREAM_EVENTS
        || this == KEYSPACE_STREAM_SUBSCRIPTION
        || this == KEYSPACE_SUBSCRIPTION
        || this == STREAM_KEY;
  }

  public boolean needsKeyspaceOfEntities() {
    return switch (this) {
      case ENTITY, ENTITY_COMMAND, ENTITY_TYPES, PARKED, PARKED_COMMAND, PARKED_RETRY -> true;
      default -> false;
    };
  }

  private boolean isService() {
    return switch (this) {
      case LOCKS,
          LOCK_WATCH,
          STREAMS,
          CONSUMERS,
          LOCK,
          LOCK_RENEWAL,
          STREAM_EVENTS,
          STREAM_SUBSCRIPTION,
          SUBSCRIPTION,
          CONSUMER,
          SAGAS,
          SAGA,
          SAGA_CANCEL,
          SAGA_RESOLVE ->
          true;
      default -> false;
    };
  }

  /** Tells whether the answer is a stream of changes or of events of streams. */
  public boolean followsData() {
    return this == WATCH
        || this == LOCK_WATCH
        || this == STREAM_SUBSCRIPTION
        || this == SUBSCRIPTION
        || this == KEYSPACE_STREAM_SUBSCRIPTION
        || this == KEYSPACE_SUBSCRIPTION;
  }

  /** Tells whether the route is answered also on a connection beyond the limit. */
  public boolean isProbe() {
    return this == LIVE || this == READY || this == METRICS;
  }

  /** Tells whether a request may ask to wait, by {@code waitMs}. */
  public boolean mayWait() {
    return this == LOCK || this == SAGA || this == VERIFY;
  }

  /** Tells whether a line of a multi request may have this route. */
  public boolean fitsInLine() {
    return isAboutData()
        && !followsData()
        && !mayWait()
        && this != MULTI
        && this != EXPORT
        && this != IMPORT;
  }

  /** True of what operates the cluster, which not every web page may do. */
  boolean operatesCluster() {
    return switch (this) {
      case NODES, NODE, DISK, RECOVERY, FAULTS, FAULT, RUNBOOK, EXPORT, IMPORT, VERIFY -> true;
      case SAGAS, SAGA, SAGA_CANCEL, SAGA_RESOLVE, PARKED_COMMAND, PARKED_RETRY -> true;
      case ENTITY, ENTITY_COMMAND, ENTITY_TYPES, PARKED -> false;
      case LOCKS,
          LOCK_WATCH,
          STREAMS,
          CONSUMERS,
          LOCK,
          LOCK_RENEWAL,
          STREAM_EVENTS,
          STREAM_SUBSCRIPTION,
          SUBSCRIPTION,
          CONSUMER ->
          false;
      case KEYSPACE_STREAM_EVENTS,
          KEYSPACE_STREAM_SUBSCRIPTION,
          KEYSPACE_SUBSCRIPTION,
          STREAM_KEY ->
          false;
      case STATUS,
          KEY,
          KEYSPACE_KEY,
          KEYS,
          INCREMENT,
          OPS,
          REPLICAS,
          BATCH,
          TRANSACTION,
          MULTI,
          KEYSPACES,
          KEYSPACE,
          WATCH,
          CONFLICTS,
          CLUSTER,
          EVENTS,
          ALERTS,
          CHECKS,
          FORECAST,
          RUNBOOKS,
          ADVISE,
          PAGE,
          PAGE_FILE,
          LIVE,
          READY,
          METRICS,
          CONTRACT,
          OTHER ->
          false;
    };
  }

  public String template() {
    return template;
  }

  /** The route of a path, which is still percent-encoded. */
  public static Route of(String path) {
    if (path.startsWith(KEY_PREFIX)) return KEY;
    if (path.startsWith(KEYSPACES_PREFIX)) return ofKeyspace(path);
    if (path.startsWith(NODES_PREFIX)) return ofNode(path.substring(NODES_PREFIX.length()));
    if (path.startsWith(FAULTS_PREFIX)) return FAULT;
    if (path.startsWith(RUNBOOKS_PREFIX)) return RUNBOOK;
    if (path.startsWith(PAGE_PREFIX)) return PAGE_FILE;
    return switch (path) {
      case "/" -> PAGE;
      case "/v1/cluster" -> CLUSTER;
      case "/v1/cluster/nodes" -> NODES;
      case "/v1/cluster/recovery" -> RECOVERY;
      case "/v1/events" -> EVENTS;
      case "/v1/alerts" -> ALERTS;
      case "/v1/checks" -> CHECKS;
      case "/v1/forecast" -> FORECAST;
      case "/v1/runbooks" -> RUNBOOKS;
      case "/v1/advise" -> ADVISE;
      case "/v1/keyspaces" -> KEYSPACES;
      case "/v1/multi" -> MULTI;
      case "/v1/conflicts" -> CONFLICTS;
      case "/v1/faults" -> FAULTS;
      case "/status" -> STATUS;
      case "/health/live" -> LIVE;
      case "/health/ready" -> READY;
      case "/metrics" -> METRICS;
      case "/openapi.yaml" -> CONTRACT;
      case "/v1/streams/subscribe" -> SUBSCRIPTION;
      case "/v1/sagas" -> SAGAS;
      case "/v1/locks" -> LOCKS;
      case "/v1/streams" -> STREAMS;
      case "/v1/consumers" -> CONSUMERS;
      default -> ofService(path);
    };
  }

  private static Route ofService(String path) {
    String[] segments = path.split("/", -1);
    if (segments.length < 4) return OTHER;
    segments[3] = "*";
    return switch (String.join("/", segments)) {
      case "/v1/locks/*" -> LOCK;
      case "/v1/locks/*/watch" -> LOCK_WATCH;
      case "/v1/locks/*/renew" -> LOCK_RENEWAL;
      case "/v1/streams/*/events" -> STREAM_EVENTS;
      case "/v1/streams/*/subscribe" -> STREAM_SUBSCRIPTION;
      case "/v1/consumers/*" -> CONSUMER;
      case "/v1/sagas/*" -> SAGA;
      case "/v1/sagas/*/cancel" -> SAGA_CANCEL;
      case "/v1/sagas/*/resolve" -> SAGA_RESOLVE;
      default -> OTHER;
    };
  }

  private static Route ofKeyspace(String path) {
    int afterName = path.indexOf('/', KEYSPACES_PREFIX.length());
    if (afterName < 0) return KEYSPACE;
    if (path.startsWith("/keys/", afterName))
      return ofKey(path.substring(afterName + "/keys/".length()));
    if (path.startsWith("/streams/", afterName))
      return ofStream(path.substring(afterName + "/streams/".length()));
    return switch (path.substring(afterName)) {
      case "/keys" -> KEYS;
      case "/batch" -> BATCH;
      case "/txn" -> TRANSACTION;
      case "/watch" -> WATCH;
      case "/export" -> EXPORT;
      case "/import" -> IMPORT;
      case "/verify" -> VERIFY;
      case "/entity-types" -> ENTITY_TYPES;
      case "/parked" -> PARKED;
      default -> ofEntities(path.substring(afterName + 1).split("/", -1));
    };
  }

  private static Route ofEntities(String[] segments) {
    if (segments[0].equals("entities"))
      return segments.length == 3 ? ENTITY : segments.length == 4 ? ENTITY_COMMAND : OTHER;
    if (!segments[0].equals("parked")) return OTHER;
    if (segments.length == 2) return PARKED_COMMAND;
    return segments.length == 3 && segments[2].equals("retry") ? PARKED_RETRY : OTHER;
  }

  private static Route ofStream(String rest) {
    int slash = rest.indexOf('/');
    if (slash < 0) return rest.equals("subscribe") ? KEYSPACE_SUBSCRIPTION : OTHER;
    if (rest.startsWith("/keys/", slash))
      return rest.indexOf('/', slash + "/keys/".length()) < 0 ? STREAM_KEY : OTHER;
    return switch (rest.substring(slash)) {
      case "/events" -> KEYSPACE_STREAM_EVENTS;
      case "/subscribe" -> KEYSPACE_STREAM_SUBSCRIPTION;
      default -> OTHER;
    };
  }

  /** The rest of a path that begins with {@code prefix}. */
  public static String after(String prefix, String path) {
    return path.substring(prefix.length());
  }

  /** The part before the first slash. */
  public static String firstSegment(String rest) {
    int end = rest.indexOf('/');
    return end < 0 ? rest : rest.substring(0, end);
  }

  /** What comes behind a key; a slash in the key itself is an escape. */
  private static Route ofKey(String rest) {
    int slash = rest.indexOf('/');
    if (slash < 0) return KEYSPACE_KEY;
    return switch (rest.substring(slash)) {
      case "/increment" -> INCREMENT;
      case "/ops" -> OPS;
      case "/replicas" -> REPLICAS;
      default -> OTHER;
    };
  }

  private static Route ofNode(String rest) {
    int afterId = rest.indexOf('/');
    if (afterId < 0 && !rest.isEmpty()) return NODE;
    return afterId > 0 && rest.substring(afterId).equals("/disk") ? DISK : OTHER;
  }
}
