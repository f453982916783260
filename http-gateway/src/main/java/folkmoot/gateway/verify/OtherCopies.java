package folkmoot.gateway.verify;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineType;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds out whether a node may give up its log or its state. It does that for all its groups with a
 * log at once, so each of them needs a majority that serves without it.
 */
public final class OtherCopies {
  private static final Operation PROBE = new Operation.Read("-", ReadLevel.EVENTUAL, 0);

  private final StoreClient store;
  private final String node;
  private final Duration timeout;
  private final Consumer<Boolean> caller;
  private final Deque<Keyspace.Group> groups = new ArrayDeque<>();

  private OtherCopies(StoreClient store, String node, Duration timeout, Consumer<Boolean> caller) {
    this.store = store;
    this.node = node;
    this.timeout = timeout;
    this.caller = caller;
  }

  /**
   * Tells the caller, on any thread, whether majorities of other nodes serve all that this node
   * has.
   */
  public static void serve(
      StoreClient store, String node, Duration timeout, Consumer<Boolean> caller) {
    OtherCopies copies = new OtherCopies(store, node, timeout, caller);
    for (Keyspace keyspace : store.keyspaces().all()) {
      // A plug-in that does not say what it is may have a log.
      boolean mayHaveLog =
          store
              .keyspaces()
              .types()
              .of(keyspace)
              .flatMap(EngineType::exportKind)
              .filter(kind -> kind != ExportKind.SNAPSHOT)
              .isEmpty();
      for (Keyspace.Group group : keyspace.groups())
        if (mayHaveLog && group.isAt(node)) copies.groups.add(group);
    }
    if (store.keyspaces().isKnown()) copies.next();
    else caller.accept(false);
  }

  private void next() {
    Keyspace.Group group = groups.poll();
    if (group == null) {
      caller.accept(true);
      return;
    }
    List<String> others =
        group.settledNodes().stream().filter(other -> !other.equals(node)).toList();
    ask(group, others, group.settledNodes().size() / 2 + 1);
  }

  private void ask(Keyspace.Group group, List<String> others, int needed) {
    if (needed == 0) next();
    else if (others.size() < needed) caller.accept(false);
    else
      store.submitAt(
          group.id(),
          others.get(0),
          PROBE,
          timeout,
          answer ->
              ask(
                  group,
                  others.subList(1, others.size()),
                  isServed(answer, others.get(0)) ? needed - 1 : needed));
  }

  /** The gateway asks its own copy in place of one that cannot serve. */
  private static boolean isServed(Answer answer, String asked) {
    ClientReply reply = answer.clientReply().orElse(null);
    return (reply instanceof ClientReply.Found found && found.served().nodeId().equals(asked))
        || (reply instanceof ClientReply.Absent absent && absent.served().nodeId().equals(asked));
  }
}
