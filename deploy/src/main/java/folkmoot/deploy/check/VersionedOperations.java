package folkmoot.deploy.check;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.protocol.checker.Action;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Operations on a keyspace whose writes have no order. Most writes replace what the client has just
 * read; some come from a client that has read nothing, and replace nothing.
 */
final class VersionedOperations implements OperationSource {
  /** One of so many writes deletes. */
  private static final int WRITES_PER_DELETE = 6;

  /** One of so many operations on a key that was not read writes all the same. */
  private static final int READS_PER_BLIND_WRITE = 8;

  private final Workload workload;
  private final Role role;

  /** By key, of values that were read and not replaced since. */
  private final SortedMap<String, String> contexts = new TreeMap<>();

  private int writes;

  VersionedOperations(Workload workload, Role role) {
    this.workload = workload;
    this.role = role;
  }

  @Override
  public PlannedOperation next() {
    int key = role.chance().nextInt(workload.keys());
    String name = workload.key(key);
    String level = role.level();
    boolean isRead = contexts.containsKey(name);
    boolean writes = isRead || role.chance().nextInt(READS_PER_BLIND_WRITE) == 0;
    if (role.onlyReads() || !writes) return PlannedOperation.read(name, level);
    String context = isRead ? contexts.remove(name) : "";
    return PlannedOperation.replace(name, action(key), level, context);
  }

  private Action action(int key) {
    boolean deletes = role.chance().nextInt(WRITES_PER_DELETE) == 0;
    return deletes && workload.mayDelete(key)
        ? Action.DELETE
        : new Action.Write(role.value(++writes));
  }

  @Override
  public void answered(PlannedOperation plannedOperation, HttpAnswer answer) {
    if (plannedOperation.action().mayWrite()) return;
    String context = answer.headers().get("X-Causal-Context");
    if (answer.ok() && context != null) contexts.put(plannedOperation.name(), context);
    // A context without a value may cover writes of which this client knows nothing.
    if (answer.status() == 404) contexts.remove(plannedOperation.name());
  }

  @Override
  public void forget() {
    contexts.clear();
  }
}
