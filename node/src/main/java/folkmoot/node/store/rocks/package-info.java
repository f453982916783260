/**
 * Keeps states and rows in RocksDB. What the records of a state mean is decided in {@link
 * folkmoot.node.store}, which imports nothing from here.
 *
 * <p>{@link folkmoot.node.store.rocks.RocksStores} is the database with the states of all groups of
 * a node, each in a column family of its own. {@link folkmoot.node.store.rocks.SyncedRocks} is a
 * separate database that syncs every write, for engines that have no log in the journal.
 *
 * <p>The database of the states has no write-ahead log, because the log of the group is one. Data
 * and applied index change in one batch. So a crash loses only the latest batches, and the log is
 * compacted only up to the flushed index.
 *
 * <p>The latest batches of a group are in its {@link folkmoot.node.store.rocks.WriteBuffer}. A busy
 * group does not use a memtable: its buffer becomes a file.
 *
 * <h2>Snapshots</h2>
 *
 * <p>The receiver of a snapshot writes the records into a new column family, the applied index
 * last, and flushes. The default column family has the name of the family with a group's state.
 * Writing that name installs the snapshot, and is the only step that a crash can separate. The next
 * start deletes every family that has no such name, except a complete snapshot.
 *
 * <h2>Damage</h2>
 *
 * <p>RocksDB checks the checksum of each block and of each record of its manifest when it reads
 * them, and the size of each file when it opens the database. {@link
 * folkmoot.node.store.rocks.RocksFailure} distinguishes damage from other failures. A damaged
 * database is moved aside as a whole ({@link folkmoot.node.store.rocks.StateDirectory}), because it
 * does not show which groups lost data. The replicas then rebuild their states ({@code
 * folkmoot.protocol.raft.RebuildRule}). A folder without the file that names all others counts as
 * damaged, not as new.
 */
package folkmoot.node.store.rocks;
