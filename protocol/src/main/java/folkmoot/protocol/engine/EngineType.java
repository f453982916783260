package folkmoot.protocol.engine;

import folkmoot.protocol.Format;
import folkmoot.protocol.Internal;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.InvalidSetting;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.raft.Voter;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Describes a replication strategy: the settings of its keyspaces, their placement, the operations
 * that clients can use, and the guarantees. Implementations are pure and have no state; there is
 * one instance for each strategy. The engine that runs it is a {@code folkmoot.node.engine.Engine}.
 */
public interface EngineType {
  /** Asks an engine that {@link #reportsConflicts} how often writes of a keyspace conflict. */
  String CONFLICTS = "conflicts";

  /** Asks an engine that {@link #reportsConflicts} how far the copies of a group are. */
  String COPIES = "copies";

  /** The verb of a call whose body is a JSON Merge Patch. */
  String PATCH = "patch";

  /** The name of the strategy in the HTTP contract and in the catalog: lower case. */
  String strategy();

  /** Returns the {@linkplain Format format} that a keyspace of this strategy needs. */
  default int level() {
    return Format.OLDEST.level();
  }

  /** Returns the body of the call for a PATCH of the type {@code application/merge-patch+json}. */
  @Internal
  default byte[] mergePatchBody(byte[] json) {
    return json;
  }

  /** Tells whether a PATCH of a key reaches the engine, as a put with the verb {@link #PATCH}. */
  default boolean offersPatch(KeyspaceSettings settings) {
    return false;
  }

  /** Divides a value into the puts that restore it, if merges can make it larger than a request. */
  default List<byte[]> parts(KeyspaceSettings settings, byte[] value, int maxBytes) {
    return List.of(value);
  }

  /** Tells whether its scans obey the bounds of a range. Otherwise the gateway refuses them. */
  default boolean scansRanges() {
    return false;
  }

  /** The settings that only keyspaces of this strategy have. */
  default SortedSet<String> options() {
    return Collections.emptySortedSet();
  }

  /**
   * The settings with all that their creator left open.
   *
   * @param sites all nodes that can keep data
   */
  KeyspaceSettings complete(KeyspaceSettings settings, SortedSet<NodeLocation> sites);

  /** What is wrong with complete settings, if anything is. */
  Optional<InvalidSetting> check(KeyspaceSettings settings, SortedSet<NodeLocation> sites);

  /** For each partition the disks that keep it. */
  List<SortedSet<Voter>> place(
      String keyspace, KeyspaceSettings settings, SortedSet<NodeLocation> sites);

  /** What clients can do; the gateway refuses the rest. */
  SortedSet<Feature> features();

  /**
   * The features whose requests reach the engine as {@link Operation.EngineCall}, each with the
   * query parameters and headers that the engine understands, in lower case. A name with a hyphen
   * is that of a header. All other features have operations of their own.
   */
  default SortedMap<Feature, SortedSet<String>> calls() {
    return Collections.emptySortedMap();
  }

  /** The read levels that clients can ask for; none if a read names a number of nodes instead. */
  default List<ReadLevel> readLevels() {
    return List.of(ReadLevel.values());
  }

  /** The read levels by the names that clients use. */
  default List<String> levelNames() {
    return readLevels().stream().map(ReadLevel::label).toList();
  }

  /**
   * The write concern of a keyspace as it is stored.
   *
   * @param text a name or a number, as the creator of the keyspace wrote it
   * @throws IllegalArgumentException if the strategy has no such concern; the message says what is
   *     allowed, without its subject
   */
  default String concern(String text) {
    try {
      return QuorumSize.parse(text).label();
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException("is " + QuorumSize.ALLOWED, malformed);
    }
  }

  /** How many members of a group may behave in any way, and it stays correct. */
  default int maxFaultyNodes(KeyspaceSettings settings) {
    return 0;
  }

  /** A read that succeeds as soon as a new group of this strategy serves. */
  Operation probe();

  /**
   * Returns a read that succeeds only if a majority of a group's copies has its data and answers.
   * Without one, no disk of the group is replaced without an operator.
   */
  @Internal
  default Optional<Operation> majorityRead() {
    return Optional.empty();
  }

  /** Whether each group has a leader, of which {@code describe} tells. */
  boolean hasLeaders();

  /**
   * Tells whether a group replaces a lost leader only when a request waits. It then serves without
   * reaching the old one.
   */
  default boolean replacesLeaderOnRequest() {
    return false;
  }

  /**
   * Whether copies take writes by themselves. The engine then answers the calls {@link #CONFLICTS}
   * and {@link #COPIES} of the gateway with a JSON object.
   */
  default boolean reportsConflicts() {
    return false;
  }

  /**
   * Whether the nodes of its keyspaces sign messages: then the catalog records the public key of
   * every node.
   */
  default boolean needsKeys() {
    return false;
  }

  /**
   * What a keyspace guarantees.
   *
   * @param byDefault what a write awaits if neither it nor its keyspace says
   */
  Guarantees guarantees(KeyspaceSettings settings, QuorumSize byDefault);

  /**
   * Returns the members that the requests of a keyspace need. The monitor shows availability by it.
   *
   * @param byDefault as for {@link #guarantees}
   */
  default Quorums quorums(KeyspaceSettings settings, QuorumSize byDefault) {
    int needed = settings.replicas() - guarantees(settings, byDefault).canLoseNodes();
    return Quorums.of(needed, needed);
  }

  /**
   * Returns the replicas that a scan must read, if the gateway has to merge their pages.
   *
   * @param named the level that the request names
   * @throws IllegalArgumentException if the strategy has no such level
   */
  @Internal
  default Optional<ScanQuorum> scanQuorum(KeyspaceSettings settings, Optional<String> named) {
    return Optional.empty();
  }

  /** Returns how its copies follow a change of the nodes. */
  default Mobility mobility() {
    return Mobility.FIXED;
  }

  /**
   * Returns the settings that can change later: {@code replicas}, {@code members}, {@code w}, or
   * options.
   */
  default List<String> alterable() {
    return List.of();
  }

  /**
   * Tells whether a keyspace whose creator has named no replicas grows to three with the cluster.
   */
  default boolean growsWithCluster() {
    return false;
  }

  /** Returns the fewest copies with which a group can serve. No node is removed below that. */
  default int minReplicas(KeyspaceSettings settings) {
    return 1;
  }

  /** Tells whether a moving group can be given other members before its move has ended. */
  default boolean canRedirect(Keyspace.Group group) {
    return true;
  }

  /**
   * Tells whether a group can move and keep its guarantees if only so many of its copies answer.
   */
  default boolean canMove(KeyspaceSettings settings, int copies, int answering) {
    return answering > copies / 2;
  }

  /**
   * Returns how a backup reads its groups. Without a kind, backups name its keyspaces as left out.
   */
  default Optional<ExportKind> exportKind() {
    return Optional.empty();
  }

  /** Returns true if its engine takes {@link Operation.Load}, and stores a large value once. */
  default boolean hasBulkStorage() {
    return false;
  }

  /** Tells whether its groups take the operations of bundles. Only Raft groups do. */
  @Internal
  default boolean hasBundles() {
    return false;
  }

  /** Returns true if its engine takes {@link Operation.Holding}. */
  @Internal
  default boolean hasHolds() {
    return false;
  }
}
