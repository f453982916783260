package folkmoot.node.memory;

import folkmoot.protocol.Format;
import folkmoot.protocol.Release;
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
import folkmoot.protocol.raft.Voter;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** One copy of all keys on one node, with a limit that is a setting of its own. */
enum MemoryStrategy implements EngineType {
  MEMORY(Format.OLDEST.level()),
  /** As if only the next release knew it. */
  LATER(Release.LEVEL + 1);

  /** The most keys of a keyspace. */
  static final String MAX_KEYS = "maxKeys";

  private final int level;

  MemoryStrategy(int level) {
    this.level = level;
  }

  @Override
  public String strategy() {
    return name().toLowerCase(Locale.ROOT);
  }

  @Override
  public int level() {
    return level;
  }

  @Override
  public SortedSet<String> options() {
    return new TreeSet<>(List.of(MAX_KEYS));
  }

  @Override
  public KeyspaceSettings complete(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    return settings.withReplicas(1);
  }

  @Override
  public Optional<InvalidSetting> check(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    String maxKeys = settings.options().getOrDefault(MAX_KEYS, "1");
    return maxKeys.matches("[1-9][0-9]{0,5}")
        ? Optional.empty()
        : Optional.of(new InvalidSetting(MAX_KEYS, "is a number from 1 to 999999"));
  }

  @Override
  public List<SortedSet<Voter>> place(
      String keyspace, KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    return KeyspaceRule.placeOnRing(keyspace, settings, sites);
  }

  @Override
  public SortedSet<Feature> features() {
    return new TreeSet<>(EnumSet.of(Feature.READ, Feature.PUT, Feature.DELETE));
  }

  @Override
  public SortedMap<Feature, SortedSet<String>> calls() {
    return new TreeMap<>(Map.of(Feature.DELETE, new TreeSet<>(List.of("x-reason"))));
  }

  @Override
  public Operation probe() {
    return new Operation.Read("-", ReadLevel.STRONG, 0);
  }

  @Override
  public boolean hasLeaders() {
    return false;
  }

  @Override
  public boolean needsKeys() {
    return true;
  }

  @Override
  public Guarantees guarantees(KeyspaceSettings settings, QuorumSize byDefault) {
    return new Guarantees("1", "linearizable on one node", 0, 0);
  }
}
