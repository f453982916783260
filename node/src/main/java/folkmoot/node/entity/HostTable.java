package folkmoot.node.entity;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.time.Clock;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.HostRule;
import folkmoot.protocol.entity.IndexList;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.RolloutRule;
import folkmoot.protocol.membership.TypeDetails;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Knows which nodes have which types of entities, and who leads the partitions. Any thread may use
 * it.
 */
public final class HostTable {

  private record Offer(
      SortedMap<String, Integer> versions,
      SortedMap<String, TypeDetails> details,
      long heardNanos) {}

  private final String self;
  private final KeyspaceCache keyspaces;
  private final Clock clock;
  private final Duration presence;
  private final Predicate<String> isSpare;
  private final BooleanSupplier mayDate;
  private final RolloutRule rollout;
  private final LateCode late = new LateCode();
  private final long startedNanos;
  private final SortedMap<String, Integer> own = new ConcurrentSkipListMap<>();
  private final SortedMap<String, TypeDetails> ownDetails = new ConcurrentSkipListMap<>();
  private final SortedMap<String, Offer> offers = new ConcurrentSkipListMap<>();
  private final SortedMap<String, String> leaders = new ConcurrentSkipListMap<>();
  private final AtomicLong changes = new AtomicLong();

  HostTable(
      String self,
      KeyspaceCache keyspaces,
      Clock clock,
      Duration presence,
      Predicate<String> isSpare,
      BooleanSupplier mayDate,
      RolloutRule rollout) {
    this.mayDate = mayDate;
    this.rollout = rollout;
    this.isSpare = isSpare;
    this.self = self;
    this.keyspaces = keyspaces;
    this.clock = clock;
    this.presence = presence;
    this.startedNanos = clock.nanos();
  }

  LateCode late() {
    return late;
  }

  /** Returns the versions of the types of this node, by their names. */
  public SortedMap<String, Integer> own() {
    SortedMap<String, Integer> versions = new TreeMap<>();
    own.keySet().forEach(type -> versions.put(type, ownVersion(type)));
    return versions;
  }

  /** A withdrawn type is named like a stuck one, so its commands are repeated and not refused. */
  private int ownVersion(String type) {
    return late.isWithdrawn(type) ? HostRule.STUCK : own.getOrDefault(type, HostRule.STUCK);
  }

  boolean isStuck(String type) {
    return own.containsKey(type) && own.get(type) == HostRule.STUCK;
  }

  void offer(String type, int version) {
    own.put(type, version);
  }

  public SortedMap<String, TypeDetails> ownDetails() {
    return new TreeMap<>(ownDetails);
  }

  void describe(String type, TypeDetails details) {
    ownDetails.put(type, details);
  }

  /** Notes what another node has, and tells whether that is news. */
  boolean heard(
      String nodeId, SortedMap<String, Integer> versions, SortedMap<String, TypeDetails> details) {
    Offer before = offers.put(nodeId, new Offer(versions, details, clock.nanos()));
    boolean isNews = before == null || !isRecent(before) || !before.versions().equals(versions);
    if (isNews) changes.incrementAndGet();
    return isNews;
  }

  void forget(String nodeId) {
    if (offers.remove(nodeId) != null) changes.incrementAndGet();
    leaders.values().removeIf(nodeId::equals);
  }

  /** Returns how often a node has come or gone, or a leader has changed. */
  long changes() {
    return changes.get();
  }

  void leaderIs(String group, Optional<String> nodeId) {
    if (!nodeId.equals(leader(group))) changes.incrementAndGet();
    nodeId.ifPresentOrElse(leader -> leaders.put(group, leader), () -> leaders.remove(group));
  }

  Optional<String> leader(String group) {
    return Optional.ofNullable(leaders.get(group));
  }

  private boolean isRecent(Offer offer) {
    return clock.nanos() - offer.heardNanos() < presence.toNanos();
  }

  /** Returns the code at the nodes that were heard lately: by type, and then by node. */
  public SortedMap<String, SortedMap<String, OfferedCode>> all() {
    SortedSet<String> types = new TreeSet<>(own.keySet());
    offers.values().stream()
        .filter(this::isRecent)
        .forEach(offer -> types.addAll(offer.versions().keySet()));
    SortedMap<String, SortedMap<String, OfferedCode>> all = new TreeMap<>();
    types.forEach(type -> all.put(type, code(type)));
    return all;
  }

  private SortedMap<String, OfferedCode> code(String type) {
    SortedMap<String, OfferedCode> code = new TreeMap<>();
    versions(type)
        .forEach((nodeId, version) -> {
          Optional<SortedMap<String, TypeDetails>> details =
              nodeId.equals(self)
                  ? Optional.of(ownDetails)
                  : Optional.ofNullable(offers.get(nodeId)).map(Offer::details);
          code.put(nodeId, new OfferedCode(version, details.map(told -> told.get(type))));
        });
    return code;
  }

  /** Spares do not reach each other, so their code counts only if no other node runs the type. */
  private SortedMap<String, Integer> versions(String type) {
    SortedMap<String, Integer> versions = new TreeMap<>();
    offers.forEach((nodeId, offer) -> {
      if (offer.versions().containsKey(type) && isRecent(offer))
        versions.put(nodeId, offer.versions().get(type));
    });
    if (own.containsKey(type)) versions.put(self, ownVersion(type));
    boolean runsAtMember = false;
    for (Map.Entry<String, Integer> node : versions.entrySet())
      runsAtMember =
          runsAtMember || (node.getValue() != HostRule.STUCK && !isSpare.test(node.getKey()));
    if (runsAtMember) versions.keySet().removeIf(isSpare);
    return versions;
  }

  /** Returns the nodes that were heard lately, and have any version of a type. */
  Set<String> nodesWith(String type) {
    return versions(type).keySet();
  }

  boolean runsElsewhere(String type) {
    return versions(type).entrySet().stream()
        .anyMatch(node -> !node.getKey().equals(self) && node.getValue() != HostRule.STUCK);
  }

  boolean runsHere(String type) {
    return ownVersion(type) != HostRule.STUCK;
  }

  /** Tells whether newer code may host a group. */
  boolean hasNewer(String group, String type, int version) {
    return hostCode(group, type).filter(code -> code.version() > version).isPresent();
  }

  /** Each command of a client asks this, so it builds no table. */
  boolean hasCompatibleNewer(String type, int version) {
    for (Offer offer : offers.values()) {
      int other = offer.versions().getOrDefault(type, HostRule.STUCK);
      if (other > version
          && isRecent(offer)
          && new OfferedCode(other, Optional.ofNullable(offer.details().get(type))).serves(version))
        return true;
    }
    return false;
  }

  Optional<VersionPin> pin(String group, String type) {
    return keyspaces.find(Keyspace.nameOf(group)).map(keyspace -> keyspace.pins().get(type));
  }

  /** A node that has just started does not know yet whether another one has the pinned version. */
  private Optional<OfferedCode> hostCode(String group, String type) {
    Optional<VersionPin> pin = pin(group, type);
    int partition = EntityKeys.partitionOf(group);
    return rollout
        .hostCode(code(type).values(), pin, partition)
        .filter(code ->
            pin.isEmpty()
                || code.version() == pin.get().version()
                || pin.get().excepts(partition)
                || knowsWhoAnswers());
  }

  /** Describes the pin that keeps the code of this node from running in a group, if one does. */
  Optional<String> excludingPin(String group, String type) {
    return pin(group, type)
        .filter(
            pin -> runsHere(type) && !rollout.mayRun(pin, ownVersion(type), hostCode(group, type)))
        .map(pin -> type + " is pinned to version " + pin.version());
  }

  /** Tells whether this node has a type, but no node has code that may run under its pin. */
  boolean lacksPinnedCode(String type, VersionPin pin) {
    return runsHere(type)
        && knowsWhoAnswers()
        && code(type).values().stream().noneMatch(code -> code.serves(pin.version()));
  }

  boolean mayRun(String group, String type) {
    return runsHere(type) && excludingPin(group, type).isEmpty();
  }

  /**
   * Returns the indexes of the pinned code, if a node has that. Other code may list them for it.
   */
  List<String> pinnedIndexes(String group, String type) {
    return pin(group, type)
        .flatMap(pin ->
            code(type).values().stream()
                .filter(code -> code.version() == pin.version())
                .findFirst())
        .map(OfferedCode::indexes)
        .orElse(List.of());
  }

  /** Tells whether this node may add an index, which locks out all code that lacks it. */
  boolean mayAddIndexes(String group, String type, Set<String> indexes) {
    int version = ownVersion(type);
    return pin(group, type)
        .map(pin -> rollout.mayChangeIndexes(pin, version))
        .orElseGet(() -> isOfferedByAll(type, version, indexes));
  }

  /**
   * Tells whether no node that answers has an older version of a type, or lacks one of its indexes.
   * A node that has just started waits for the others.
   */
  private boolean isOfferedByAll(String type, int version, Set<String> indexes) {
    return knowsWhoAnswers()
        && code(type).values().stream()
            .allMatch(other ->
                (other.version() >= version || other.version() == HostRule.STUCK)
                    && other.indexes().containsAll(indexes));
  }

  /**
   * Tells whether this node may replace a list of indexes: its code is newer, or no node that
   * answers has the code of the list any more. Under a pin, only the pinned code may remove an
   * index, unless no node has that code.
   */
  boolean mayReplace(String group, String type, IndexList list) {
    Optional<VersionPin> pin = pin(group, type);
    if (pin.isPresent())
      return rollout.mayChangeIndexes(pin.get(), ownVersion(type))
          || (knowsWhoAnswers() && !versions(type).containsValue(pin.get().version()))
          || ownDetails.get(type).indexes().containsAll(list.names());
    return ownVersion(type) > list.version()
        || (knowsWhoAnswers()
            && code(type).values().stream()
                .noneMatch(other ->
                    other.version() > list.version()
                        || (other.version() == list.version()
                            && other.indexes().containsAll(list.names()))));
  }

  private boolean knowsWhoAnswers() {
    return clock.nanos() - startedNanos > presence.toNanos() || hasHeardAll();
  }

  /** Tells whether all nodes were heard, and none has the type. */
  boolean isUnknown(String type) {
    return versions(type).isEmpty() && !late.mayCome(type) && hasHeardAll();
  }

  private boolean hasHeardAll() {
    Optional<Keyspace> everywhere = keyspaces.find(Keyspace.DEFAULT);
    SortedSet<String> nodes = new TreeSet<>();
    everywhere.ifPresent(keyspace -> nodes.addAll(keyspace.groups().get(0).nodes()));
    keyspaces
        .catalog()
        .flatMap(Catalog::topology)
        .ifPresent(topology -> nodes.addAll(topology.nodes().keySet()));
    nodes.remove(self);
    return nodes.stream()
        .map(node -> offers.get(node))
        .allMatch(offer -> offer != null && isRecent(offer));
  }

  /** Returns the nodes that are fit to run a type in a group. */
  SortedSet<String> candidates(String group, String type) {
    SortedMap<String, Integer> versions = versions(type);
    if (pin(group, type).isPresent())
      versions
          .values()
          .retainAll(hostCode(group, type).map(OfferedCode::version).stream().toList());
    return HostRule.candidates(versions, members(group));
  }

  SortedSet<String> members(String group) {
    return keyspaces.group(group).map(Keyspace.Group::nodes).orElseGet(TreeSet::new);
  }

  /**
   * Returns the node that runs a type in a group. There is none while the members elect a leader
   * that may be it, or while this node would be it and has yet to compare its clock.
   */
  public Optional<String> host(String group, String type) {
    SortedSet<String> candidates = candidates(group, type);
    if (candidates.isEmpty()) return Optional.empty();
    SortedSet<String> members = members(group);
    boolean awaitsLeader =
        leader(group).isEmpty()
            && !mayLie(group)
            && members.contains(self)
            && members.contains(candidates.first());
    return awaitsLeader
        ? Optional.empty()
        : Optional.of(HostRule.host(candidates, leader(group)))
            .filter(host -> !host.equals(self) || mayDate.getAsBoolean());
  }

  /** Tells whether the strategy of a group expects nodes that lie. */
  boolean mayLie(String group) {
    return keyspaces
        .strategy(group)
        .flatMap(keyspaces.types()::find)
        .filter(EngineType::needsKeys)
        .isPresent();
  }
}
