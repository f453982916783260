/**
 * Runs sagas at the node that leads the keyspace {@code _services}. The rules are in {@code
 * folkmoot.protocol.saga}.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>Leads</td><td>node</td><td>SagaCoordinator</td><td>start or stop the scheduler</td></tr>
 * <tr><td>Changes</td><td>ChangeSignal</td><td>SagaScheduler</td>
 *     <td>sagas were created, cancelled, resolved or finished</td></tr>
 * <tr><td>Gateway.Submit, CallRequest</td><td>SagaExecution</td><td>Gateway, participants</td>
 *     <td>read and change the record; execute a step</td></tr>
 * <tr><td>Paused</td><td>SagaExecution</td><td>SagaScheduler</td><td>it has to wait</td></tr>
 * <tr><td>Calling</td><td>SagaExecution</td><td>SagaScheduler</td><td>it takes no turn during a call</td></tr>
 * </table>
 */
package folkmoot.node.saga;
