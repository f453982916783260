package folkmoot.protocol.engine.quorum;

import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.InvalidSetting;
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
import folkmoot.protocol.engine.Reach;
import folkmoot.protocol.engine.ScanQuorum;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.CountRule;
import folkmoot.protocol.quorum.FieldRule;
import folkmoot.protocol.quorum.Level;
import folkmoot.protocol.quorum.MergePatch;
import folkmoot.protocol.quorum.Placement;
import folkmoot.protocol.raft.Voter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Replication without a leader: each copy takes writes, and each request says how many answer. */
public enum QuorumStrategy implements EngineType {
  /** A read sees each write that was answered before it; the latest write wins. */
  QUORUM("quorum", ConflictPolicy.LWW),
  /** Every node has a copy and answers alone; conflicts are kept. */
  MULTI_MASTER("one", ConflictPolicy.SIBLINGS);

  /** The setting for the level of reads that name none. */
  public static final String READ_LEVEL = "r";

  /** The setting for the {@link ConflictPolicy}. */
  public static final String POLICY = "conflicts";

  /** The header with the context of a key. */
  public static final String CONTEXT = "x-causal-context";

  private static final int USUAL_REPLICAS = 3;

  private static final SortedMap<Feature, SortedSet<String>> CALLS = calls(CONTEXT);

  private static final SortedSet<Feature> FEATURES = features(CALLS);

  private final String usualLevel;
  private final ConflictPolicy usualPolicy;

  QuorumStrategy(String usualLevel, ConflictPolicy usualPolicy) {
    this.usualLevel = usualLevel;
    this.usualPolicy = usualPolicy;
  }

  private static SortedMap<Feature, SortedSet<String>> calls(String context) {
    SortedMap<Feature, SortedSet<String>> calls = new TreeMap<>();
    calls.put(Feature.READ, new TreeSet<>(List.of("consistency", READ_LEVEL)));
    calls.put(Feature.PUT, new TreeSet<>(List.of("w", "ttl", context)));
    calls.put(Feature.DELETE, new TreeSet<>(List.of("w", context)));
    calls.put(Feature.REPLICAS, new TreeSet<>());
    return Collections.unmodifiableSortedMap(calls);
  }

  private static SortedSet<Feature> features(SortedMap<Feature, SortedSet<String>> calls) {
    SortedSet<Feature> features = new TreeSet<>(calls.keySet());
    features.add(Feature.SCAN);
    return Collections.unmodifiableSortedSet(features);
  }

  /** The level of writes that name none. */
  public static Level writeLevel(KeyspaceSettings settings) {
    return Level.parse(settings.concern().orElseThrow());
  }

  /** The level of reads that name none. */
  public static Level readLevel(KeyspaceSettings settings) {
    return Level.parse(settings.options().get(READ_LEVEL));
  }

  public static ConflictPolicy policy(KeyspaceSettings settings) {
    return ConflictPolicy.valueOf(settings.options().get(POLICY).toUpperCase(Locale.ROOT));
  }

  @Override
  public String strategy() {
    return name().toLowerCase(Locale.ROOT);
  }

  @Override
  public List<byte[]> parts(KeyspaceSettings settings, byte[] value, int maxBytes) {
    if (!offersPatch(settings)) return List.of(value);
    List<byte[]> parts = new ArrayList<>();
    SortedMap<String, byte[]> part = new TreeMap<>();
    long bytes = 0;
    for (Map.Entry<String, byte[]> field : FieldRule.parse(value).orElseThrow().entrySet()) {
      int size =
          field.getKey().getBytes(StandardCharsets.UTF_8).length + field.getValue().length + 2;
      if (part.size() == FieldRule.MAX_FIELDS || (!part.isEmpty() && bytes + size >= maxBytes)) {
        parts.add(FieldRule.object(part));
        part.clear();
        bytes = 0;
      }
      part.put(field.getKey(), field.getValue());
      bytes += size;
    }
    parts.add(FieldRule.object(part));
    return parts;
  }

  @Override
  public byte[] mergePatchBody(byte[] json) {
    return MergePatch.markIfNested(json);
  }

  @Override
  public boolean offersPatch(KeyspaceSettings settings) {
    return policy(settings) == ConflictPolicy.MERGE;
  }

  @Override
  public SortedSet<String> options() {
    return new TreeSet<>(List.of(READ_LEVEL, POLICY, Partitioning.OPTION));
  }

  @Override
  public String concern(String text) {
    return Level.parse(text).label();
  }

  @Override
  public KeyspaceSettings complete(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    int nodes = KeyspaceRule.eligible(settings, sites).size();
    int usual = this == MULTI_MASTER ? nodes : Math.min(USUAL_REPLICAS, nodes);
    SortedMap<String, String> options = Partitioning.withoutDefault(settings.options());
    options.putIfAbsent(READ_LEVEL, usualLevel);
    options.putIfAbsent(POLICY, label(usualPolicy));
    return new KeyspaceSettings(
        settings.strategy(),
        settings.replicas() == KeyspaceSettings.USUAL ? usual : settings.replicas(),
        settings.partitions(),
        settings.members(),
        settings.concern().or(() -> Optional.of(usualLevel)),
        options);
  }

  private static String label(ConflictPolicy policy) {
    return policy.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public Optional<InvalidSetting> check(KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    int nodes = KeyspaceRule.eligible(settings, sites).size();
    return KeyspaceRule.checkMembers(settings, sites)
        .or(() -> range("replicas", settings.replicas(), nodes))
        .or(() -> range("partitions", settings.partitions(), KeyspaceRule.MAX_PARTITIONS))
        .or(() -> level("w", settings.concern().orElseThrow(), settings.replicas()))
        .or(() -> level(READ_LEVEL, settings.options().get(READ_LEVEL), settings.replicas()))
        .or(() -> policy(settings.options().get(POLICY)))
        .or(() -> Partitioning.check(settings));
  }

  private static Optional<InvalidSetting> range(String field, int number, int most) {
    return number >= 1 && number <= most
        ? Optional.empty()
        : invalid(field, String.format(Locale.ROOT, "is 1 to %d", most));
  }

  private static Optional<InvalidSetting> level(String field, String text, int replicas) {
    try {
      return Level.parse(text).least(replicas) <= replicas
          ? Optional.empty()
          : invalid(
              field,
              String.format(Locale.ROOT, "is at most %d: so many copies there are", replicas));
    } catch (IllegalArgumentException unknown) {
      return invalid(field, unknown.getMessage());
    }
  }

  private static Optional<InvalidSetting> policy(String text) {
    List<String> all = Arrays.stream(ConflictPolicy.values()).map(QuorumStrategy::label).toList();
    return all.contains(text)
        ? Optional.empty()
        : invalid(POLICY, "is one of " + String.join(", ", all));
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
  public List<String> alterable() {
    return List.of("replicas", "members", "w", READ_LEVEL);
  }

  @Override
  public boolean growsWithCluster() {
    return this == QUORUM;
  }

  @Override
  public Mobility mobility() {
    return Mobility.BY_NODE;
  }

  /** A level that is a number needs so many copies. */
  @Override
  public int minReplicas(KeyspaceSettings settings) {
    return Math.max(writeLevel(settings).least(1), readLevel(settings).least(1));
  }

  /** Each of two copies has every write of a majority. */
  @Override
  public boolean canMove(KeyspaceSettings settings, int copies, int answering) {
    return answering > copies / 2 || copies == 2 && answering == 1;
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
  public SortedMap<Feature, SortedSet<String>> calls() {
    return CALLS;
  }

  /** This is the level at which one replica is scanned. */
  @Override
  public List<ReadLevel> readLevels() {
    return List.of(ReadLevel.EVENTUAL);
  }

  @Override
  public List<String> levelNames() {
    return Level.NAMES;
  }

  /** At the level of the keyspace. */
  @Override
  public Operation probe() {
    return new Operation.EngineCall(Feature.READ.label(), "-", new TreeMap<>(), new byte[0], false);
  }

  @Override
  public Optional<Operation> majorityRead() {
    return Optional.of(
        new Operation.EngineCall(
            Feature.READ.label(), "-", new TreeMap<>(Map.of("r", "quorum")), new byte[0], false));
  }

  @Override
  public boolean hasLeaders() {
    return false;
  }

  @Override
  public boolean reportsConflicts() {
    return true;
  }

  @Override
  public Guarantees guarantees(KeyspaceSettings settings, QuorumSize byDefault) {
    int copies = settings.replicas();
    int written = writeLevel(settings).least(copies);
    int read = readLevel(settings).least(copies);
    String sees =
        read + written > copies
            ? "a read sees every write that was answered before it"
            : "stale reads possible";
    String conflicts =
        switch (policy(settings)) {
          case LWW -> "of writes that did not know of each other the latest is kept";
          case SIBLINGS ->
              "writes that did not know of each other are all kept until a client replaces them";
          case MERGE ->
              "writes that did not know of each other are merged, and the latest of each field is kept";
        };
    return new Guarantees(
        writeLevel(settings).label(),
        String.format(
            Locale.ROOT,
            "every copy takes writes; %s; %s; reads need %d of %d copies, and writes %d",
            sees,
            conflicts,
            read,
            copies,
            written),
        copies - Math.max(read, written),
        written - 1);
  }

  @Override
  public Quorums quorums(KeyspaceSettings settings, QuorumSize byDefault) {
    return new Quorums(isEnough(writeLevel(settings)), isEnough(readLevel(settings)));
  }

  @Override
  public Optional<ScanQuorum> scanQuorum(KeyspaceSettings settings, Optional<String> named) {
    Level level = named.map(Level::parse).orElseGet(() -> readLevel(settings));
    String shown = level.equals(new Level.Count(1)) ? ReadLevel.EVENTUAL.label() : level.label();
    return Optional.of(new ScanQuorum(level.label(), shown, isEnough(level)));
  }

  /**
   * A node without a copy in its datacenter passes a request on to a member, which counts its own.
   */
  private static Predicate<Reach> isEnough(Level level) {
    return reach -> {
      Stream<String> coordinators =
          reach.places().containsValue(reach.here())
              ? Stream.of(reach.here())
              : reach.members().stream().map(reach.places()::get);
      return coordinators.anyMatch(place ->
          CountRule.members()
              .isEnough(level, reach.members(), new Placement(reach.places(), place)));
    };
  }

  @Override
  public Optional<ExportKind> exportKind() {
    return Optional.of(ExportKind.SIBLINGS);
  }
}
