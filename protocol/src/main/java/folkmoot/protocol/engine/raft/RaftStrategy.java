package folkmoot.protocol.engine.raft;

import folkmoot.protocol.Internal;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.InvalidSetting;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.engine.Guarantees;
import folkmoot.protocol.engine.Mobility;
import folkmoot.protocol.engine.Quorums;
import folkmoot.protocol.raft.Voter;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The strategies whose partitions are Raft groups. */
public enum RaftStrategy implements EngineType {
  /** A write is answered once a majority has it. */
  RAFT,
  /** A write is answered once its leader has it: a failover may lose it. */
  PRIMARY_REPLICA,
  /** One copy: consistent and available, until its node fails. */
  SINGLE;

  private static final int USUAL_REPLICAS = 3;
  private static final String LEADER_ALONE = "1";
  private static final SortedSet<Feature> FEATURES =
      Collections.unmodifiableSortedSet(
          new TreeSet<>(EnumSet.complementOf(EnumSet.of(Feature.CRDT_OPERATION))));

  @Override
  public String strategy() {
    return name().toLowerCase(Locale.ROOT);
  }

  @Override
  public SortedSet<String> options() {
    return new TreeSet<>(List.of(Partitioning.OPTION, KeyspaceContent.OPTION));
  }

  @Override
  public KeyspaceSettings complete(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    int nodes = KeyspaceRule.eligible(settings, sites).size();
    int usual = this == SINGLE ? 1 : Math.min(USUAL_REPLICAS, nodes);
    KeyspaceSettings complete =
        settings
            .withReplicas(
                settings.replicas() == KeyspaceSettings.USUAL ? usual : settings.replicas())
            .withOptions(Partitioning.withoutDefault(settings.options()));
    boolean awaitsLeader = this == PRIMARY_REPLICA && settings.concern().isEmpty();
    return KeyspaceContent.complete(awaitsLeader ? complete.withConcern(LEADER_ALONE) : complete);
  }

  @Override
  public Optional<InvalidSetting> check(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    Optional<InvalidSetting> members = KeyspaceRule.checkMembers(settings, sites);
    if (members.isPresent()) return members;
    int most = KeyspaceRule.eligible(settings, sites).size();
    if (this == SINGLE && settings.replicas() != 1)
      return invalid("replicas", "is 1 for the strategy \"single\"");
    if (settings.replicas() < 1 || settings.replicas() > most)
      return invalid(
          "replicas", String.format(Locale.ROOT, "is 1 to %s: so many nodes there are", most));
    if (settings.partitions() < 1 || settings.partitions() > KeyspaceRule.MAX_PARTITIONS)
      return invalid(
          "partitions", String.format(Locale.ROOT, "is 1 to %s", KeyspaceRule.MAX_PARTITIONS));
    if (settings.concern().filter(w -> isMoreThan(settings.replicas(), w)).isPresent())
      return invalid(
          "w",
          String.format(
              Locale.ROOT, "is at most %s: so many copies there are", settings.replicas()));
    return Partitioning.check(settings).or(() -> KeyspaceContent.check(settings));
  }

  /** A concern that is a name is never more than there are copies. */
  private static boolean isMoreThan(int replicas, String concern) {
    return concern.matches("[0-9]{1,9}") && Integer.parseInt(concern) > replicas;
  }

  private static Optional<InvalidSetting> invalid(String field, String reason) {
    return Optional.of(new InvalidSetting(field, reason));
  }

  @Override
  public List<SortedSet<Voter>> place(
      String keyspace, KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    return KeyspaceRule.placeOnRing(keyspace, settings, sites);
  }

  @Override
  public boolean scansRanges() {
    return true;
  }

  @Override
  public SortedSet<Feature> features() {
    return FEATURES;
  }

  /** The leader answers it after it has heard from a majority. */
  @Override
  public Operation probe() {
    return new Operation.Read("-", ReadLevel.STRONG, 0);
  }

  @Override
  public Optional<Operation> majorityRead() {
    return Optional.of(probe());
  }

  @Override
  public boolean hasLeaders() {
    return true;
  }

  @Override
  public Guarantees guarantees(KeyspaceSettings settings, QuorumSize byDefault) {
    QuorumSize concern = settings.concern().map(QuorumSize::parse).orElse(byDefault);
    return new RaftGuarantees(settings.replicas(), concern).all();
  }

  /** A leader needs a majority, also for writes that await fewer copies. */
  @Override
  public Quorums quorums(KeyspaceSettings settings, QuorumSize byDefault) {
    int majority = settings.replicas() / 2 + 1;
    int awaited =
        settings.concern().map(QuorumSize::parse).orElse(byDefault).among(settings.replicas());
    return Quorums.of(Math.max(majority, Math.min(awaited, settings.replicas())), majority);
  }

  @Override
  public List<String> alterable() {
    return List.of("replicas", "members", "w");
  }

  @Override
  public boolean growsWithCluster() {
    return this != SINGLE;
  }

  @Override
  public Mobility mobility() {
    return Mobility.BY_DISK;
  }

  @Override
  public int minReplicas(KeyspaceSettings settings) {
    return settings.concern().filter(w -> isMoreThan(1, w)).map(Integer::parseInt).orElse(1);
  }

  @Override
  public boolean hasBulkStorage() {
    return true;
  }

  @Override
  public Optional<ExportKind> exportKind() {
    return Optional.of(ExportKind.SNAPSHOT);
  }

  @Override
  public boolean hasBundles() {
    return true;
  }

  @Override
  @Internal
  public boolean hasHolds() {
    return true;
  }
}
