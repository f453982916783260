/**
 * Defines a split. Each replica of a partition, the <em>parent</em>, divides its own state among
 * new partitions, its <em>children</em>. One write of the catalog then exchanges all parents for
 * them. {@code docs/protocol-catalog.md} says why that is safe.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>SplitCall → SplitProgress</td><td>Splitter, gateway</td><td>each replica of a parent</td>
 *     <td>ask how far it is, and name the stage that it should reach</td></tr>
 * <tr><td>SplitCommand</td><td>leader of a parent</td><td>its log</td>
 *     <td>fill, close, seal or reopen the parent</td></tr>
 * </table>
 */
package folkmoot.protocol.split;
