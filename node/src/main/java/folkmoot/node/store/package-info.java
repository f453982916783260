/**
 * Stores the state of a group: keys, sessions, expiry times, watch history and the applied index.
 * {@link folkmoot.node.store.StateStore} is the interface. There are two implementations, one on
 * RocksDB in {@link folkmoot.node.store.rocks} and one in memory for the simulation. A store
 * belongs to one actor, {@code folkmoot.node.statemachine.StateMachine}, and sends no messages.
 *
 * <p>Both implementations pass the same contract test, and the same log gives both the same content
 * hash. {@code StateBatch} and {@code Deduplicator} translate a command into changes of records,
 * and the stores only keep records ({@code RecordStateStore}). So everything in a store is part of
 * the content hash and of snapshots.
 *
 * <h2>Snapshots</h2>
 *
 * <p>A snapshot is a stream of all records in key order. Files of RocksDB ({@code
 * Checkpoint.exportColumnFamily}) would be faster to install, since they are only linked. The
 * stream has these advantages: every store at the same index gives the same bytes, so the
 * simulation tests the code that runs in production; a wrong record is refused when it arrives, and
 * not when RocksDB reads a file weeks later; nodes can have different versions of RocksDB.
 */
package folkmoot.node.store;
