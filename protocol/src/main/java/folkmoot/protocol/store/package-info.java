/**
 * Defines the commands in the log of a group, which state machines apply (Raft §2), as records and
 * as bytes: commands on the data of a keyspace, and on the Pekko Cluster. The bytes are on disks,
 * so every later version must be able to read them.
 *
 * <p>A {@link folkmoot.protocol.store.StoreCommand} is never sent by itself, but as the {@code
 * command} of a {@link folkmoot.protocol.raft.LogEntry}:
 *
 * <table>
 * <caption>Commands; every state machine applies them</caption>
 * <tr><th>command</th><th>proposed by</th><th>purpose</th></tr>
 * <tr><td>Put, PutFor, Delete, PutAll, When, Increment, Transact; alone or in After or Once</td>
 *     <td>the leader, for a write of a client</td><td>change data</td></tr>
 * <tr><td>OpenSession</td><td>the leader, for a gateway</td>
 *     <td>remember the results of the gateway's writes</td></tr>
 * <tr><td>Load</td><td>a restore</td><td>set many keys, without a history of that</td></tr>
 * <tr><td>Rebase</td><td>a recovery, a restore</td><td>give all keys new versions</td></tr>
 * <tr><td>SkipPositions</td><td>a recovery, a restore</td><td>give no position twice</td></tr>
 * <tr><td>KeepHistory</td><td>the leader</td><td>set the size of the watch history</td></tr>
 * <tr><td>Configure</td><td>the leader</td><td>keep the voters of the group</td></tr>
 * <tr><td>EndBatch</td><td>every replica, behind the commands of a batch</td>
 *     <td>keep a hash over what was applied and answered, which replicas compare</td></tr>
 * <tr><td>FormCluster</td><td>Membership, at the leader</td>
 *     <td>choose the node that starts a new Pekko Cluster</td></tr>
 * </table>
 */
@Internal
package folkmoot.protocol.store;

import folkmoot.protocol.Internal;
