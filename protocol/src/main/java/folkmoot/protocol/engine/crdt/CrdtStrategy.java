package folkmoot.protocol.engine.crdt;

import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.InvalidSetting;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.engine.Guarantees;
import folkmoot.protocol.engine.Mobility;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.raft.Voter;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** CRDT values, which every node keeps: writable on all sides of any partition. */
public enum CrdtStrategy implements EngineType {
  CRDT;

  private static final SortedSet<Feature> FEATURES =
      Collections.unmodifiableSortedSet(
          new TreeSet<>(
              EnumSet.of(
                  Feature.READ,
                  Feature.DELETE,
                  Feature.CRDT_OPERATION,
                  Feature.SCAN,
                  Feature.REPLICAS,
                  Feature.WATCH)));

  @Override
  public String strategy() {
    return "crdt";
  }

  @Override
  public KeyspaceSettings complete(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    boolean isOpen = settings.replicas() == KeyspaceSettings.USUAL;
    return isOpen ? settings.withReplicas(KeyspaceRule.eligible(settings, sites).size()) : settings;
  }

  @Override
  public Optional<InvalidSetting> check(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    Optional<InvalidSetting> members = KeyspaceRule.checkMembers(settings, sites);
    if (members.isPresent()) return members;
    if (!settings.members().isEmpty()) return notAllowed("members");
    if (settings.replicas() != sites.size()) return notAllowed("replicas");
    if (settings.partitions() != 1) return notAllowed("partitions");
    if (settings.concern().isPresent())
      return Optional.of(
          new InvalidSetting(
              "w", "is each request's to say: a \"crdt\" keyspace has no default but local"));
    return Optional.empty();
  }

  private static Optional<InvalidSetting> notAllowed(String field) {
    return Optional.of(
        new InvalidSetting(
            field, "is to be left out: every node keeps all of a \"crdt\" keyspace"));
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

  @Override
  public List<ReadLevel> readLevels() {
    return List.of();
  }

  /** Every node answers it by itself. */
  @Override
  public Operation probe() {
    return new Operation.ReadMerged("-", new Breadth.Local());
  }

  @Override
  public Optional<Operation> majorityRead() {
    return Optional.of(new Operation.ReadMerged("-", new Breadth.Majority()));
  }

  @Override
  public boolean hasLeaders() {
    return false;
  }

  @Override
  public Guarantees guarantees(KeyspaceSettings settings, QuorumSize byDefault) {
    return new Guarantees(
        new Breadth.Local().label(),
        "values merge: every node reads and writes alone, on all sides of any partition, and nodes"
            + " that have seen the same show the same; a read may miss what others wrote; an update"
            + " that was answered at local is lost with its node until it has spread",
        settings.replicas() - 1,
        0);
  }

  @Override
  public Mobility mobility() {
    return Mobility.EVERY_DISK;
  }

  /** Half of the copies overlap with every majority. */
  @Override
  public boolean canMove(KeyspaceSettings settings, int copies, int answering) {
    return 2 * answering >= copies;
  }

  @Override
  public Optional<ExportKind> exportKind() {
    return Optional.of(ExportKind.CRDT);
  }
}
