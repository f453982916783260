package folkmoot.node;

import folkmoot.crdt.ReplicaId;
import folkmoot.gateway.PeerLocations;
import folkmoot.node.archive.Archive;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.crdt.CrdtDisk;
import folkmoot.node.health.NodeHealth;
import folkmoot.node.heartbeat.HeartbeatTable;
import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.node.membership.Membership;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.time.Clock;
import folkmoot.protocol.DiskUse;
import folkmoot.protocol.Format;
import folkmoot.protocol.FormatHolds;
import folkmoot.protocol.Release;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.raft.Fitness;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** What the parts of a node want to know of each other for its status; read from any thread. */
final class PeerDirectory implements RaftReplica.NodeFacts, PeerLocations, Keyspaces.Levels {
  /** How often what has to be asked for is asked for. */
  static final Duration LOOK = Duration.ofSeconds(1);

  private final String self;
  private final Clock clock;
  private final Duration presence;
  private final ConcurrentSkipListMap<Voter, Long> heardNanos = new ConcurrentSkipListMap<>();
  private final ConcurrentSkipListMap<String, Life> lives = new ConcurrentSkipListMap<>();
  private final ConcurrentSkipListMap<String, Speaks> spoken = new ConcurrentSkipListMap<>();
  private final ConcurrentSkipListMap<String, String> places = new ConcurrentSkipListMap<>();
  private final NodeHealth health = new NodeHealth();
  private final HeartbeatTable pulses;
  private final Optional<Speaks.Hold> ownHold;
  private final Supplier<String> notReady;
  private volatile long networkErrors;
  private volatile IntSupplier formatLevel = Format.OLDEST::level;
  private volatile BooleanSupplier avoidsLeading = () -> false;
  private volatile Optional<Archive> archive = Optional.empty();
  private volatile Supplier<DiskUse> ownDisk = () -> DiskUse.UNKNOWN;
  private volatile boolean pluginReadsHeartbeats;
  private volatile String notJoined = Membership.NOT_JOINED;

  /**
   * @param self the id of this node
   * @param presence a node that has said no Hello for so long counts as not there
   * @param notReady why some keyspace cannot be served here; empty if all can
   * @param maxFormat the format at which this node holds its cluster
   */
  PeerDirectory(
      String self,
      Clock clock,
      Duration presence,
      HeartbeatTable pulses,
      Supplier<String> notReady,
      Optional<Integer> maxFormat) {
    this.self = self;
    this.clock = clock;
    this.presence = presence;
    this.pulses = pulses;
    this.notReady = notReady;
    this.ownHold = maxFormat.map(format -> new Speaks.Hold(format, Release.LEVEL));
  }

  /** A start of another node, on one of its disks. */
  private record Life(Voter voter, long incarnation, long mergingSince) {
    /** Starts ascend on one disk and say nothing about another. */
    Life then(Life next) {
      return voter.equals(next.voter) && incarnation > next.incarnation ? this : next;
    }
  }

  void heard(Voter voter, long incarnation, long mergingSince) {
    heardNanos.put(voter, clock.nanos());
    lives.merge(voter.nodeId(), new Life(voter, incarnation, mergingSince), Life::then);
  }

  /** A node has said which messages and formats it understands, and its public key. */
  void speaks(String nodeId, Speaks speaks) {
    spoken.put(nodeId, speaks);
  }

  @Override
  public int allowedBy(String nodeId) {
    if (nodeId.equals(self)) return ownHold.map(this::allowedLevel).orElse(Release.LEVEL);
    Speaks speaks = spoken.get(nodeId);
    if (speaks == null) return Format.OLDEST.level();
    // A node that waits to be added does not know yet which format is in use.
    return speaks.hold().map(this::allowedLevel).orElse(speaks.level());
  }

  private int allowedLevel(Speaks.Hold hold) {
    return hold.allowedLevel(formatLevel.getAsInt());
  }

  /** A node that is down still holds the format, until it says otherwise. */
  @Override
  public FormatHolds holds() {
    SortedMap<String, Integer> byNode = new TreeMap<>();
    spoken.forEach(
        (nodeId, speaks) -> speaks.hold().ifPresent(hold -> byNode.put(nodeId, hold.maxFormat())));
    ownHold.ifPresent(hold -> byNode.put(self, hold.maxFormat()));
    return new FormatHolds(byNode);
  }

  /**
   * All nodes must compute the same plan of leaders. So only the peers that are heard count, which
   * a node that has just started knows as well.
   */
  @Override
  public SortedSet<String> avoidingLeadership() {
    SortedSet<String> avoiding = new TreeSet<>();
    for (Voter peer : votersHeard())
      if (Optional.ofNullable(spoken.get(peer.nodeId()))
          .flatMap(Speaks::avoidsLeading)
          .orElse(false)) avoiding.add(peer.nodeId());
    if (avoidsLeading.getAsBoolean()) avoiding.add(self);
    return avoiding;
  }

  @Override
  public Fitness fitnessOf(String nodeId) {
    Speaks speaks = spoken.get(nodeId);
    return speaks == null ? Fitness.WELL : speaks.fitness();
  }

  Speaks withOwnHold(Speaks speaks) {
    return ownHold.map(hold -> speaks.holding(hold, formatLevel.getAsInt())).orElse(speaks);
  }

  /** The node does not count as heard until its next Hello. */
  void onProcessEnded(String nodeId) {
    heardNanos.keySet().removeIf(voter -> voter.nodeId().equals(nodeId));
  }

  /** The node no longer counts as heard. */
  void forget(String nodeId) {
    onProcessEnded(nodeId);
    lives.remove(nodeId);
  }

  /** Spares come and go under ever new ids, so nothing of them is kept. */
  void forgetSpare(String nodeId) {
    spoken.remove(nodeId);
    places.remove(nodeId);
  }

  RepairOffer offerOf(String nodeId) {
    return Optional.ofNullable(spoken.get(nodeId)).flatMap(Speaks::repair).orElse(RepairOffer.NONE);
  }

  /** The public key of a node on this disk, in hexadecimal, once it has said it. */
  Optional<String> publicKey(Voter node) {
    return Optional.ofNullable(spoken.get(node.nodeId()))
        .filter(speaks -> speaks.diskId().equals(node.diskId()))
        .flatMap(Speaks::publicKey);
  }

  /** Where a node is, as it was told. */
  void stands(String nodeId, String region, String datacenter) {
    places.put(nodeId, region + "/" + datacenter);
  }

  @Override
  public String placeOf(String nodeId) {
    return places.getOrDefault(nodeId, "");
  }

  @Override
  public PeerLiveness heartbeats() {
    return pulses;
  }

  @Override
  public Optional<HeartbeatTable> heartbeatTable() {
    return Optional.of(pulses);
  }

  PeerLiveness heartbeatsForPlugin() {
    pluginReadsHeartbeats = true;
    return pulses;
  }

  /** Such a plug-in may rely on each heartbeat of any node. */
  boolean pluginReadsHeartbeats() {
    return pluginReadsHeartbeats;
  }

  @Override
  public SortedSet<String> in(String region) {
    SortedSet<String> there = new TreeSet<>(List.of(self));
    votersHeard().forEach(voter -> there.add(voter.nodeId()));
    there.removeIf(node -> regionOf(node).filter(region::equals).isEmpty());
    return there;
  }

  @Override
  public Optional<String> regionOf(String nodeId) {
    return Optional.ofNullable(places.get(nodeId)).map(place -> place.split("/")[0]);
  }

  /** The latest start of a node that was heard of; 0 for none. */
  long incarnation(String nodeId) {
    Life life = lives.get(nodeId);
    return life == null ? 0 : life.incarnation();
  }

  /** The name under which a node writes what merges, as was heard last. */
  Optional<ReplicaId> replica(String nodeId) {
    return Optional.ofNullable(lives.get(nodeId))
        .filter(life -> life.mergingSince() > 0)
        .map(life -> CrdtDisk.replica(life.voter(), life.mergingSince()));
  }

  /**
   * @param reason why this node is not in the Pekko Cluster; empty if it is
   */
  void joined(String reason) {
    notJoined = reason;
  }

  /** Why this node is not in the Pekko Cluster; empty if it is. */
  String notJoined() {
    return notJoined;
  }

  @Override
  public String notReady() {
    return notReady.get();
  }

  @Override
  public NodeHealth health() {
    return health;
  }

  void networkErrors(long count) {
    networkErrors = count;
  }

  void readBookmarksFrom(Archive source) {
    archive = Optional.of(source);
  }

  @Override
  public long bookmark(String group) {
    return archive.isPresent() ? archive.get().bookmark(group) : Long.MAX_VALUE;
  }

  @Override
  public ArchiveRule archiveRule() {
    return archive.map(Archive::rule).orElse(ArchiveRule.STANDARD);
  }

  void readAvoidLeadingFrom(BooleanSupplier ownSetting) {
    avoidsLeading = ownSetting;
  }

  void readDiskUseFrom(Supplier<DiskUse> source) {
    ownDisk = source;
  }

  @Override
  public DiskUse diskOf(String nodeId) {
    if (nodeId.equals(self)) return ownDisk.get();
    return Optional.ofNullable(spoken.get(nodeId)).flatMap(Speaks::disk).orElse(DiskUse.UNKNOWN);
  }

  /** Returns what the other nodes that were heard lately have said of their disks. */
  List<DiskUse> heardDisks() {
    return votersHeard().stream()
        .map(Voter::nodeId)
        .filter(id -> !id.equals(self))
        .map(this::diskOf)
        .toList();
  }

  void readFormatLevelFrom(IntSupplier source) {
    formatLevel = source;
  }

  @Override
  public long networkErrors() {
    return networkErrors;
  }

  @Override
  public SortedSet<Voter> votersHeard() {
    SortedSet<Voter> heard = new TreeSet<>();
    long now = clock.nanos();
    for (Map.Entry<Voter, Long> voter : heardNanos.entrySet()) {
      if (now - voter.getValue() < presence.toNanos()) heard.add(voter.getKey());
    }
    return heard;
  }
}
