package folkmoot.gateway;

import com.typesafe.config.Config;
import folkmoot.client.transport.Urls;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.lock.QueueRule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * All that the gateway is told from outside, from the blocks {@code folkmoot.gateway} and {@code
 * folkmoot.participants}; its meaning is told at each key in {@code reference.conf}.
 */
public record GatewaySettings(
    Identity self,
    Address address,
    Origins origins,
    Optional<Access> access,
    Quorums quorums,
    Waits waits,
    Limits limits,
    Server server,
    Duration slowRequest,
    SortedMap<String, ParticipantSettings> participants) {

  /**
   * Whose gateway this is.
   *
   * @param nodeId visible ASCII: it goes into headers
   * @param exposure who reaches the node
   */
  public record Identity(String nodeId, String region, String datacenter, Exposure exposure) {
    public Identity {
      boolean visible = nodeId.chars().allMatch(c -> c > ' ' && c < 0x7f);
      if (nodeId.isEmpty() || !visible)
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT, "node id \"%s\" is refused: allowed is visible ASCII", nodeId));
    }
  }

  /** Where it listens, and which origin a browser may call it from. */
  public record Address(String host, int port, String allowOrigin) {}

  /**
   * Which web pages may use the node.
   *
   * @param nodeHosts names and addresses of the nodes
   * @param write origins that may do all, besides the pages of the nodes
   */
  public record Origins(Set<WebHost> nodeHosts, Set<WebOrigin> write) {
    public Origins {
      nodeHosts = Set.copyOf(nodeHosts);
      write = Set.copyOf(write);
    }
  }

  /** Names the file with the tokens, and the time between two readings of it. */
  public record Access(Path file, Duration reload) {}

  /** What a request means that names no {@code w} or {@code r}. */
  public record Quorums(QuorumSize write, QuorumSize read) {}

  /** How long it waits for what. */
  public record Waits(
      Duration defaultTimeout,
      Duration maxTimeout,
      Duration leaderWait,
      Duration retryPauseMin,
      Duration retryPauseMax,
      Duration readPatience,
      Duration writePatience,
      int maxHops,
      Duration tick,
      Duration readyTimeout,
      Duration lockQueueLease) {}

  /** What it refuses. */
  public record Limits(
      int maxInFlight,
      long maxHeldBytes,
      int maxValueBytes,
      int maxBatchBytes,
      int maxBatchEntries,
      int maxJsonDepth,
      Transactions transactions,
      Scans scans,
      Rate rate) {
    /** Commands of entities leave room for their own transactions. */
    public int maxAsks() {
      return Math.max(1, maxInFlight / 2);
    }
  }

  /**
   * What a transaction may be.
   *
   * @param maxSteps of each of its two lists
   * @param maxResultBytes of values that it reads
   */
  public record Transactions(int maxCompares, int maxSteps, int maxResultBytes) {}

  /**
   * What a page of a scan may be.
   *
   * @param defaultKeys of a scan that names no limit
   * @param maxKeys that it may name
   * @param maxBytes of keys and values together
   */
  public record Scans(int defaultKeys, int maxKeys, int maxBytes) {}

  /**
   * How often one client may ask about data.
   *
   * @param perSecond 0 for as often as it likes
   * @param burst how many at once after a pause
   */
  public record Rate(int perSecond, int burst, int maxClients) {}

  /** The HTTP server's own limits. */
  public record Server(
      int maxConnections,
      int backlog,
      Duration idleTimeout,
      Duration bodyTimeout,
      int maxDiscardedBytes,
      int maxUriBytes,
      int maxHeaderBytes,
      int maxHeaderCount,
      Duration drainNotice,
      Duration drainTimeout) {}

  private static final int MIB = 1 << 20;
  private static final int CORES_PER_EVENT_LOOP = 4;
  private static final int MOST_EVENT_LOOPS = 64;
  private static final Duration MILLI = Duration.ofMillis(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /**
   * Returns the number of threads that read and write HTTP connections.
   *
   * @throws RefusedSetting if its setting is not allowed
   */
  public static int eventLoops(Config root) {
    Setting loops = key(root.getConfig("folkmoot"), "server.event-loops");
    if (!loops.items().equals(List.of("auto"))) return loops.wholeNumber(1, MOST_EVENT_LOOPS);
    return Math.max(
        1,
        Math.min(
            MOST_EVENT_LOOPS, Runtime.getRuntime().availableProcessors() / CORES_PER_EVENT_LOOP));
  }

  /**
   * Reads the block once.
   *
   * @param root the whole configuration, resolved
   * @throws RefusedSetting naming the key, the value and what is allowed
   */
  public static GatewaySettings read(Config root, Identity self) {
    Config folkmoot = root.getConfig("folkmoot");
    eventLoops(root);
    Waits waits = waits(folkmoot);
    Server server = server(folkmoot, waits);
    return new GatewaySettings(
        self,
        address(folkmoot),
        origins(folkmoot),
        access(folkmoot),
        quorums(folkmoot),
        waits,
        limits(folkmoot),
        server,
        key(folkmoot, "slow-request").duration(Duration.ZERO, Duration.ofMinutes(10)),
        ParticipantSettings.readAll(root));
  }

  private static Address address(Config folkmoot) {
    String host =
        key(folkmoot, "interface").parsed("a host name or address", GatewaySettings::notBlank);
    String origin =
        key(folkmoot, "allow-origin").parsed("\"*\" or one origin", GatewaySettings::origin);
    return new Address(host, key(folkmoot, "port").wholeNumber(0, 65535), origin);
  }

  private static Origins origins(Config folkmoot) {
    Set<WebHost> hosts = new HashSet<>();
    for (String host : key(folkmoot, "node-hosts").items())
      WebHost.parse(host).ifPresent(hosts::add);
    String allowed = "allowed are origins such as https://ops.example:8443, with commas between";
    Set<WebOrigin> write = new HashSet<>();
    for (String origin : key(folkmoot, "write-origins").items())
      write.add(
          WebOrigin.parse(origin)
              .orElseThrow(() ->
                  new RefusedSetting(
                      "folkmoot.gateway.write-origins",
                      Urls.withoutSecret(origin),
                      allowed
                          + ", but "
                          + (origin.endsWith("/")
                              ? "it ends with /"
                              : Urls.fault(origin, false)))));
    return new Origins(hosts, write);
  }

  private static Optional<Access> access(Config folkmoot) {
    Duration reload = key(folkmoot, "access.reload").duration(Duration.ofMillis(10), MINUTE);
    Path file = key(folkmoot, "access.file").parsed("the path of a file", Path::of);
    if (file.toString().isEmpty()) return Optional.empty();
    return Optional.of(new Access(file, reload));
  }

  private static Quorums quorums(Config folkmoot) {
    return new Quorums(
        key(folkmoot, "write-quorum").parsed(QuorumSize.ALLOWED, QuorumSize::parse),
        key(folkmoot, "read-quorum").parsed(QuorumSize.ALLOWED, QuorumSize::parse));
  }

  private static Waits waits(Config folkmoot) {
    Duration longest = key(folkmoot, "max-timeout").duration(MILLI, Duration.ofMinutes(10));
    Duration pause = key(folkmoot, "retry-pause-min").duration(MILLI, MINUTE);
    return new Waits(
        key(folkmoot, "default-timeout").duration(MILLI, longest),
        longest,
        key(folkmoot, "leader-wait").duration(Duration.ZERO, longest),
        pause,
        key(folkmoot, "retry-pause-max").duration(pause, MINUTE),
        key(folkmoot, "read-retry-after").duration(MILLI, MINUTE),
        key(folkmoot, "write-retry-after").duration(MILLI, MINUTE),
        key(folkmoot, "max-hops").wholeNumber(1, 16),
        key(folkmoot, "tick").duration(MILLI, Duration.ofSeconds(1)),
        key(folkmoot, "ready-timeout").duration(MILLI, MINUTE),
        key(folkmoot, "lock-queue-lease")
            .duration(Duration.ofMillis(QueueRule.LEASE_MILLIS), Duration.ofMinutes(10)));
  }

  private static Limits limits(Config folkmoot) {
    return new Limits(
        key(folkmoot, "max-in-flight").wholeNumber(1, 1_000_000),
        key(folkmoot, "max-held-bytes").wholeBytes(MIB, 1024 * MIB),
        key(folkmoot, "max-value-bytes").wholeBytes(1, MIB),
        key(folkmoot, "max-batch-bytes").wholeBytes(1, MIB),
        key(folkmoot, "max-batch-entries").wholeNumber(1, 100_000),
        key(folkmoot, "max-json-depth").wholeNumber(1, 2000),
        new Transactions(
            key(folkmoot, "max-txn-compares").wholeNumber(1, 10_000),
            key(folkmoot, "max-txn-steps").wholeNumber(1, 10_000),
            key(folkmoot, "max-txn-result-bytes").wholeBytes(0, MIB)),
        scans(folkmoot),
        new Rate(
            key(folkmoot, "client-rate").wholeNumber(0, 1_000_000),
            key(folkmoot, "client-burst").wholeNumber(1, 1_000_000),
            key(folkmoot, "client-rate-clients").wholeNumber(1, 1_000_000)));
  }

  private static Scans scans(Config folkmoot) {
    int most = key(folkmoot, "scan-max-keys").wholeNumber(1, 10_000);
    return new Scans(
        key(folkmoot, "scan-default-keys").wholeNumber(1, most),
        most,
        key(folkmoot, "scan-max-bytes").wholeBytes(1, MIB));
  }

  private static Server server(Config folkmoot, Waits waits) {
    return new Server(
        key(folkmoot, "server.max-connections").wholeNumber(1, 1_000_000),
        key(folkmoot, "server.backlog").wholeNumber(1, 65535),
        key(folkmoot, "server.idle-timeout")
            .duration(waits.maxTimeout().plus(MILLI), Duration.ofHours(1)),
        key(folkmoot, "server.body-timeout").duration(MILLI, Duration.ofHours(1)),
        key(folkmoot, "server.max-discarded-bytes").wholeBytes(0, 1024 * MIB),
        key(folkmoot, "server.max-uri-bytes").wholeBytes(2048, MIB),
        key(folkmoot, "server.max-header-bytes").wholeBytes(256, MIB),
        key(folkmoot, "server.max-header-count").wholeNumber(8, 10_000),
        key(folkmoot, "server.drain-notice").duration(Duration.ZERO, MINUTE),
        key(folkmoot, "server.drain-timeout").duration(MILLI, Duration.ofMinutes(10)));
  }

  private static Setting key(Config folkmoot, String key) {
    return Setting.of(folkmoot, "gateway." + key);
  }

  private static String notBlank(String text) {
    if (text.isBlank()) throw new IllegalArgumentException("blank");
    return text;
  }

  private static String origin(String text) {
    boolean visible = !text.isEmpty() && text.chars().allMatch(c -> c > ' ' && c < 0x7f);
    if (!visible) throw new IllegalArgumentException("not an origin");
    return text;
  }
}
