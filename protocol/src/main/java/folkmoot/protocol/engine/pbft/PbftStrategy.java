package folkmoot.protocol.engine.pbft;

import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.InvalidSetting;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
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
import folkmoot.protocol.raft.Voter;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Agreement among 3f + 1 nodes, of which f may behave in any way. */
public enum PbftStrategy implements EngineType {
  PBFT;

  private static final int USUAL_REPLICAS = 4;
  private static final List<Integer> REPLICAS = List.of(4, 7, 10);
  private static final List<ReadLevel> READ_LEVELS = List.of(ReadLevel.STRONG, ReadLevel.EVENTUAL);

  /** The write concern of all its keyspaces: the one of a node is about Raft. */
  private static final String CONCERN = "majority";

  private static final SortedSet<Feature> FEATURES =
      Collections.unmodifiableSortedSet(
          new TreeSet<>(
              EnumSet.of(
                  Feature.READ,
                  Feature.PUT,
                  Feature.DELETE,
                  Feature.INCREMENT,
                  Feature.SCAN,
                  Feature.REPLICAS,
                  Feature.BATCH,
                  Feature.TRANSACTION)));

  @Override
  public String strategy() {
    return "pbft";
  }

  @Override
  public SortedSet<String> options() {
    return new TreeSet<>(List.of(KeyspaceContent.OPTION));
  }

  @Override
  public boolean needsKeys() {
    return true;
  }

  @Override
  public KeyspaceSettings complete(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    boolean isOpen = settings.replicas() == KeyspaceSettings.USUAL;
    KeyspaceSettings complete = isOpen ? settings.withReplicas(USUAL_REPLICAS) : settings;
    return KeyspaceContent.complete(
        settings.concern().isEmpty() ? complete.withConcern(CONCERN) : complete);
  }

  @Override
  public Optional<InvalidSetting> check(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    Optional<InvalidSetting> members = KeyspaceRule.checkMembers(settings, sites);
    if (members.isPresent()) return members;
    int nodes = KeyspaceRule.eligible(settings, sites).size();
    if (!REPLICAS.contains(settings.replicas()))
      return invalid("replicas", "is 4, 7 or 10: one, two or three of them may lie");
    if (settings.replicas() > nodes)
      return invalid(
          "replicas",
          String.format(
              Locale.ROOT,
              "is %d for a \"pbft\" keyspace, and there are %d nodes",
              settings.replicas(),
              nodes));
    if (settings.partitions() != 1)
      return invalid("partitions", "is 1: a \"pbft\" keyspace has one group");
    if (settings.concern().filter(w -> !w.equals(CONCERN)).isPresent())
      return invalid("w", "is to be left out: every write awaits a quorum of a \"pbft\" keyspace");
    return settings.options().containsKey(KeyspaceContent.OPTION)
            && KeyspaceContent.of(settings) != KeyspaceContent.ENTITIES
        ? invalid(KeyspaceContent.OPTION, "is keys or entities for a \"pbft\" keyspace")
        : Optional.empty();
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

  @Override
  public List<ReadLevel> readLevels() {
    return READ_LEVELS;
  }

  @Override
  public int maxFaultyNodes(KeyspaceSettings settings) {
    return (settings.replicas() - 1) / 3;
  }

  /** The group orders it, so it needs a quorum. */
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
    int faulty = maxFaultyNodes(settings);
    return new Guarantees(
        Integer.toString(2 * faulty + 1),
        String.format(
            Locale.ROOT,
            "linearizable while at most %d of %d nodes fail or lie in the protocol; the catalog of"
                + " keyspaces is not protected, and the HTTP server of a lying node may lie to its"
                + " own clients",
            faulty,
            settings.replicas()),
        faulty,
        faulty);
  }

  @Override
  public boolean replacesLeaderOnRequest() {
    return true;
  }

  @Override
  public List<String> alterable() {
    return List.of("members");
  }

  @Override
  public Mobility mobility() {
    return Mobility.BY_NODE;
  }

  @Override
  public int minReplicas(KeyspaceSettings settings) {
    return settings.replicas();
  }

  /** After the first step the members may have stopped, and only the next members can go on. */
  @Override
  public boolean canRedirect(Keyspace.Group group) {
    return group.move().filter(move -> move.step() > 0).isEmpty();
  }

  @Override
  public boolean canMove(KeyspaceSettings settings, int copies, int answering) {
    return answering >= copies - maxFaultyNodes(settings);
  }

  @Override
  public Optional<ExportKind> exportKind() {
    return Optional.of(ExportKind.SNAPSHOT);
  }
}
