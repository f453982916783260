/**
 * Injects faults into a running cluster, if {@code folkmoot.faults.enabled} is set. {@code
 * folkmoot.protocol.faults} decides which connections a fault affects. {@link
 * folkmoot.node.transport.Transport} applies it to the messages of Folkmoot, and {@link
 * folkmoot.node.faults.BlockedPeers} to those of Pekko Cluster and Distributed Data, by dropping
 * them at the mailboxes of their actors. {@code folkmoot.node.pbft.FaultyMember} lies for the nodes
 * that are to be byzantine.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>FaultInjector.Asked</td><td>HTTP routes, through the node</td><td>FaultInjector</td>
 *     <td>inject, show or end faults</td></tr>
 * <tr><td>FaultInjector.Peers</td><td>node, when its peers change</td><td>FaultInjector</td>
 *     <td>which node has an address</td></tr>
 * <tr><td>FaultMessage</td><td>FaultInjector</td><td>FaultInjector of another node</td>
 *     <td>prepare, begin or end a fault; acknowledge that</td></tr>
 * <tr><td>AckCollector.Answered</td><td>FaultInjector</td><td>AckCollector</td>
 *     <td>a node has acknowledged</td></tr>
 * <tr><td>AckCollector.Ended</td><td>AckCollector</td><td>FaultInjector</td>
 *     <td>the nodes that have acknowledged in time</td></tr>
 * <tr><td>Transport.Impair</td><td>FaultInjector</td><td>Transport</td>
 *     <td>the faults of each connection</td></tr>
 * </table>
 */
package folkmoot.node.faults;
