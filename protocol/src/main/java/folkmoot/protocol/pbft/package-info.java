/**
 * Defines the messages, limits and rules of PBFT groups (Castro and Liskov, "Practical Byzantine
 * Fault Tolerance", 1999). A group of 3f + 1 nodes stays correct and available while f of them
 * behave in any way. {@code folkmoot.node.pbft} has the actors.
 *
 * <p>A node signs every message, so a proof is a {@link folkmoot.protocol.pbft.Certificate}: one
 * message with the signatures of several members. The view change needs nothing else, and a member
 * that signs two batches for one number is convicted by its own signatures.
 *
 * <table>
 * <caption>Messages between nodes, {@link folkmoot.protocol.pbft.PbftMessage}</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>Request → Reply</td><td>client</td><td>primary; later all members</td>
 *     <td>execute operations</td></tr>
 * <tr><td>Prepare with a batch</td><td>primary</td><td>backups</td>
 *     <td>PRE-PREPARE: proposes a batch for a number</td></tr>
 * <tr><td>Prepare, Commit</td><td>member</td><td>members</td>
 *     <td>agree on the batch of a number</td></tr>
 * <tr><td>Checkpoint</td><td>member</td><td>members</td><td>let the log be truncated</td></tr>
 * <tr><td>ViewChange, NewView</td><td>member, new primary</td><td>members</td>
 *     <td>replace the primary</td></tr>
 * <tr><td>Resign, Evidence</td><td>primary, member</td><td>members</td>
 *     <td>replace the primary at once</td></tr>
 * <tr><td>Status → all of the above, StableCheckpoint, CommittedBatch, FoundBatch</td>
 *     <td>member</td><td>members</td><td>get what was lost</td></tr>
 * <tr><td>FetchState → OfferState, FetchChunk → StateChunk</td><td>member</td><td>members</td>
 *     <td>get the state, if the batches are gone</td></tr>
 * <tr><td>Stopped</td><td>member of the next epoch</td><td>all copies</td>
 *     <td>the last state of this epoch is stored</td></tr>
 * </table>
 */
package folkmoot.protocol.pbft;
