/**
 * Defines the interface between a node and its replication engines. {@link
 * folkmoot.node.engine.Engine} is one engine; {@link folkmoot.node.engine.EngineRouter} finds the
 * engine of a group. An engine is built in, or comes from {@code folkmoot.node.plugin}. The
 * settings and guarantees of its keyspaces are a {@code folkmoot.protocol.engine.EngineType}.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>Execute → ClientReply</td><td>gateway, forwarder</td><td>engine</td>
 *     <td>execute an operation of a client</td></tr>
 * <tr><td>SetGroups → GroupClosed</td><td>Keyspaces</td><td>engine</td>
 *     <td>the groups to serve</td></tr>
 * <tr><td>StepDone</td><td>engine</td><td>Keyspaces</td>
 *     <td>a moving group has done what its revision asks for</td></tr>
 * <tr><td>DeleteGroups</td><td>Keyspaces</td><td>engine</td>
 *     <td>delete the data of dropped groups</td></tr>
 * <tr><td>CatalogRecovered, Delete</td><td>Keyspaces</td><td>GroupStorage</td>
 *     <td>the same for the journal and the state machines, which engines share</td></tr>
 * <tr><td>PeersChanged, PeerDown</td><td>node</td><td>engine</td>
 *     <td>the other nodes; the process of one has ended</td></tr>
 * <tr><td>PrepareStop → ReadyToStop, Stop</td><td>node</td><td>engine</td>
 *     <td>graceful stop</td></tr>
 * </table>
 */
package folkmoot.node.engine;
