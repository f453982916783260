/**
 * Stores CRDT keyspaces at one node. {@link folkmoot.node.crdt.CrdtStore} handles the requests; its
 * child, the replicator of Pekko Distributed Data, sends the values to other nodes. The data types
 * are in {@code folkmoot.crdt}, the assignment of keys to buckets in {@code folkmoot.crdt.bucket}.
 *
 * <p><b>Parts.</b> {@code CrdtParts} creates and connects the parts of the store. {@code
 * CrdtRequests} admits each request, and passes it to {@code Updates}, {@code Deletions} or {@code
 * Reads}. All of these run in the actor of the store.
 *
 * <p><b>Requests.</b> The node that gets a request answers it. Updates are handled in batches:
 * those that arrive while a batch is being written form the next one. Each bucket of a batch is
 * written once, and the whole batch needs one sync. The change is on disk ({@code WriteAhead})
 * before the replicator gets it, so no other node has a change that this disk could lose. That
 * matters because a disk always writes under the same replica id. The answer follows when the
 * change is on disk here and, if the client asked for more nodes, on their disks. A local read uses
 * the latest known state of the bucket, without messages or disk access.
 *
 * <p><b>Texts.</b> A text is not stored in a bucket. Its chunks are entries of their own, each with
 * one author, and the bucket has the number of chunks of each author. So texts, unlike keys of
 * other types, count towards the 100 000 entries that Distributed Data can hold.
 *
 * <p><b>Watches.</b> A client that watches a group gets values, not changes ({@link
 * folkmoot.node.watch.CrdtFeed}). The store compares the bytes of each key with those before. Of a
 * text it subscribes to the chunks, and does not keep the text in memory. A chunk costs a few
 * hundred bytes here and in the replicator while a client watches it.
 *
 * <p><b>Memory.</b> All entries are in the heap of every node. {@code CrdtMemory} estimates their
 * size. At the budget, updates that grow are refused; what other nodes send is always merged.
 *
 * <p><b>Replicator.</b> This package uses the classic replicator, since the typed wrapper creates a
 * future for each message. Pruning is off: it would lose what a node wrote after its removal. All
 * entries are durable, and their names contain the id of the group, which is never used again. An
 * entry that was deleted with its keyspace leaves a marker of a few bytes on every node, for ever.
 *
 * <p><b>Lost disks.</b> A node with a new disk writes under a new replica id. Updates of the lost
 * disk stay in the values under the old id, as far as other nodes have them.
 *
 * <p><b>Membership.</b> When nodes come or go, members fetch the entries of other nodes ({@code
 * GroupMove}), and requests count disks instead of nodes ({@code QuorumRequests}). Both use the
 * transport, so a move does not wait for the Pekko Cluster.
 *
 * <p><b>Storage.</b> {@code RocksDurableStore} replaces Pekko's store on LMDB. LMDB would need
 * {@code --add-opens} for two packages of the JDK, another native library and a maximum size that
 * is chosen in advance, and it syncs once for each entry. {@code RocksDurableStore} syncs once for
 * everything that arrived during the sync before.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>Engine.Execute → ClientReply</td><td>gateway, forwarder</td><td>CrdtStore</td>
 *     <td>update or read one key; read a page of keys</td></tr>
 * <tr><td>CrdtStore.Watch (CrdtFeed.Begin → Begun, Unknown; Pull → Pulled; FlushNow, Leave)</td>
 *     <td>CrdtWatch</td><td>CrdtStore</td><td>the present values, and each change</td></tr>
 * <tr><td>Engine.SetGroups</td><td>Keyspaces</td><td>CrdtStore</td>
 *     <td>the groups to serve, and on which disk each node is</td></tr>
 * <tr><td>Engine.DeleteGroups</td><td>Keyspaces</td><td>CrdtStore</td>
 *     <td>the groups that were dropped: delete their entries</td></tr>
 * <tr><td>DiskAssignments</td><td>CrdtStore</td><td>DiskAssignmentWriter</td>
 *     <td>write down on which disk each node is</td></tr>
 * <tr><td>Bootstrap.Knows</td><td>DiskAssignmentWriter, through the node</td><td>Bootstrap</td>
 *     <td>the same, once it is on disk</td></tr>
 * <tr><td>Update → UpdateResponse</td><td>CrdtStore</td><td>Replicator</td>
 *     <td>write a bucket or a chunk of a text</td></tr>
 * <tr><td>Get → GetResponse; GetReplicaCount</td><td>CrdtStore</td><td>Replicator</td>
 *     <td>read an entry here or at several nodes; the number of known nodes</td></tr>
 * <tr><td>Subscribe → Changed</td><td>CrdtStore</td><td>Replicator</td>
 *     <td>changes from other nodes</td></tr>
 * <tr><td>RocksDurableStore.Append → Appended</td><td>CrdtStore</td><td>RocksDurableStore</td>
 *     <td>write a change of this node before another node can get it</td></tr>
 * <tr><td>LoadAll → LoadData; Store</td><td>Replicator</td><td>RocksDurableStore</td>
 *     <td>load all entries at the start; write an entry</td></tr>
 * <tr><td>CrdtMessage: Read, Write → Reply</td><td>CrdtStore</td><td>CrdtStore of another node</td>
 *     <td>read or write an entry at several nodes, once the membership has changed</td></tr>
 * <tr><td>CrdtMessage: Fetch → Fetched; Filled</td><td>CrdtStore</td>
 *     <td>CrdtStore of another node</td><td>fill the members of a moving group</td></tr>
 * <tr><td>CrdtBudget</td><td>CrdtStore</td><td>CrdtStore of another node</td>
 *     <td>the memory that this node has for values</td></tr>
 * <tr><td>FenceWriter.Write</td><td>CrdtStore</td><td>FenceWriter</td>
 *     <td>write down that a move has begun</td></tr>
 * <tr><td>Engine.StepDone</td><td>CrdtStore</td><td>the node</td><td>a move can end</td></tr>
 * <tr><td>Identify → ActorIdentity</td><td>CrdtStore, GossipPacer</td>
 *     <td>Replicator of another node</td><td>confirm all that was sent before</td></tr>
 * <tr><td>HeldRead</td><td>ReplicatorMailbox</td><td>CrdtStore, and back</td>
 *     <td>a read of another node waits until its answer has room</td></tr>
 * <tr><td>(messages of Pekko)</td><td>Replicator</td><td>Replicator of another node</td>
 *     <td>deltas, writes, reads and comparison of digests, by remoting</td></tr>
 * </table>
 */
package folkmoot.node.crdt;
