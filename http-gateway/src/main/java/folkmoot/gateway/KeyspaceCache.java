package folkmoot.gateway;

import folkmoot.protocol.DiskUse;
import folkmoot.protocol.Format;
import folkmoot.protocol.Internal;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineTypes;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The keyspaces that this node knows of, to be looked up by any thread. It may lag behind the
 * catalog: what is not found may be there.
 */
public final class KeyspaceCache {
  private final PeerLocations peerLocations;
  private final EngineTypes types;
  private volatile Optional<Catalog> catalog = Optional.empty();
  private volatile Optional<SessionTokenSigner> seal = Optional.empty();
  private volatile SortedMap<String, String> strategies = new TreeMap<>();
  private volatile SortedSet<String> withoutSessions = new TreeSet<>();
  private volatile SortedMap<String, String> keys = Collections.emptySortedMap();

  /**
   * @param types the strategies that this release knows
   */
  public KeyspaceCache(PeerLocations peerLocations, EngineTypes types) {
    this.peerLocations = peerLocations;
    this.types = types;
  }

  /** One that does not know where nodes stand. */
  public KeyspaceCache(EngineTypes types) {
    this(PeerLocations.UNKNOWN, types);
  }

  /** The strategies that this release knows. */
  public EngineTypes types() {
    return types;
  }

  /** The nodes in a region that keep this group, of those that were heard of lately. */
  public SortedSet<String> keepers(String group, String region) {
    SortedSet<String> keepers = peerLocations.in(region);
    keepers.retainAll(group(group).map(Keyspace.Group::nodes).orElseGet(TreeSet::new));
    return keepers;
  }

  /** Tells whether a node is this one, or was heard of lately. */
  @Internal
  public boolean isHeard(String nodeId) {
    return regionOf(nodeId).filter(region -> peerLocations.in(region).contains(nodeId)).isPresent();
  }

  /** The region of a node, once it was heard of. */
  public Optional<String> regionOf(String nodeId) {
    return peerLocations.regionOf(nodeId);
  }

  /** Returns the {@code region/datacenter} of a node, or an empty text until it is heard of. */
  @Internal
  public String placeOf(String nodeId) {
    return peerLocations.placeOf(nodeId);
  }

  /** Returns what a node has last said of its disk. */
  @Internal
  public DiskUse diskOf(String nodeId) {
    return peerLocations.diskOf(nodeId);
  }

  /** From now on this is known. */
  public void become(Catalog next) {
    if (seal.isEmpty()) seal = next.seal().map(SessionTokenSigner::ofHex);
    strategies = strategies(next);
    keys = keys(next);
    withoutSessions = withoutSessions(next);
    catalog = Optional.of(next);
  }

  private static SortedMap<String, String> strategies(Catalog catalog) {
    SortedMap<String, String> strategies = new TreeMap<>();
    for (Keyspace keyspace : catalog.keyspaces().values()) {
      String strategy = keyspace.settings().strategy();
      keyspace.groups().forEach(group -> strategies.put(group.id(), strategy));
    }
    return strategies;
  }

  private SortedSet<String> withoutSessions(Catalog next) {
    SortedSet<String> groups = new TreeSet<>();
    for (Keyspace keyspace : next.keyspaces().values()) {
      if (types
          .of(keyspace)
          .filter(type -> type.readLevels().contains(ReadLevel.SESSION))
          .isEmpty()) keyspace.groups().forEach(group -> groups.add(group.id()));
    }
    return groups;
  }

  /** Returns false if this group is known and its strategy offers no session guarantees. */
  public boolean hasSessions(String group) {
    return !withoutSessions.contains(group);
  }

  private static SortedMap<String, String> keys(Catalog catalog) {
    SortedMap<String, String> keys = new TreeMap<>();
    catalog.keys().forEach((nodeId, key) -> keys.put(nodeId, key.publicKey()));
    return Collections.unmodifiableSortedMap(keys);
  }

  /** The public keys of nodes by node id, in hexadecimal, as far as the catalog has them. */
  public SortedMap<String, String> keys() {
    return keys;
  }

  /** Under which the cluster's session tokens are told; empty until it is known here. */
  public Optional<SessionTokenSigner> seal() {
    return seal;
  }

  /** Seals tokens of engines; empty until the key of the cluster is known here. */
  public Optional<TokenSeal> tokenSeal() {
    return seal.map(SessionTokenSigner::seal);
  }

  /** False until anything is known. */
  public boolean isKnown() {
    return catalog.isPresent();
  }

  /** The group of this id, if it is known of. */
  public Optional<Keyspace.Group> group(String id) {
    return catalog.flatMap(known -> known.group(id));
  }

  /** The strategy of the keyspace of this group, if it is known of. */
  public Optional<String> strategy(String group) {
    return Optional.ofNullable(strategies.get(group));
  }

  /** Returns what a group holds. One that is not known holds keys. */
  public KeyspaceContent content(String group) {
    return find(Keyspace.nameOf(group))
        .map(keyspace -> KeyspaceContent.of(keyspace.settings()))
        .orElse(KeyspaceContent.KEYS);
  }

  /** True if there is a keyspace of this strategy, as far as is known. */
  public boolean isInUse(String strategy) {
    return strategies.containsValue(strategy);
  }

  /** All keyspaces that are known of, by name. */
  public Collection<Keyspace> all() {
    return catalog.map(known -> known.keyspaces().values()).orElse(List.of());
  }

  public Optional<Keyspace> find(String name) {
    return catalog.flatMap(known -> known.find(name));
  }

  /** Returns the format level of the catalog as this node knows it. */
  public int level() {
    Optional<Catalog> known = catalog;
    return known.isPresent() ? known.get().level() : Format.OLDEST.level();
  }

  /**
   * Tells whether the cluster uses a format. Nothing waits for that: the format rises by itself.
   */
  public boolean has(Format format) {
    return level() >= format.level();
  }

  /** Returns the catalog as this node knows it. */
  public Optional<Catalog> catalog() {
    return catalog;
  }
}
