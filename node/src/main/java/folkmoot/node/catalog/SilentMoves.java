package folkmoot.node.catalog;

import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.raft.LogStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Finds the moves whose groups cannot elect a leader because of a damaged copy, while this node
 * leads the catalog. They cause no work, and must not hold up other moves. The catalog cannot tell:
 * such a copy has no vote, although its node answers.
 *
 * <p>A copy that does not answer shows nothing. It may be busy, and further moves would slow it.
 */
final class SilentMoves {
  /** Each question has ended when the next one is sent. */
  private static final Duration PAUSE = BackgroundRequests.PATIENCE.plusSeconds(1);

  private static final Operation INSPECTION =
      new Operation.EngineCall(LogStatus.INSPECT, "", new TreeMap<>(), new byte[0], false);

  private record Copy(String group, String nodeId) {}

  private final ActorRef<Keyspaces.Command> self;
  private final StoreClient store;
  private final EngineTypes types;

  /** These copies are damaged, and hear no leader. */
  private final Set<Copy> stranded = new HashSet<>();

  private Map<String, Duration> nextQuestions = new HashMap<>();
  private boolean leads;

  SilentMoves(ActorRef<Keyspaces.Command> self, StoreClient store, EngineTypes types) {
    this.self = self;
    this.store = store;
    this.types = types;
  }

  void setLeader(boolean isLeader) {
    leads = isLeader;
  }

  /** Asks the copies of each Raft group that has been moving for a while. */
  void look(Catalog catalog, Duration now) {
    Map<String, Duration> before = nextQuestions;
    nextQuestions = new HashMap<>();
    for (Keyspace keyspace : catalog.keyspaces().values()) {
      if (!leads || types.of(keyspace).filter(RaftStrategy.class::isInstance).isEmpty()) continue;
      for (Keyspace.Group group : keyspace.groups()) {
        if (group.move().isEmpty()) continue;
        Duration due = before.getOrDefault(group.id(), now.plus(PAUSE));
        boolean isDue = now.compareTo(due) >= 0;
        nextQuestions.put(group.id(), isDue ? now.plus(PAUSE) : due);
        if (isDue) group.settled().forEach(copy -> ask(group.id(), copy.nodeId()));
      }
    }
    stranded.removeIf(copy ->
        !nextQuestions.containsKey(copy.group())
            || !catalog.anyGroup(copy.group()).orElseThrow().isAt(copy.nodeId()));
  }

  private void ask(String group, String nodeId) {
    store.submitAt(
        group,
        nodeId,
        INSPECTION,
        BackgroundRequests.PATIENCE,
        answer ->
            self.tell(
                new Keyspaces.CopyInspected(
                    group, nodeId, RecoveryHandler.status(nodeId, answer))));
  }

  void onInspected(Keyspaces.CopyInspected told) {
    Copy copy = new Copy(told.group(), told.nodeId());
    if (told.status().filter(log -> !log.isSound() && !log.hearsLeader()).isPresent())
      stranded.add(copy);
    else stranded.remove(copy);
  }

  Set<String> groups() {
    Set<String> groups = new TreeSet<>();
    stranded.forEach(copy -> groups.add(copy.group()));
    return groups;
  }
}
