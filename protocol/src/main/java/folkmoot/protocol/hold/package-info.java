/**
 * Defines transactions and cuts across the partitions of a keyspace. Both use one mechanism: an
 * entry stops the use of some keys, until a later entry ends that. A transaction is a two-phase
 * commit whose decision is in the log of one of its partitions, the home (Gray and Lamport 2006,
 * §3).
 *
 * <table>
 * <caption>Commands; each is a write</caption>
 * <tr><th>command</th><th>sender</th><th>partition</th><th>purpose</th></tr>
 * <tr><td>Hold</td><td>coordinator</td><td>the home, then the others</td>
 *     <td>store a share, hold its keys, rehearse it</td></tr>
 * <tr><td>Decide</td><td>coordinator</td><td>the home</td><td>the commit</td></tr>
 * <tr><td>EndHold</td><td>coordinator, or a leader</td><td>any</td><td>run or drop a share</td></tr>
 * <tr><td>Resolve</td><td>leader with an old hold</td><td>the home</td>
 *     <td>learn the decision, or prevent it</td></tr>
 * <tr><td>Forget</td><td>leader of the home</td><td>the home</td><td>drop finished decisions</td></tr>
 * <tr><td>Probe, Freeze, Thaw</td><td>coordinator of a cut</td><td>all</td>
 *     <td>open snapshots of one instant</td></tr>
 * </table>
 *
 * <p>A {@code Renewal} is a message to a leader, and no command.
 */
@Internal
package folkmoot.protocol.hold;

import folkmoot.protocol.Internal;
