package folkmoot.node.catalog;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Finds the moves whose groups have no majority, while this node leads the catalog. They cause no
 * work, and must not hold up other moves. The catalog cannot tell: a copy with a damaged log has no
 * vote, although its node answers.
 */
final class SilentMoves {
  /**
   * Each read has ended when the next one is sent. A group that is too slow for a read counts as
   * silent until it answers one, and further moves may begin meanwhile.
   */
  private static final Duration PAUSE = BackgroundRequests.PATIENCE.plusSeconds(1);

  private final ActorContext<Keyspaces.Command> context;
  private final Keyspaces.Dependencies dependencies;
  private final SortedSet<String> silent = new TreeSet<>();
  private Map<String, Duration> nextReads = new HashMap<>();
  private boolean leads;

  SilentMoves(ActorContext<Keyspaces.Command> context, Keyspaces.Dependencies dependencies) {
    this.context = context;
    this.dependencies = dependencies;
  }

  void setLeader(boolean self) {
    leads = self;
  }

  /** Reads from each group that has been moving for a while. */
  void look(Catalog catalog, Duration now) {
    Map<String, Duration> before = nextReads;
    nextReads = new HashMap<>();
    for (Keyspace keyspace : catalog.keyspaces().values())
      for (Keyspace.Group group : keyspace.groups()) {
        if (!leads || group.move().isEmpty()) continue;
        Duration due = before.getOrDefault(group.id(), now.plus(PAUSE));
        boolean isDue = now.compareTo(due) >= 0;
        nextReads.put(group.id(), isDue ? now.plus(PAUSE) : due);
        if (isDue) read(keyspace, group.id());
      }
    silent.retainAll(nextReads.keySet());
  }

  private void read(Keyspace keyspace, String group) {
    ActorRef<Keyspaces.Command> self = context.getSelf();
    dependencies
        .keyspaces()
        .types()
        .of(keyspace)
        .filter(type -> type.hasLeaders())
        .ifPresent(
            type ->
                context.spawnAnonymous(
                    MajorityCheck.create(
                        dependencies.store(),
                        new TreeMap<>(Map.of(group, type.probe())),
                        answered -> {},
                        failed -> self.tell(new Keyspaces.MoveRead(group, failed.isEmpty())))));
  }

  void onRead(Keyspaces.MoveRead read) {
    if (read.isAnswered()) silent.remove(read.group());
    else silent.add(read.group());
  }

  Set<String> groups() {
    return new TreeSet<>(silent);
  }
}
