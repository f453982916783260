/**
 * Runs the replicas of Raft groups (Ongaro and Ousterhout 2014, "Raft"; Ongaro 2014, "thesis").
 * {@link folkmoot.node.raft.RaftReplica} is one replica, {@link folkmoot.node.raft.Transitions}
 * changes its role, and each role handles every message. The rules in {@code
 * folkmoot.protocol.raft} decide; that package also lists the messages between replicas.
 *
 * <table>
 * <caption>Messages within a node</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th><th>source</th></tr>
 * <tr><td>Engine.SetGroups</td><td>Keyspaces</td><td>RaftGroups</td><td>the groups to serve</td>
 *     <td></td></tr>
 * <tr><td>Engine.Execute</td><td>gateway, forwarder</td><td>RaftGroups</td>
 *     <td>an operation of a client</td><td></td></tr>
 * <tr><td>Engine.PeersChanged</td><td>node</td><td>RaftGroups</td><td>the other nodes</td>
 *     <td></td></tr>
 * <tr><td>Client</td><td>RaftGroups</td><td>RaftReplica</td><td>an operation of a client</td>
 *     <td>Raft §8</td></tr>
 * <tr><td>Incoming</td><td>Transport</td><td>RaftReplica</td><td>a message of another replica</td>
 *     <td></td></tr>
 * <tr><td>SetLearners</td><td>RaftGroups</td><td>RaftReplica</td>
 *     <td>the replicas that get the log and have no vote</td><td>thesis §4.2.1</td></tr>
 * <tr><td>PeerDown</td><td>node, through RaftGroups</td><td>RaftReplica</td>
 *     <td>the process of a node has ended; if it led, start an election</td><td></td></tr>
 * <tr><td>Propose</td><td>node, through RaftGroups</td><td>RaftReplica</td>
 *     <td>commit a command of the node</td><td></td></tr>
 * <tr><td>TransferLeadership → LeadershipTransferred</td><td>RaftGroups</td><td>RaftReplica</td>
 *     <td>give leadership to another replica</td><td>thesis §3.10</td></tr>
 * <tr><td>Close</td><td>RaftGroups</td><td>RaftReplica</td><td>flush and stop</td><td></td></tr>
 * <tr><td>RoleChanged, Leads, FormationApplied, Announced, CaughtUp, UpToDate, Flushed, ParentReleased,
 *     Closed</td>
 *     <td>RaftReplica</td><td>node, through RaftGroups</td>
 *     <td>changes of the role; what the group {@code system} has applied</td><td></td></tr>
 * <tr><td>FromHeir</td><td>RaftReplica, RaftGroups</td><td>node</td>
 *     <td>use the copies that a missed split has left</td><td></td></tr>
 * <tr><td>Inherits</td><td>RaftReplica</td><td>RaftGroups</td>
 *     <td>close children until they are made from those copies</td><td></td></tr>
 * <tr><td>StateStopped</td><td>RaftReplica</td><td>RaftGroups, SnapshotSender</td>
 *     <td>damage has stopped the state machine, and the replica goes on</td><td></td></tr>
 * <tr><td>Journal.Write → Persisted, Journal.Read →
 *     Entries</td><td>RaftReplica</td><td>Journal</td>
 *     <td>term, vote and log on disk</td><td>Raft Figure 2</td></tr>
 * <tr><td>Journal.Pins</td><td>Journal</td><td>RaftReplica</td>
 *     <td>its log prevents the removal of old segments</td><td>Raft §7</td></tr>
 * <tr><td>Election.Answer → ElectionEnded</td><td>RaftReplica</td><td>Election</td>
 *     <td>count the votes of one election</td><td>Raft §5.2</td></tr>
 * <tr><td>Appended, Beat, Committed, Replied, Forgotten</td><td>leader</td><td>Replicator</td>
 *     <td>what to send to one follower</td><td>Raft §5.3</td></tr>
 * <tr><td>EntriesWanted → Found</td><td>Replicator</td><td>leader</td>
 *     <td>entries that the follower lacks</td><td>Raft §5.3</td></tr>
 * <tr><td>Lags</td><td>Replicator</td><td>leader</td>
 *     <td>the follower needs entries that the log no longer has</td><td>Raft §7</td></tr>
 * <tr><td>Apply → Applied, ReadKey → KeyRead, ScanKeys → RangeScanned, Summarize → Summary</td>
 *     <td>RaftReplica</td><td>StateMachine</td><td>apply committed entries; read</td>
 *     <td>thesis §6.4</td></tr>
 * <tr><td>FetchBegun, FetchEnded</td><td>SnapshotFetch</td><td>RaftReplica</td>
 *     <td>the last index of the snapshot; whether it has arrived completely</td><td>Raft
 *     §7</td></tr>
 * <tr><td>OpenSnapshot → SnapshotOpened</td><td>SnapshotSender</td><td>StateMachine</td>
 *     <td>the present state, for another replica</td><td>Raft §7</td></tr>
 * <tr><td>Stage → Staged, Complete → Completed</td><td>SnapshotFetch</td><td>StateMachine</td>
 *     <td>store the state of another replica beside the own state</td><td>Raft §7</td></tr>
 * <tr><td>Install → Installed, Unstage, FlushNow</td><td>RaftReplica</td><td>StateMachine</td>
 *     <td>replace the own state by the snapshot; delete the snapshot; flush</td><td>Raft
 *     §7</td></tr>
 * </table>
 */
@Internal
package folkmoot.node.raft;

import folkmoot.protocol.Internal;
