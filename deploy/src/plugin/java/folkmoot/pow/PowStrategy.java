package folkmoot.pow;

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
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Tells the catalog and the gateway what a keyspace with proof of work takes and promises. */
enum PowStrategy implements EngineType {
  INSTANCE;

  static final String CONSISTENCY = "consistency";
  private static final int USUAL_REPLICAS = 3;

  @Override
  public String strategy() {
    return ProofOfWork.NAME;
  }

  @Override
  public SortedSet<String> options() {
    return new TreeSet<>(Arrays.stream(Option.values()).map(option -> option.label).toList());
  }

  @Override
  public KeyspaceSettings complete(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    SortedMap<String, String> options = new TreeMap<>(settings.options());
    for (Option option : Option.values())
      options.putIfAbsent(option.label, Integer.toString(option.byDefault));
    int usual = Math.min(USUAL_REPLICAS, KeyspaceRule.eligible(settings, sites).size());
    int replicas = settings.replicas() == KeyspaceSettings.USUAL ? usual : settings.replicas();
    return new KeyspaceSettings(
        strategy(),
        replicas,
        settings.partitions(),
        settings.members(),
        settings.concern(),
        options);
  }

  @Override
  public Optional<InvalidSetting> check(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    Optional<InvalidSetting> members = KeyspaceRule.checkMembers(settings, sites);
    if (members.isPresent()) return members;
    int nodes = KeyspaceRule.eligible(settings, sites).size();
    if (settings.replicas() < 1 || settings.replicas() > nodes)
      return invalid("replicas", "is 1 to " + nodes);
    if (settings.partitions() != 1) return invalid("partitions", "is 1: the keyspace is one chain");
    if (settings.concern().isPresent())
      return invalid("w", "is to be left out: the write concern is \"confirmations\"");
    for (Option option : Option.values())
      if (!option.allows(settings.options().get(option.label)))
        return invalid(option.label, option.allowed());
    return Optional.empty();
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
  public SortedSet<Feature> features() {
    return new TreeSet<>(calls().keySet());
  }

  @Override
  public SortedMap<Feature, SortedSet<String>> calls() {
    String confirmations = Option.CONFIRMATIONS.label;
    SortedMap<Feature, SortedSet<String>> calls = new TreeMap<>();
    calls.put(Feature.READ, new TreeSet<>(List.of(confirmations, CONSISTENCY)));
    calls.put(Feature.PUT, new TreeSet<>(List.of(confirmations)));
    calls.put(Feature.DELETE, new TreeSet<>(List.of(confirmations)));
    return calls;
  }

  @Override
  public List<ReadLevel> readLevels() {
    return List.of(ReadLevel.EVENTUAL);
  }

  @Override
  public Operation probe() {
    return new Operation.EngineCall(Feature.READ.label(), "-", new TreeMap<>(), new byte[0], false);
  }

  @Override
  public boolean hasLeaders() {
    return false;
  }

  @Override
  public Guarantees guarantees(KeyspaceSettings settings, QuorumSize byDefault) {
    return new Guarantees(
        "confirmations=" + Option.CONFIRMATIONS.of(settings),
        "no write is ever final: a chain with more work undoes it, and it is applied again later;"
            + " stale reads possible; each side of a partition takes writes if one of its copies mines",
        settings.replicas() - 1,
        0);
  }
}
