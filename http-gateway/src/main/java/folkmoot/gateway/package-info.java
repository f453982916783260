/**
 * Implements the HTTP gateway, which sends each operation of a client to a replica that can answer
 * it. The gateway does not depend on an engine, only on {@code folkmoot.protocol.client} and {@link
 * folkmoot.protocol.engine}.
 *
 * <ol>
 *   <li>{@link folkmoot.gateway.routes.RequestPipeline} checks path, query, headers and body, and
 *       sends the operation to {@link folkmoot.gateway.Gateway}. This is the only place where HTTP,
 *       which uses futures, and actors meet.
 *   <li>The gateway sends the operation to the engine of this node or of the leader. Each attempt
 *       has a number that is never used again.
 *   <li>{@link folkmoot.gateway.RetryPolicy}, a pure function, decides after each answer: return it
 *       to the client, ask another node, or wait and try again.
 *   <li>A write has a sequence number in the session of this gateway ({@link
 *       folkmoot.gateway.GatewaySession}), by which the state machine applies it once. So the
 *       gateway can repeat a write with an unknown outcome until its deadline. A write that may be
 *       answered before it is committed, or that must not be forwarded, has no such number and is
 *       sent once.
 * </ol>
 *
 * <p>{@link folkmoot.gateway.KeyspaceCache} finds a keyspace by its name, and the group of a key.
 * One timer checks all deadlines and pauses; it runs only while an operation is under way.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>Gateway.Submit → Answer</td><td>HTTP routes</td><td>Gateway</td>
 *     <td>one operation of a client</td></tr>
 * <tr><td>Gateway.SubmitAt → Answer</td><td>HTTP routes</td><td>Gateway</td>
 *     <td>one operation at the replica of one node</td></tr>
 * <tr><td>ClientRequest → ClientReply</td><td>Gateway</td><td>engine of this node</td>
 *     <td>one attempt</td></tr>
 * <tr><td>Forward → ClientReply</td><td>Gateway</td><td>Forwarder of this node</td>
 *     <td>one attempt at the engine of another node</td></tr>
 * <tr><td>LeaderIs, LeaderUnknown</td><td>node</td><td>Gateway</td>
 *     <td>the leader of a group: send waiting operations there</td></tr>
 * <tr><td>PeerDown</td><td>node</td><td>Gateway</td>
 *     <td>the process of a node has ended: repeat what was sent to it, if that is safe</td></tr>
 * <tr><td>GroupIsGone</td><td>Keyspaces</td><td>Gateway</td>
 *     <td>a group was dropped: end the operations that wait for a session with it</td></tr>
 * <tr><td>WatchRequest → WatchReply</td><td>HTTP routes</td><td>Watches of this node</td>
 *     <td>begin a watch; get the next events</td></tr>
 * </table>
 */
package folkmoot.gateway;
