package folkmoot.node.engine;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.catalog.Keyspace;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds the copies that must catch up before a node is ready after its start. So a rolling restart
 * does not stop the next node while this one cannot stand in for it. Groups that come later are not
 * awaited: else a new keyspace would make all nodes unready at once. Safe for use by many threads.
 */
final class AwaitedCopies {

  private static final int NAMED = 3;

  private final KeyspaceCache keyspaces;
  private final List<Engine> engines;
  private final SortedMap<String, Engine> awaited = new TreeMap<>();

  private String self = "";
  private boolean hasCatalog;

  AwaitedCopies(KeyspaceCache keyspaces, List<Engine> engines) {
    this.keyspaces = keyspaces;
    this.engines = engines;
  }

  /** The catalog is up to date. */
  synchronized void begin(String nodeId) {
    hasCatalog = true;
    await(nodeId);
  }

  /** Awaits the copies that the catalog places on this node now. */
  synchronized void await(String nodeId) {
    self = nodeId;
    for (Keyspace keyspace : keyspaces.all())
      for (Engine engine : engines)
        if (serves(engine, keyspace))
          for (Keyspace.Group group : keyspace.groups())
            if (group.isAt(self)) awaited.put(group.id(), engine);
  }

  private static boolean serves(Engine engine, Keyspace keyspace) {
    return engine.types().stream()
        .anyMatch(type -> type.strategy().equals(keyspace.settings().strategy()));
  }

  /** Says what the node waits for; empty if it waits no more. */
  synchronized String reason() {
    if (!hasCatalog) return "the catalog of keyspaces is catching up";
    awaited.entrySet().removeIf(copy -> !isBehind(copy.getKey(), copy.getValue()));
    if (awaited.isEmpty()) return "";
    String named = String.join(", ", awaited.keySet().stream().limit(NAMED).toList());
    String more =
        awaited.size() > NAMED
            ? String.format(Locale.ROOT, " and %d more", awaited.size() - NAMED)
            : "";
    return "copies are catching up: " + named + more;
  }

  private boolean isBehind(String group, Engine engine) {
    return engine.isCatchingUp(group)
        && keyspaces.group(group).filter(known -> known.isAt(self)).isPresent();
  }
}
