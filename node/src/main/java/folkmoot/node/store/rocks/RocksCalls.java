package folkmoot.node.store.rocks;

import folkmoot.node.health.DiskCalls;
import folkmoot.protocol.health.DiskCall;
import org.rocksdb.RocksDBException;

/** Makes the calls to one database known to the node, which notices if they hang or are refused. */
record RocksCalls(DiskCalls calls, DiskCall read, DiskCall write) {
  /** Nobody looks at these, as in a tool that opens the folder of a stopped node. */
  static final RocksCalls UNWATCHED =
      new RocksCalls(new DiskCalls(), DiskCall.STATE_READ, DiskCall.STATE_WRITE);

  <T> T get(DiskCalls.Query<T, RocksDBException> query) throws RocksDBException {
    return calls.get(read, query);
  }

  /** Moves an iterator, which reports a failure only in its status. */
  void move(DiskCalls.Action<RuntimeException> step) {
    calls.run(read, step);
  }

  void write(DiskCalls.Action<RocksDBException> action) throws RocksDBException {
    try {
      calls.run(write, action);
    } catch (RocksDBException failed) {
      // RocksDB resumes by itself only after ENOSPC, and only the database of the states is never
      // opened again.
      if (RocksFailure.isWantOfRoom(failed))
        calls.onRefusal(write == DiskCall.STATE_WRITE && RocksFailure.isQuota(failed));
      throw failed;
    }
  }
}
