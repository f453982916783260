package folkmoot.gateway;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.InvalidSetting;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.DamagedSurvivor;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.crdt.CrdtStrategy;
import folkmoot.protocol.engine.pbft.PbftStrategy;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A catalog of three nodes that keeps nothing on a disk; {@code unavailable} and {@code unknown}
 * are names that bring about the trouble that they name. It begins with {@code default}, and the
 * directory knows of it what is in it, but for what is named {@code late-…}. Of its nodes node-3
 * was not heard.
 */
public final class FakeCatalog {
  private static final SortedSet<NodeLocation> SITES = new TreeSet<>();

  static {
    for (int number = 1; number <= 3; number++) {
      SITES.add(new NodeLocation(new Voter("node-" + number, "disk-" + number), "", ""));
    }
  }

  /** The strategies that these tests know. */
  public static final EngineTypes TYPES =
      new EngineTypes(
          List.of(
              RaftStrategy.RAFT,
              RaftStrategy.PRIMARY_REPLICA,
              RaftStrategy.SINGLE,
              CrdtStrategy.CRDT,
              PbftStrategy.PBFT,
              QuorumStrategy.QUORUM));

  private final KeyspaceCache keyspaces;
  private Catalog catalog = Catalog.EMPTY;

  private FakeCatalog(KeyspaceCache keyspaces, boolean sealed) {
    this.keyspaces = keyspaces;
    KeyspaceSettings settings = new KeyspaceSettings("raft", 3, 1, new TreeSet<>());
    Catalog first =
        Catalog.EMPTY.with(
            Keyspace.DEFAULT, settings, RaftStrategy.RAFT.place(Keyspace.DEFAULT, settings, SITES));
    become(sealed ? first.sealed("00".repeat(SessionTokenSigner.KEY_BYTES)) : first);
  }

  /**
   * @param sealed it has the key of session tokens, which is all zeros
   */
  public static Behavior<CatalogRequest> create(KeyspaceCache keyspaces, boolean sealed) {
    return Behaviors.setup(context -> {
      FakeCatalog fake = new FakeCatalog(keyspaces, sealed);
      return Behaviors.receiveMessage(request -> {
        request.replyTo().tell(fake.answer(request));
        return Behaviors.same();
      });
    });
  }

  private void become(Catalog next) {
    catalog = next;
    Catalog known = next;
    for (String name : next.keyspaces().keySet()) {
      if (name.startsWith("late-")) known = known.without(name);
    }
    keyspaces.become(known);
  }

  private CatalogReply answer(CatalogRequest request) {
    if (request instanceof CatalogRequest.Create create) return create(create);
    if (request instanceof CatalogRequest.CreateServices) return enableSteps();
    if (request instanceof CatalogRequest.Drop drop) return drop(drop.name());
    if (request instanceof CatalogRequest.Alter alter) return alter(alter.name());
    if (request instanceof CatalogRequest.Replace replace) return replace(replace);
    if (request instanceof CatalogRequest.Recover recover)
      return recover.lost().isEmpty()
          ? new CatalogReply.Recovered(
              List.of(
                  CatalogReply.Survivor.of("system", SITES.first().voter(), 7),
                  CatalogReply.Survivor.none("cache.2.0", Optional.empty()),
                  CatalogReply.Survivor.none(
                      "orders.3.0",
                      Optional.of(new DamagedSurvivor("node-1", Optional.of("node-2"))))))
          : change(recover.lost().first(), false);
    if (request instanceof CatalogRequest.ShowNodes) return nodes(List.of());
    if (request instanceof CatalogRequest.AddNode add) return change(add.nodeId(), true);
    if (request instanceof CatalogRequest.RemoveNode remove) return change(remove.nodeId(), false);
    Optional<String> name = ((CatalogRequest.Show) request).name();
    if (name.isEmpty())
      return new CatalogReply.Shown(new ArrayList<>(catalog.keyspaces().values()));
    return trouble(name.get())
        .or(() -> catalog.find(name.get()).map(found -> new CatalogReply.Shown(List.of(found))))
        .orElseGet(() -> new CatalogReply.NoKeyspace(name.get()));
  }

  private static Optional<CatalogReply> trouble(String name) {
    return switch (name) {
      case "unavailable" -> Optional.of(new CatalogReply.Unavailable("No leader answers"));
      case "unknown" -> Optional.of(new CatalogReply.Unknown("Nobody has answered"));
      default -> Optional.empty();
    };
  }

  private CatalogReply create(CatalogRequest.Create create) {
    Optional<CatalogReply> trouble = trouble(create.name());
    if (trouble.isPresent()) return trouble.get();
    if (catalog.find(create.name()).isPresent()) return new CatalogReply.Exists(create.name());
    EngineType type = TYPES.find(create.settings().strategy()).orElseThrow();
    KeyspaceSettings settings = type.complete(create.settings(), SITES);
    Optional<InvalidSetting> objection =
        KeyspaceRule.checkName(create.name()).or(() -> type.check(settings, SITES));
    if (objection.isPresent())
      return new CatalogReply.Refused(objection.get().field(), objection.get().reason());
    become(catalog.with(create.name(), settings, type.place(create.name(), settings, SITES)));
    return new CatalogReply.Created(catalog.find(create.name()).orElseThrow());
  }

  private CatalogReply enableSteps() {
    KeyspaceSettings settings = new KeyspaceSettings("raft", 3, 1, new TreeSet<>());
    become(
        catalog.with(
            Keyspace.SERVICES,
            settings,
            RaftStrategy.RAFT.place(Keyspace.SERVICES, settings, SITES)));
    return new CatalogReply.Shown(List.of());
  }

  private CatalogReply alter(String name) {
    if (name.equals("moving"))
      return new CatalogReply.NodeRefused(
          CatalogReply.NodeRefused.Cause.NOT_ALL_UPDATED, "Why not");
    return trouble(name)
        .or(() -> catalog.find(name).map(CatalogReply.Altered::new))
        .orElseGet(() -> new CatalogReply.NoKeyspace(name));
  }

  private CatalogReply drop(String name) {
    Optional<CatalogReply> trouble = trouble(name);
    if (trouble.isPresent()) return trouble.get();
    if (name.equals(Keyspace.DEFAULT))
      return new CatalogReply.Refused("name", "\"default\" cannot be dropped");
    if (catalog.find(name).isEmpty()) return new CatalogReply.NoKeyspace(name);
    become(catalog.without(name));
    return new CatalogReply.Dropped(name);
  }

  private static CatalogReply replace(CatalogRequest.Replace replace) {
    String id = replace.nodeId();
    Optional<CatalogReply> trouble = trouble(id);
    if (trouble.isPresent()) return trouble.get();
    Optional<Voter> known =
        SITES.stream()
            .map(NodeLocation::voter)
            .filter(voter -> voter.nodeId().equals(id))
            .findFirst();
    if (known.isEmpty()) return new CatalogReply.NoNode(id);
    if (id.equals("node-3")) return new CatalogReply.OnAnotherDisk(id, Optional.empty());
    String heard = known.get().diskId();
    return replace.diskId().orElse(heard).equals(heard)
        ? new CatalogReply.Replaced(id, heard)
        : new CatalogReply.OnAnotherDisk(id, Optional.of(heard));
  }

  /** The name of a cause as node id brings about that refusal. */
  private static CatalogReply change(String nodeId, boolean adds) {
    for (CatalogReply.NodeRefused.Cause cause : CatalogReply.NodeRefused.Cause.values())
      if (cause.name().equals(nodeId)) return new CatalogReply.NodeRefused(cause, "Why not");
    if (nodeId.equals("node-9")) return new CatalogReply.NoNode(nodeId);
    SortedSet<String> node = new TreeSet<>(List.of(nodeId));
    SortedSet<String> none = new TreeSet<>();
    return trouble(nodeId)
        .orElse(
            nodes(
                List.of(
                    new PlannedMove(
                        "system", adds ? node : none, adds ? none : node, adds, false))));
  }

  private static CatalogReply nodes(List<PlannedMove> moves) {
    NodeEntry first =
        new NodeEntry(
            new NodeLocation(SITES.first().voter(), "eu", "a"), "h:1", NodeEntry.State.MEMBER);
    Keyspace.Group system =
        new Keyspace.Group(Keyspace.SYSTEM, new TreeSet<>(List.of(first.disk())));
    return new CatalogReply.Nodes(
        new Topology(6, new TreeMap<>(), system).with(first), moves, List.of());
  }
}
