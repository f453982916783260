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

  private static final String PATH = "folkmoot.gateway";
  private static final int MIB = 1 << 20;
  private static final int CORES_PER_EVENT_LOOP = 4;
  private static final int MOST_EVENT_LOOPS = 64;
  private static final Duration MILLI = Duration.ofMillis(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /**
   * Returns the number of threads that read and write HTTP connections.
   *
   * @throws IllegalArgumentException if its setting is not allowed
   */
  public static int eventLoops(Config root) {
    // The start of the node has logged the warnings of read.
    return eventLoops(new SettingsReader(root, PATH + ".server", warning -> {}));
  }

  private static int eventLoops(SettingsReader block) {
    if (!block.texts("event-loops").equals(List.of("auto")))
      return block.integer("event-loops", 1, MOST_EVENT_LOOPS);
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
   * @throws IllegalArgumentException naming the key, the value and what is allowed
   */
  public static GatewaySettings read(Config root, Identity self, Consumer<String> warnings) {
    SettingsReader block = new SettingsReader(root, PATH, warnings);
    SettingsReader serverBlock = new SettingsReader(root, PATH + ".server", warnings);
    eventLoops(serverBlock);
    Waits waits = waits(block);
    Server server = server(serverBlock, waits);
    return new GatewaySettings(
        self,
        address(block),
        origins(block),
        access(new SettingsReader(root, PATH + ".access", warnings)),
        quorums(block),
        waits,
        limits(block),
        server,
        block.duration("slow-request", Duration.ZERO, Duration.ofMinutes(10)),
        ParticipantSettings.readAll(root, warnings));
  }

  private static Address address(SettingsReader block) {
    String host = block.text("interface", "a host name or address", GatewaySettings::notBlank);
    String origin = block.text("allow-origin", "\"*\" or one origin", GatewaySettings::origin);
    return new Address(host, block.integer("port", 0, 65535), origin);
  }

  private static Origins origins(SettingsReader block) {
    Set<WebHost> hosts = new HashSet<>();
    for (String host : block.texts("node-hosts")) WebHost.parse(host).ifPresent(hosts::add);
    String allowed = "origins such as https://ops.example:8443, with commas between";
    Set<WebOrigin> write = new HashSet<>();
    for (String origin : block.texts("write-origins"))
      write.add(
          WebOrigin.parse(origin)
              .orElseThrow(
                  () ->
                      block.refusal(
                          "write-origins",
                          Urls.withoutSecret(origin),
                          allowed
                              + ", but "
                              + (origin.endsWith("/")
                                  ? "it ends with /"
                                  : Urls.fault(origin, Set.of())))));
    return new Origins(hosts, write);
  }

  private static Optional<Access> access(SettingsReader block) {
    Duration reload = block.duration("reload", Duration.ofMillis(10), MINUTE);
    Path file = block.text("file", "the path of a file", text -> Path.of(text.strip()));
    if (file.toString().isEmpty()) return Optional.empty();
    return Optional.of(new Access(file, reload));
  }

  private static Quorums quorums(SettingsReader block) {
    return new Quorums(
        block.text("write-quorum", QuorumSize.ALLOWED, QuorumSize::parse),
        block.text("read-quorum", QuorumSize.ALLOWED, QuorumSize::parse));
  }

  private static Waits waits(SettingsReader block) {
    Duration longest = block.duration("max-timeout", MILLI, Duration.ofMinutes(10));
    Duration pause = block.duration("retry-pause-min", MILLI, MINUTE);
    return new Waits(
        block.duration("default-timeout", MILLI, longest),
        longest,
        block.duration("leader-wait", Duration.ZERO, longest),
        pause,
        block.duration("retry-pause-max", pause, MINUTE),
        block.duration(block.given("read-retry-after", "read-patience"), MILLI, MINUTE),
        block.duration(block.given("write-retry-after", "write-patience"), MILLI, MINUTE),
        block.integer("max-hops", 1, 16),
        block.duration("tick", MILLI, Duration.ofSeconds(1)),
        block.duration("ready-timeout", MILLI, MINUTE),
        block.duration(
            "lock-queue-lease", Duration.ofMillis(QueueRule.LEASE_MILLIS), Duration.ofMinutes(10)));
  }

  private static Limits limits(SettingsReader block) {
    return new Limits(
        block.integer("max-in-flight", 1, 1_000_000),
        block.bytes("max-held-bytes", MIB, 1024 * MIB),
        block.bytes("max-value-bytes", 1, MIB),
        block.bytes("max-batch-bytes", 1, MIB),
        block.integer("max-batch-entries", 1, 100_000),
        block.integer("max-json-depth", 1, 2000),
        new Transactions(
            block.integer("max-txn-compares", 1, 10_000),
            block.integer("max-txn-steps", 1, 10_000),
            block.bytes("max-txn-result-bytes", 0, MIB)),
        scans(block),
        new Rate(
            block.integer("client-rate", 0, 1_000_000),
            block.integer("client-burst", 1, 1_000_000),
            block.integer("client-rate-clients", 1, 1_000_000)));
  }

  private static Scans scans(SettingsReader block) {
    int most = block.integer("scan-max-keys", 1, 10_000);
    return new Scans(
        block.integer("scan-default-keys", 1, most), most, block.bytes("scan-max-bytes", 1, MIB));
  }

  private static Server server(SettingsReader block, Waits waits) {
    return new Server(
        block.integer("max-connections", 1, 1_000_000),
        block.integer("backlog", 1, 65535),
        block.duration("idle-timeout", waits.maxTimeout().plus(MILLI), Duration.ofHours(1)),
        block.duration("body-timeout", MILLI, Duration.ofHours(1)),
        block.bytes("max-discarded-bytes", 0, 1024 * MIB),
        block.bytes("max-uri-bytes", 2048, MIB),
        block.bytes("max-header-bytes", 256, MIB),
        block.integer("max-header-count", 8, 10_000),
        block.duration("drain-notice", Duration.ZERO, MINUTE),
        block.duration("drain-timeout", MILLI, Duration.ofMinutes(10)));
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
