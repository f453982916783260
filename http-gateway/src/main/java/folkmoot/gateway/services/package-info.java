/**
 * Follows the keyspace {@code _services} for subscribers and for the coordinator of sagas. These
 * actors know no HTTP, so they run in the simulation.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>Next → Batch, Close</td><td>HTTP routes</td><td>StreamSubscription</td>
 *     <td>the next events, when the client has taken the last ones</td></tr>
 * <tr><td>Changes</td><td>ChangeSignal</td><td>its parent</td><td>keys may have changed</td></tr>
 * </table>
 */
package folkmoot.gateway.services;
