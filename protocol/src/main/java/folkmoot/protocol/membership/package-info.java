/**
 * Decides how nodes find each other, found a cluster or join it, and form the Pekko Cluster. All
 * rules are pure functions of the messages that a node got. A voter is a node together with its
 * disk: a node that has lost its disk has lost the persistent state of Raft (Figure 2), and is
 * another voter.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>Hello</td><td>Bootstrap</td><td>Bootstrap of every peer</td>
 *     <td>identity of the sender, the nodes that it knows, its cluster</td></tr>
 * <tr><td>Hello, {@code answer}</td><td>Bootstrap</td><td>the sender of a Hello</td>
 *     <td>the same; not answered</td></tr>
 * <tr><td>Speaks</td><td>Bootstrap</td><td>guardian of the other node</td>
 *     <td>the messages and formats that the sender understands; its public key; the latest start
 *     that it has heard of the receiver</td></tr>
 * <tr><td>JoinBlocked</td><td>Membership</td><td>Membership of a node that waits to join the Pekko
 *     Cluster</td>
 *     <td>the unreachable members that prevent it</td></tr>
 * <tr><td>NodeHeartbeat</td><td>HeartbeatSender</td><td>HeartbeatSender of every known node</td>
 *     <td>the sender runs; the latest heartbeat that it got from the receiver</td></tr>
 * </table>
 *
 * <p>{@link folkmoot.protocol.membership.KnownPeers} collects the messages. {@link
 * folkmoot.protocol.membership.BootstrapRule} decides whether to wait, to found a cluster or to
 * join one, and {@link folkmoot.protocol.membership.FoundingRule} chooses the initial members.
 * {@link folkmoot.protocol.membership.FormationRule} decides which node starts the Pekko Cluster
 * and which nodes join it, {@link folkmoot.protocol.membership.DowningRule} which members are
 * removed. {@link folkmoot.protocol.membership.DiskAssignments} says which disk each node has.
 */
@Internal
package folkmoot.protocol.membership;

import folkmoot.protocol.Internal;
