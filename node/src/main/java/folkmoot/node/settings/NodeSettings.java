package folkmoot.node.settings;

import com.typesafe.config.Config;
import folkmoot.crdt.update.Limits;
import folkmoot.gateway.RefusedSetting;
import folkmoot.gateway.Setting;
import folkmoot.gateway.server.ConnectionLimit;
import folkmoot.node.archive.ArchiveSettings;
import folkmoot.node.archive.ArchiveTargets;
import folkmoot.node.crdt.CrdtSettings;
import folkmoot.node.entity.EntitySettings;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.scrub.ScrubSettings;
import folkmoot.node.watch.WatchSettings;
import folkmoot.protocol.Format;
import folkmoot.protocol.FormatHolds;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.membership.KnownPeers;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.monitor.Thresholds;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * All that a node can be told, read once from the {@code folkmoot} block; each part of the node
 * gets only its own record.
 *
 * @param where this node and the others
 * @param writeQuorum what a write awaits by default, as its parameter {@code w} is written
 * @param readQuorum replicas a read of a quorum keyspace asks by default: a number or {@code
 *     majority}
 * @param dataDir folder of all that this node keeps
 * @param watch bounds of those who watch
 * @param crdt bounds and pace of values that merge
 * @param monitor the thresholds of alerts; empty if the monitor is turned off
 * @param faults whether this node has a fault lab
 * @param eventLoop whether actors run on the thread of the HTTP sockets
 * @param insecure whether it may run without TLS or tokens where it otherwise needs them
 * @param logFormat how lines of the log are written
 * @param maxFormat the format at which this node holds its cluster
 * @param avoidsLeading whether it leaves the leadership of Raft groups to the others
 */
public record NodeSettings(
    NodeAddresses where,
    String writeQuorum,
    String readQuorum,
    String region,
    String datacenter,
    Path dataDir,
    MembershipTiming membership,
    PlacementSettings placement,
    RaftEngine.Settings raft,
    JournalSettings journal,
    WatchSettings watch,
    CrdtSettings crdt,
    ScrubSettings scrub,
    EntitySettings entities,
    Optional<Thresholds> monitor,
    boolean faults,
    boolean eventLoop,
    boolean insecure,
    LogFormat logFormat,
    Optional<Integer> maxFormat,
    boolean avoidsLeading,
    RepairOffer repair,
    Optional<String> archiveTarget,
    ArchiveSettings archive) {
  /** Stands where the JVM found bytes that are not in the encoding of the locale. */
  private static final char UNREADABLE = '\uFFFD';

  /**
   * @param config a whole configuration, {@code reference.conf} included and resolved: {@code
   *     ConfigFactory.load()}
   * @throws RefusedSetting if a value is not allowed
   * @throws IllegalArgumentException if a key is unknown
   */
  public static NodeSettings read(Config config) {
    UnusedSettings.requireKnown(config);
    return read(config, Machine.THIS);
  }

  static NodeSettings read(Config config, Machine machine) {
    Config folkmoot = config.getConfig("folkmoot");
    NodeAddresses where = NodeAddresses.read(folkmoot, machine);
    Setting plugins = Setting.of(folkmoot, "plugins-dir", "PLUGINS_DIR");
    if (plugins.isGiven() && !new File(plugins.text()).isDirectory())
      throw plugins.refused("allowed is a folder that exists");
    return new NodeSettings(
        where,
        writeQuorum(folkmoot, where),
        readQuorum(folkmoot, where),
        Setting.of(folkmoot, "region", "REGION").optionalName().orElse("default"),
        Setting.of(folkmoot, "datacenter", "DATACENTER").optionalName().orElse("default"),
        dataDir(folkmoot, where.nodeId()),
        MembershipTiming.read(folkmoot),
        placement(folkmoot),
        RaftTuning.read(folkmoot),
        journal(folkmoot),
        watch(folkmoot),
        crdt(folkmoot),
        new ScrubSettings(
            Setting.of(folkmoot, "scrub.interval")
                .durationOrOff(Duration.ofSeconds(1), Duration.ofDays(7)),
            Setting.of(folkmoot, "scrub.rate").bytes(1 << 20, 1 << 30)),
        new EntitySettings(
            Setting.of(folkmoot, "entities.handler-timeout")
                .duration(Duration.ofMillis(100), Duration.ofMinutes(1)),
            Setting.of(folkmoot, "entities.max-backlog").count(1, 100_000_000)),
        monitor(folkmoot),
        Setting.of(folkmoot, "faults.enabled", "FAULTS_ENABLED").flag(),
        eventLoop(Setting.of(folkmoot, "event-loop")),
        Setting.of(folkmoot, "insecure", "INSECURE").flag(),
        logFormat(folkmoot),
        maxFormat(Setting.of(folkmoot, "max-format", "MAX_FORMAT")),
        Setting.of(folkmoot, "avoid-leading", "AVOID_LEADING").flag(),
        repair(folkmoot, where),
        archiveTarget(folkmoot),
        new ArchiveSettings(
            Setting.of(folkmoot, "archive.every")
                .duration(Duration.ofSeconds(1), Duration.ofHours(1)),
            Setting.of(folkmoot, "archive.keep")
                .duration(Duration.ofMinutes(1), Duration.ofDays(3650)),
            Setting.of(folkmoot, "archive.max-log-bytes").bytes(1 << 20, 1L << 40, "")));
  }

  /** A refusal never quotes the value, which may have a secret. */
  private static Optional<String> archiveTarget(Config folkmoot) {
    String title = "ARCHIVE (folkmoot.archive.target)";
    if (!(folkmoot.getAnyRef("archive.target") instanceof String target))
      throw new RefusedSetting(title, "***", "allowed is a single text");
    if (target.isBlank()) return Optional.empty();
    try {
      ArchiveTargets.open(target.strip()).close();
      return Optional.of(target.strip());
    } catch (IllegalArgumentException malformed) {
      throw new RefusedSetting(title, "***", malformed.getMessage());
    }
  }

  private static RepairOffer repair(Config folkmoot, NodeAddresses where) {
    Setting replace = Setting.of(folkmoot, "repair.replace-after", "REPLACE_AFTER");
    Setting spare = Setting.of(folkmoot, "repair.spare-after", "SPARE_AFTER");
    RepairOffer offer = new RepairOffer(waitMillis(replace), waitMillis(spare));
    if (offer.offersSpare() && !where.joins())
      throw spare.refused("a spare needs JOIN, with the addresses of some members");
    return offer;
  }

  private static Optional<Long> waitMillis(Setting setting) {
    if (!setting.isGiven()) return Optional.empty();
    return setting
        .durationOrOff(RepairOffer.SHORTEST_WAIT, Duration.ofDays(7))
        .map(Duration::toMillis);
  }

  /** A format that this release does not know is allowed: the setting outlasts a rollback. */
  private static Optional<Integer> maxFormat(Setting setting) {
    return setting.isGiven()
        ? Optional.of(setting.count(Format.OLDEST.level(), FormatHolds.HIGHEST))
        : Optional.empty();
  }

  private static String writeQuorum(Config folkmoot, NodeAddresses where) {
    Setting setting = Setting.of(folkmoot, "write-quorum", "WRITE_QUORUM");
    if (!setting.isGiven()) return "majority";
    return writeQuorum(
        setting,
        mostCopies(where),
        "allowed are " + copiesAllowed(where) + ", majority, local_majority and all");
  }

  /** A node that joins does not know yet how many nodes there are. */
  private static int mostCopies(NodeAddresses where) {
    return where.joins() ? KnownPeers.MOST_ADDRESSES : where.nodes();
  }

  private static String copiesAllowed(NodeAddresses where) {
    return "a whole number from 1 to "
        + mostCopies(where)
        + (where.joins() ? "" : ", the number of configured nodes");
  }

  private static String writeQuorum(Setting setting, int nodes, String allowed) {
    try {
      QuorumSize size = QuorumSize.parse(setting.text());
      boolean isTooMany =
          size.concern() instanceof WriteConcern.Copies some && some.count() > nodes;
      if (!isTooMany) return size.label();
    } catch (IllegalArgumentException malformed) {
      throw setting.refused(allowed, malformed);
    }
    throw setting.refused(allowed);
  }

  private static boolean eventLoop(Setting setting) {
    return setting.isGiven() ? setting.flag() : Runtime.getRuntime().availableProcessors() <= 2;
  }

  private static String readQuorum(Config folkmoot, NodeAddresses where) {
    Setting setting = Setting.of(folkmoot, "read-quorum", "READ_QUORUM");
    if (!setting.isGiven()) return "majority";
    return Integer.toString(setting.count(1, mostCopies(where), copiesAllowed(where)));
  }

  private static Path dataDir(Config folkmoot, String nodeId) {
    Setting setting = Setting.of(folkmoot, "data-dir", "DATA_DIR");
    if (setting.text().indexOf(UNREADABLE) >= 0)
      throw setting.refused(
          "it is not in the encoding of the locale; LC_ALL=C.UTF-8 allows all of Unicode");
    try {
      return setting.isGiven() ? Path.of(setting.text()) : Path.of("data", nodeId);
    } catch (InvalidPathException notAPath) {
      RefusedSetting refused = setting.refused("allowed is the path of a folder");
      refused.initCause(notAPath);
      throw refused;
    }
  }

  private static PlacementSettings placement(Config folkmoot) {
    int most = PlacementSettings.MAX_MOVES;
    Setting moves = Setting.of(folkmoot, "placement.moves");
    int perNode = Setting.of(folkmoot, "placement.moves-per-node").count(1, most);
    return new PlacementSettings(
        moves.countOrAuto(1, most, most),
        moves.countOrAuto(1, most, perNode),
        Setting.of(folkmoot, "placement.rate").bytes(1 << 20, 1 << 30),
        Setting.of(folkmoot, "placement.balance-after")
            .durationOrOff(Duration.ofSeconds(1), Duration.ofDays(1)));
  }

  private static JournalSettings journal(Config folkmoot) {
    int segment = Setting.of(folkmoot, "journal.segment-bytes").bytes(64 << 10, 1 << 30);
    int batch = Setting.of(folkmoot, "journal.batch-bytes").bytes(4 << 10, segment);
    int reserve = Setting.of(folkmoot, "journal.reserve-bytes").bytes(1 << 20, 1 << 30);
    int retained = Setting.of(folkmoot, "journal.retained-bytes").bytes(segment, Integer.MAX_VALUE);
    return new JournalSettings(segment, batch, retained, reserve);
  }

  /** A watch is a connection: half of them are left to others, and one that is idle is closed. */
  private static WatchSettings watch(Config folkmoot) {
    int watches = Setting.of(folkmoot, "watch.max-watches").count(1, 100_000);
    int connections =
        ConnectionLimit.of(
            Setting.of(folkmoot, "gateway.server.max-connections").count(1, 1_000_000));
    Duration heartbeat =
        Setting.of(folkmoot, "watch.heartbeat")
            .duration(Duration.ofMillis(10), Duration.ofMinutes(1));
    Duration halfIdle =
        Setting.of(folkmoot, "gateway.server.idle-timeout")
            .duration(Duration.ofMillis(2), Duration.ofHours(1))
            .dividedBy(2);
    return new WatchSettings(
        Math.min(watches, Math.max(1, connections / 2)),
        heartbeat.compareTo(halfIdle) < 0 ? heartbeat : halfIdle,
        Setting.of(folkmoot, "watch.idle-client-timeout")
            .duration(Duration.ofMillis(100), Duration.ofMinutes(10)),
        Setting.of(folkmoot, "watch.batch-bytes").bytes(1 << 10, 1 << 20),
        Setting.of(folkmoot, "watch.buffer-bytes").bytes(4 << 20, 1 << 30));
  }

  private static CrdtSettings crdt(Config folkmoot) {
    return new CrdtSettings(
        Setting.of(folkmoot, "crdt.bucket-bytes").bytes(4 << 10, 64 << 10),
        new Limits(
            Setting.of(folkmoot, "crdt.value-bytes").bytes(1 << 10, 60 << 10),
            Setting.of(folkmoot, "crdt.text-length").count(1, 1 << 24)),
        Setting.of(folkmoot, "crdt.max-waiting").count(1, 1_000_000),
        Setting.of(folkmoot, "crdt.text-cache-size").count(1, 100_000),
        Setting.of(folkmoot, "crdt.gossip-interval")
            .duration(Duration.ofMillis(100), Duration.ofMinutes(1)),
        Setting.of(folkmoot, "crdt.notify-interval")
            .duration(Duration.ofMillis(10), Duration.ofSeconds(10)),
        Setting.of(folkmoot, "crdt.gossip-entries").count(1, 10_000),
        Setting.of(folkmoot, "crdt.max-bytes")
            .bytesOrAuto(1 << 20, 1L << 40, Resources.heapOfThisJvm().limit(Share.CRDT_VALUES)));
  }

  private static Optional<Thresholds> monitor(Config folkmoot) {
    Thresholds thresholds =
        new Thresholds(
            threshold(folkmoot, "monitor.replication-lag"),
            threshold(folkmoot, "monitor.slow-reads"),
            threshold(folkmoot, "monitor.slow-writes"),
            threshold(folkmoot, "monitor.slow-consensus"),
            Setting.of(folkmoot, "monitor.conflicts-percent").count(1, 100),
            Setting.of(folkmoot, "monitor.stale-reads-percent").count(1, 100),
            Setting.of(folkmoot, "monitor.hot-key-writes").count(1, 1_000_000));
    return Setting.of(folkmoot, "monitor.enabled").flag()
        ? Optional.of(thresholds)
        : Optional.empty();
  }

  private static Duration threshold(Config folkmoot, String key) {
    return Setting.of(folkmoot, key).duration(Duration.ofMillis(1), Duration.ofMinutes(10));
  }

  private static LogFormat logFormat(Config folkmoot) {
    Setting setting = Setting.of(folkmoot, "log-format", "LOG_FORMAT");
    return switch (setting.text()) {
      case "", "text" -> LogFormat.TEXT;
      case "json" -> LogFormat.JSON;
      default -> throw setting.refused("allowed are text and json");
    };
  }
}
