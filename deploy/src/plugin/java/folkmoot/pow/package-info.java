/**
 * Replicates keyspaces by proof of work, as a plug-in. Start at {@link folkmoot.pow.ProofOfWork}.
 *
 * <pre>
 * proof_of_work         PowGroups   takes the messages of the node
 * ├─ miner              Miner       hashes for all groups
 * └─ replica-{group}    Replica     one chain, its pool and its clients
 * </pre>
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>Execute, Describe, Received, Close</td><td>PowGroups</td><td>Replica</td>
 *     <td>what the node has for this group</td></tr>
 * <tr><td>Mine → Block, Cancel</td><td>Replica</td><td>Miner</td><td>find a proof</td></tr>
 * <tr><td>Writes</td><td>Replica</td><td>other members</td><td>writes for their pools</td></tr>
 * <tr><td>Mined</td><td>Replica</td><td>other members</td><td>a new block</td></tr>
 * <tr><td>Status</td><td>Replica</td><td>other members</td><td>its chain and power</td></tr>
 * <tr><td>Fetch → Fetched</td><td>Replica</td><td>a member with more work</td>
 *     <td>catch up</td></tr>
 * </table>
 */
package folkmoot.pow;
