/**
 * Defines the messages and rules of all protocols. Messages and values are immutable records, and
 * rules are pure functions over them: without clock, randomness, threads, disk or logging, and with
 * sorted collections wherever the order matters. The actors in {@code folkmoot.node} act on the
 * decisions.
 *
 * <table>
 * <caption>Packages; each lists its messages</caption>
 * <tr><th>package</th><th>content</th></tr>
 * <tr><td>{@link folkmoot.protocol.raft}</td><td>replication of the log of one group</td></tr>
 * <tr><td>{@link folkmoot.protocol.pbft}</td><td>agreement among nodes of which some may
 *     lie</td></tr>
 * <tr><td>{@link folkmoot.protocol.quorum}</td><td>replicas that take writes without a
 *     leader</td></tr>
 * <tr><td>{@link folkmoot.protocol.store}</td><td>commands in that log</td></tr>
 * <tr><td>{@link folkmoot.protocol.data}</td><td>conditions, increments, transactions</td></tr>
 * <tr><td>{@link folkmoot.protocol.once}</td><td>recognition of repeated writes</td></tr>
 * <tr><td>{@link folkmoot.protocol.watch}</td><td>events for clients that watch keys</td></tr>
 * <tr><td>{@link folkmoot.protocol.catalog}</td><td>keyspaces and their placement</td></tr>
 * <tr><td>{@link folkmoot.protocol.engine}</td><td>replication strategies</td></tr>
 * <tr><td>{@link folkmoot.protocol.membership}</td><td>nodes, clusters and the Pekko
 *     Cluster</td></tr>
 * <tr><td>{@link folkmoot.protocol.client}</td><td>operations of clients, for all engines</td></tr>
 * <tr><td>{@link folkmoot.protocol.merge}</td><td>operations on CRDT values</td></tr>
 * <tr><td>{@link folkmoot.protocol.token}</td><td>session tokens</td></tr>
 * <tr><td>{@link folkmoot.protocol.faults}</td><td>injected network faults</td></tr>
 * <tr><td>{@code folkmoot.protocol.checker}</td><td>histories of client operations, and their
 *     checkers</td></tr>
 * <tr><td>{@link folkmoot.protocol.heap}</td><td>the shares of the heap</td></tr>
 * <tr><td>{@link folkmoot.protocol.metrics}</td><td>the interface for metrics</td></tr>
 * <tr><td>{@link folkmoot.protocol.wire}</td><td>the interface of all messages between
 *     nodes</td></tr>
 * </table>
 *
 * <p>All modules check invariants with {@link folkmoot.protocol.Invariants} and encode records with
 * {@link folkmoot.protocol.ByteWriter}. Tests replace single rules with {@link
 * folkmoot.protocol.Rules}.
 */
package folkmoot.protocol;
