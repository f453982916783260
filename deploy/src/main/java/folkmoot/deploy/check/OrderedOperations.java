package folkmoot.deploy.check;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.protocol.checker.Action;

/** Operations on a keyspace that orders its writes: also on pairs of keys. */
final class OrderedOperations implements OperationSource {
  /** Of twenty operations so many write, and so many of those may delete. */
  private static final int WRITES = 11;

  private static final int DELETES = 2;

  private final Workload workload;
  private final Role role;
  private int writes;

  OrderedOperations(Workload workload, Role role) {
    this.workload = workload;
    this.role = role;
  }

  @Override
  public PlannedOperation next() {
    boolean isPair = role.chance().nextInt(6) == 0 && workload.pairs() > 0;
    int key = role.chance().nextInt(isPair ? workload.pairs() : workload.keys());
    int kind = role.onlyReads() ? WRITES : role.chance().nextInt(20);
    if (isPair) return onPair(workload.pair(key), kind < WRITES);
    String name = workload.key(key);
    if (kind >= WRITES) return PlannedOperation.read(name, role.level());
    boolean deletes = kind < DELETES && workload.mayDelete(key);
    return PlannedOperation.write(name, deletes ? Action.DELETE : nextWrite());
  }

  /** A transaction goes through the log, so it would hold up a client that only reads. */
  private PlannedOperation onPair(Pair pair, boolean isWrite) {
    if (isWrite) return PlannedOperation.batch(pair, nextWrite());
    return workload.hasTransactions() && !role.onlyReads() && role.chance().nextBoolean()
        ? PlannedOperation.transaction(pair)
        : PlannedOperation.scan(pair, role.level());
  }

  private Action nextWrite() {
    return new Action.Write(role.value(++writes));
  }

  @Override
  public void answered(PlannedOperation plannedOperation, HttpAnswer answer) {}

  @Override
  public void forget() {}
}
