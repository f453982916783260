package folkmoot.node.catalog;

import folkmoot.protocol.Format;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CopyLimit;
import folkmoot.protocol.catalog.InvalidSetting;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.placement.EvenPlacement;
import folkmoot.protocol.raft.SurvivorRule;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Decides what a request changes in the catalog, and changes nothing itself: the {@link
 * CatalogWriter} does, and has it decided anew if the catalog has changed meanwhile.
 *
 * @param membership decides about nodes, and knows which were heard
 * @param hasListened whether this node has run long enough to hear all nodes that are alive
 * @param seals draws a key of session tokens, for a cluster that has none
 * @param clockBase the base of versions that the clock gives now
 */
record CatalogPlanner(
    NodePlanner membership,
    boolean hasListened,
    Supplier<String> seals,
    CopyLimit copies,
    long clockBase) {

  /** The bases of the services fill at most half of the versions that a fencing token holds. */
  private static final long MAX_RECOVERIES = 1L << (LockRule.VERSION_BITS - 1 - Integer.SIZE);

  private static final int MAX_PINS = 256;

  /** What is to be done for a request. */
  sealed interface Plan {}

  /** A plan that needs a turn at the {@link CatalogWriter}. */
  sealed interface Writing extends Plan {
    Catalog next();
  }

  /** The catalog must become {@code next}. */
  record Write(Catalog next) implements Writing {}

  /** The catalog must first become {@code next}, and the request is then decided again. */
  record Prepare(Catalog next) implements Writing {}

  /** It is a {@link Write} if the idempotency keys of this keyspace fit after its split. */
  record CountKeys(Catalog next, Keyspace keyspace) implements Plan {
    /** Returns the first group whose keys are still to be counted. */
    Optional<String> uncounted(Map<String, Integer> keyCounts) {
      return keyspace.groups().stream()
          .map(Keyspace.Group::id)
          .filter(group -> !keyCounts.containsKey(group))
          .findFirst();
    }
  }

  /** The catalog already says what the request asks for. */
  record Unchanged() implements Plan {}

  /** The request cannot be met; the reply says why. */
  record Refuse(CatalogReply reply) implements Plan {}

  /**
   * The plan depends on what other nodes have not said yet. They say it soon after they start.
   *
   * @param otherwise the reply if they do not say it
   */
  record AwaitNews(CatalogReply otherwise) implements Plan {}

  /** Plans with the numbers of idempotency keys that groups have told, by their ids. */
  Plan plan(CatalogRequest request, Catalog catalog, Map<String, Integer> keyCounts) {
    Plan plan = plan(request, catalog);
    if (!(plan instanceof CountKeys split) || split.uncounted(keyCounts).isPresent()) return plan;
    return copies
        .checkSplit(split.next(), split.keyspace().name(), keyCounts::get)
        .<Plan>map(reason -> new Refuse(new CatalogReply.Refused("partitions", reason)))
        .orElseGet(() -> new Write(split.next()));
  }

  /**
   * @param request one that changes the catalog
   * @param stored the catalog as it is now
   */
  Plan plan(CatalogRequest request, Catalog stored) {
    // A recovery comes before the upgrade of the format, and must not write in an older one.
    Catalog catalog = stored.atLevel(Format.OLDEST.level());
    return switch (request) {
      case CatalogRequest.Drop drop -> drop(drop.name(), catalog);
      case CatalogRequest.Pin pin -> pin(pin, catalog);
      case CatalogRequest.Alter alter ->
          new AlterPlanner(this, catalog).plan(alter.name(), alter.change());
      case CatalogRequest.Split split ->
          new SplitPlanner(this, catalog).plan(split.name(), split.partitions());
      case CatalogRequest.AdvanceSplit advance ->
          new SplitPlanner(this, catalog).advance(advance.name(), advance.step());
      case CatalogRequest.Replace replace -> membership.replace(replace, catalog);
      case CatalogRequest.AddNode add -> membership.add(add.nodeId(), catalog);
      case CatalogRequest.RemoveNode remove ->
          membership.remove(remove.nodeId(), catalog, hasListened);
      case CatalogRequest.Advance advance -> membership.advance(advance.steps(), catalog);
      case CatalogRequest.Repair repair ->
          NodePlanner.planOf(repair.step().apply(catalog), catalog);
      case CatalogRequest.RecordRecovery recovery ->
          new RecoveryPlanner(membership, recovery.lost(), catalog).plan(recovery.survivors());
      case CatalogRequest.CreateServices _ -> createServices(catalog);
      case CatalogRequest.RaiseLevel raise -> raise(raise.level(), stored);
      case CatalogRequest.ShowNodes _ -> new Unchanged();
      case CatalogRequest.RecordKeys _ -> recordKeys(catalog);
      case CatalogRequest.Create create -> create(create, catalog);
      case CatalogRequest.Show _, CatalogRequest.Recover _ ->
          throw new IllegalArgumentException("a request that needs no plan: " + request);
    };
  }

  private static Plan drop(String name, Catalog catalog) {
    if (name.equals(Keyspace.DEFAULT) || name.equals(Keyspace.SERVICES))
      return new Refuse(new CatalogReply.Refused("name", "\"" + name + "\" cannot be dropped"));
    if (catalog.find(name).isEmpty()) return new Refuse(new CatalogReply.NoKeyspace(name));
    return new Write(catalog.without(name));
  }

  private Plan pin(CatalogRequest.Pin asked, Catalog catalog) {
    Keyspace keyspace = catalog.find(asked.name()).orElse(null);
    if (keyspace == null) return new Refuse(new CatalogReply.NoKeyspace(asked.name()));
    SortedMap<String, VersionPin> pins = new TreeMap<>(keyspace.pins());
    pins.compute(asked.type(), (type, before) -> asked.pin().orElse(null));
    if (pins.equals(keyspace.pins())) return new Unchanged();
    if (types().of(keyspace).filter(RaftStrategy.class::isInstance).isEmpty())
      return new Refuse(new CatalogReply.Refused("pin", "needs a keyspace of Raft groups"));
    if (pins.size() > MAX_PINS)
      return new Refuse(
          new CatalogReply.Refused("pin", "is allowed for at most " + MAX_PINS + " types"));
    return new Write(catalog.with(keyspace.withPins(pins)));
  }

  private Plan create(CatalogRequest.Create asked, Catalog catalog) {
    String name = asked.name();
    if (catalog.find(name).isPresent()) return new Refuse(new CatalogReply.Exists(name));
    SortedSet<NodeLocation> sites = membership.nodes().sites(catalog);
    EngineType type = types().find(asked.settings().strategy()).orElseThrow();
    KeyspaceSettings settings = type.complete(asked.settings(), sites);
    Optional<InvalidSetting> invalid =
        KeyspaceRule.checkName(name)
            .or(() -> type.check(settings, sites))
            .or(() -> catalog.check(settings));
    if (invalid.isPresent())
      return new Refuse(new CatalogReply.Refused(invalid.get().field(), invalid.get().reason()));
    if (type.level() > catalog.level())
      return new Refuse(membership.notAllUpdated(type.level(), catalog));
    boolean isEven =
        settings.partitions() > 1 && !membership.plugins().isOfPlugin(settings.strategy());
    List<SortedSet<Voter>> placement =
        isEven ? EvenPlacement.ofNew(name, settings, sites) : type.place(name, settings, sites);
    // A cluster needs its default keyspace even to say that a disk is full.
    List<String> keepers =
        name.equals(Keyspace.DEFAULT)
            ? List.of()
            : placement.stream().flatMap(SortedSet::stream).map(Voter::nodeId).toList();
    Optional<CatalogReply> objection =
        membership
            .plugins()
            .objectionToCreate(type.strategy(), placement)
            .or(() -> membership.room().objectionTo(keepers));
    if (objection.isPresent()) return new AwaitNews(objection.get());
    Catalog before = catalog;
    if (type.needsKeys()) {
      before = withKeys(catalog);
      SortedSet<String> unknown = withoutKey(placement, before);
      if (!unknown.isEmpty()) return new AwaitNews(keysUnknown(unknown));
    }
    Catalog next = membership.placement().rule().with(before, name, settings, placement);
    Optional<InvalidSetting> tooMany = copies.check(next, name);
    if (tooMany.isPresent())
      return new Refuse(new CatalogReply.Refused(tooMany.get().field(), tooMany.get().reason()));
    boolean grows =
        type.growsWithCluster()
            && asked.settings().replicas() == KeyspaceSettings.USUAL
            && settings.replicas() < Keyspace.Sizing.GROWN;
    if (grows)
      next =
          next.with(
              next.find(name)
                  .orElseThrow()
                  .with(settings, Keyspace.Sizing.GROWING, Optional.empty()));
    boolean hasVersions = type.exportKind().equals(Optional.of(ExportKind.SNAPSHOT));
    if (hasVersions && membership.placement().rule().wasUsed(catalog, name))
      next = withBase(next, name, clockBase);
    if (isEven) next = next.with(next.find(name).orElseThrow().withEven(true));
    return new Write(next.sealed(seals.get()));
  }

  private static Catalog withBase(Catalog catalog, String name, long base) {
    if (base == 0) return catalog;
    return catalog.with(
        catalog.find(name).orElseThrow().startingAt(VersionRule.refusingStamps(base)));
  }

  private Plan createServices(Catalog catalog) {
    if (catalog.find(Keyspace.SERVICES).isPresent()) return new Unchanged();
    RaftStrategy raft = RaftStrategy.RAFT;
    SortedSet<NodeLocation> sites = membership.nodes().sites(catalog);
    KeyspaceSettings settings =
        new KeyspaceSettings(raft.strategy(), sites.size(), 1, new TreeSet<>())
            .withConcern("majority");
    Catalog next =
        catalog
            .sealed(seals.get())
            .with(Keyspace.SERVICES, settings, raft.place(Keyspace.SERVICES, settings, sites));
    // A lost catalog may have had the services. The clock would not fit into fencing tokens.
    long recoveries = Math.min(catalog.created() / SurvivorRule.LEAP, MAX_RECOVERIES);
    return new Write(withBase(next, Keyspace.SERVICES, recoveries << Integer.SIZE));
  }

  /** A member may have been added, or pinned, since the raise was asked for. */
  private Plan raise(int level, Catalog catalog) {
    if (level <= catalog.level()) return new Unchanged();
    return membership.behind(level, catalog).isEmpty()
        ? new Write(catalog.atLevel(level))
        : new Refuse(membership.notAllUpdated(level, catalog));
  }

  private static CatalogReply keysUnknown(SortedSet<String> nodeIds) {
    return new CatalogReply.Unavailable(
        String.format(
            Locale.ROOT,
            "The public key of %s is not known yet: try again when all nodes run",
            String.join(", ", nodeIds)));
  }

  /** The nodes of a placement whose public key is not in the catalog. */
  private static SortedSet<String> withoutKey(List<SortedSet<Voter>> placement, Catalog catalog) {
    SortedSet<String> nodeIds = new TreeSet<>();
    placement.forEach(members -> members.forEach(member -> nodeIds.add(member.nodeId())));
    nodeIds.removeAll(catalog.keys().keySet());
    return nodeIds;
  }

  /**
   * Adds the public keys of the nodes that were heard. Spares come and go, and keys stay for good.
   */
  private Catalog withKeys(Catalog catalog) {
    List<Voter> spares = membership.nodes().spares(catalog);
    Catalog next = catalog;
    for (Keyspaces.Heard each : membership.nodes().heard().values()) {
      if (each.publicKey().isPresent() && !spares.contains(each.node()))
        next = next.withKey(each.node(), each.publicKey().get());
    }
    return next;
  }

  /** Whether a keyspace needs the key of a node that was heard and is not in the catalog. */
  boolean lacksKeys(Catalog catalog) {
    return recordKeys(catalog) instanceof Write;
  }

  private Plan recordKeys(Catalog catalog) {
    boolean areNeeded =
        catalog.keyspaces().values().stream()
            .anyMatch(keyspace -> types().of(keyspace).filter(EngineType::needsKeys).isPresent());
    Catalog next = areNeeded ? withKeys(catalog) : catalog;
    return next.equals(catalog) ? new Unchanged() : new Write(next);
  }

  EngineTypes types() {
    return membership.placement().types();
  }
}
