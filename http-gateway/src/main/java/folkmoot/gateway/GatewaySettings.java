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
import java.util.function.Consumer;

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
   * Which web pages may write and operate the cluster.
   *
   * @param nodeHosts names and addresses of the nodes
   * @param write origins that may, besides pages of the nodes; empty if all may write data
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
    // The start of the node has logged the warnings of read.
    return eventLoops(root.getConfig("folkmoot"), warning -> {});
  }

  private static int eventLoops(Config folkmoot, Consumer<String> warnings) {
    Setting loops = key(folkmoot, "server.event-loops");
    if (!loops.items().equals(List.of("auto")))
      return loops.roundedCount(1, MOST_EVENT_LOOPS, warnings);
    return Math.max(
        1,
        Math.min(
            MOST_EVENT_LOOPS, Runtime.getRuntime().availableProcessors() / CORES_PER_EVENT_LOOP));
  }

  /**
   * Reads the block once.
   *
   * @param root the whole configuration, resolved
   * @param warnings gets a line for each value that is not used as it was given
   * @throws RefusedSetting naming the key, the value and what is allowed
   */
  public static GatewaySettings read(Config root, Identity self, Consumer<String> warnings) {
    Config folkmoot = root.getConfig("folkmoot");
    eventLoops(folkmoot, warnings);
    Waits waits = waits(folkmoot, warnings);
    Server server = server(folkmoot, waits, warnings);
    return new GatewaySettings(
        self,
        address(folkmoot, warnings),
        origins(folkmoot),
        access(folkmoot),
        quorums(folkmoot),
        waits,
        limits(folkmoot, warnings),
        server,
        key(folkmoot, "slow-request").duration(Duration.ZERO, Duration.ofMinutes(10)),
        ParticipantSettings.readAll(root, warnings));
  }

  private static Address address(Config folkmoot, Consumer<String> warnings) {
    String host =
        key(folkmoot, "interface").parsed("a host name or address", GatewaySettings::notBlank);
    String origin =
        key(folkmoot, "allow-origin").parsed("\"*\" or one origin", GatewaySettings::origin);
    return new Address(host, key(folkmoot, "port").roundedCount(0, 65535, warnings), origin);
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
                              : Urls.fault(origin, Set.of())))));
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

  private static Waits waits(Config folkmoot, Consumer<String> warnings) {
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
        key(folkmoot, "max-hops").roundedCount(1, 16, warnings),
        key(folkmoot, "tick").duration(MILLI, Duration.ofSeconds(1)),
        key(folkmoot, "ready-timeout").duration(MILLI, MINUTE),
        key(folkmoot, "lock-queue-lease")
            .duration(Duration.ofMillis(QueueRule.LEASE_MILLIS), Duration.ofMinutes(10)));
  }

  private static Limits limits(Config folkmoot, Consumer<String> warnings) {
    return new Limits(
        key(folkmoot, "max-in-flight").roundedCount(1, 1_000_000, warnings),
        key(folkmoot, "max-held-bytes").roundedBytes(MIB, 1024 * MIB, warnings),
        key(folkmoot, "max-value-bytes").roundedBytes(1, MIB, warnings),
        key(folkmoot, "max-batch-bytes").roundedBytes(1, MIB, warnings),
        key(folkmoot, "max-batch-entries").roundedCount(1, 100_000, warnings),
        key(folkmoot, "max-json-depth").roundedCount(1, 2000, warnings),
        new Transactions(
            key(folkmoot, "max-txn-compares").roundedCount(1, 10_000, warnings),
            key(folkmoot, "max-txn-steps").roundedCount(1, 10_000, warnings),
            key(folkmoot, "max-txn-result-bytes").roundedBytes(0, MIB, warnings)),
        scans(folkmoot, warnings),
        new Rate(
            key(folkmoot, "client-rate").roundedCount(0, 1_000_000, warnings),
            key(folkmoot, "client-burst").roundedCount(1, 1_000_000, warnings),
            key(folkmoot, "client-rate-clients").roundedCount(1, 1_000_000, warnings)));
  }

  private static Scans scans(Config folkmoot, Consumer<String> warnings) {
    int most = key(folkmoot, "scan-max-keys").roundedCount(1, 10_000, warnings);
    return new Scans(
        key(folkmoot, "scan-default-keys").roundedCount(1, most, warnings),
        most,
        key(folkmoot, "scan-max-bytes").roundedBytes(1, MIB, warnings));
  }

  private static Server server(Config folkmoot, Waits waits, Consumer<String> warnings) {
    return new Server(
        key(folkmoot, "server.max-connections").roundedCount(1, 1_000_000, warnings),
        key(folkmoot, "server.backlog").roundedCount(1, 65535, warnings),
        key(folkmoot, "server.idle-timeout")
            .duration(waits.maxTimeout().plus(MILLI), Duration.ofHours(1)),
        key(folkmoot, "server.body-timeout").duration(MILLI, Duration.ofHours(1)),
        key(folkmoot, "server.max-discarded-bytes").roundedBytes(0, 1024 * MIB, warnings),
        key(folkmoot, "server.max-uri-bytes").roundedBytes(2048, MIB, warnings),
        key(folkmoot, "server.max-header-bytes").roundedBytes(256, MIB, warnings),
        key(folkmoot, "server.max-header-count").roundedCount(8, 10_000, warnings),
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
