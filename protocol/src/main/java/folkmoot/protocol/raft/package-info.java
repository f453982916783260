/**
 * Defines the messages and rules by which the replicas of a group agree on one log, after Ongaro
 * and Ousterhout, <i>In Search of an Understandable Consensus Algorithm</i> (2014, "Raft") and
 * Ongaro's dissertation (2014, "thesis"). docs/protocol-raft.md lists the differences, with
 * reasons.
 *
 * <p>{@link folkmoot.protocol.raft.RaftRules} has all rules, so that a test can replace one of
 * them. The actors of {@code folkmoot.node.raft} ask them.
 *
 * <table>
 * <caption>Messages between the replicas of one group, delivered at most once</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th><th>source</th></tr>
 * <tr><td>RequestPreVote</td><td>pre-candidate</td><td>every other voter</td>
 *     <td>would you vote for me in the next term?</td><td>thesis §9.6</td></tr>
 * <tr><td>PreVoteReply</td><td>voter</td><td>pre-candidate</td><td>yes or no, without
 *     obligation</td>
 *     <td>thesis §9.6</td></tr>
 * <tr><td>RequestVote</td><td>candidate</td><td>every other voter</td>
 *     <td>vote for me in this term</td><td>Raft §5.2, §5.4.1</td></tr>
 * <tr><td>VoteReply</td><td>voter</td><td>candidate</td><td>the vote, already on disk, or a
 *     refusal</td>
 *     <td>Raft §5.2</td></tr>
 * <tr><td>AppendEntries</td><td>leader</td><td>every other voter and learner</td>
 *     <td>entries, the commit index, and the number of a round for read indices; also the
 *     heartbeat</td>
 *     <td>Raft §5.3, thesis §6.4, §10.2.2</td></tr>
 * <tr><td>AppendEntriesReply</td><td>follower, learner</td><td>leader</td>
 *     <td>the last index that matches and is on disk, or the index to try next; the number of the
 *     round</td>
 *     <td>Raft §5.3, thesis §6.2, §6.4</td></tr>
 * <tr><td>RequestReadIndex</td><td>follower</td><td>leader</td>
 *     <td>at which index can I serve a strong read?</td><td>thesis §6.4</td></tr>
 * <tr><td>ReadIndexReply</td><td>the receiver</td><td>follower</td>
 *     <td>the index, confirmed by a round, or a refusal</td><td>thesis §6.4</td></tr>
 * <tr><td>InstallSnapshot</td><td>leader</td><td>a replica that needs entries that the leader no
 *     longer has</td>
 *     <td>which replica to fetch a snapshot from, and its least index</td><td>Raft §7</td></tr>
 * <tr><td>InstallSnapshotReply</td><td>follower, learner</td><td>leader</td>
 *     <td>the index of the snapshot that it fetches, or that it fetches none</td><td>Raft
 *     §7</td></tr>
 * <tr><td>FetchSnapshot</td><td>the replica that needs a snapshot</td><td>any replica</td>
 *     <td>the first chunk to send, and how many</td><td>Raft §7</td></tr>
 * <tr><td>SnapshotChunk, SnapshotRefused</td><td>that replica</td><td>the sender of
 *     FetchSnapshot</td>
 *     <td>a chunk with its checksums, or why there is none</td><td>Raft §7</td></tr>
 * <tr><td>AddressedVote</td><td>any replica</td><td>a candidate that is no founder</td>
 *     <td>a vote that names its candidate</td></tr>
 * <tr><td>LiftThrottle</td><td>leader</td><td>a new copy that fetches a snapshot</td>
 *     <td>fetch it at full speed</td></tr>
 * <tr><td>TimeoutNow</td><td>leader that transfers leadership</td><td>a voter with the complete
 *     log</td>
 *     <td>start an election at once</td><td>thesis §3.10</td></tr>
 * <tr><td>Recovering</td><td>follower with a damaged log</td><td>leader</td>
 *     <td>my acknowledgements after this index are void; or: I need an entry of a later term to
 *     recover</td>
 *     <td>Alagappan et al., FAST 2018</td></tr>
 * </table>
 */
@Internal
package folkmoot.protocol.raft;

import folkmoot.protocol.Internal;
