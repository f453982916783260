/**
 * Defines a load: the records of a restore go to the copies of an empty Raft partition beside its
 * log, and one entry adopts them. {@code docs/protocol-raft.md} says why that is safe.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>LoadStep</td><td>gateway</td><td>leader, for the log</td>
 *     <td>open, adopt or abort a load</td></tr>
 * <tr><td>LoadCall → LoadAnswer</td><td>gateway</td><td>each copy</td>
 *     <td>stage a page, or seal all pages</td></tr>
 * </table>
 */
@Internal
package folkmoot.protocol.load;

import folkmoot.protocol.Internal;
