/**
 * Sends one heartbeat per node for all its idle Raft groups. The leader of an idle group sends
 * messages of its own only seldom ({@code folkmoot.protocol.raft.RestRule}). In between, leader and
 * followers rely on the heartbeats of each other's nodes, as in CockroachDB's quiescence.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>NodeHeartbeat</td><td>HeartbeatSender</td><td>HeartbeatSender of other nodes</td>
 *     <td>this node runs; the latest heartbeat that it got from the receiver; the replicas for which it counts</td></tr>
 * <tr><td>HeartbeatSender.Others</td><td>node</td><td>HeartbeatSender</td>
 *     <td>the nodes to send to</td></tr>
 * </table>
 *
 * <p>Replicas get no message for a heartbeat. They read {@link
 * folkmoot.node.heartbeat.HeartbeatTable} when one of their timers needs to know whether another
 * node runs. A replica that sleeps is woken by {@link folkmoot.node.heartbeat.ReplicaLists}.
 *
 * <p>Gaps between heartbeats also show for how long a write may have been held up, in a node that
 * stood still or on a link ({@link folkmoot.node.heartbeat.Silences}).
 */
package folkmoot.node.heartbeat;
