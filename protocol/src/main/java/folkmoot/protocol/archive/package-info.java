/**
 * Has the rule and the messages of the log archive. Crossings and images are read as exports.
 *
 * <table>
 * <caption>Messages</caption>
 * <tr><th>message</th><th>from</th><th>to</th><th>purpose</th></tr>
 * <tr><td>LogRequest</td><td>archiver</td><td>any copy</td><td>read committed entries</td></tr>
 * <tr><td>ArchiveNotice</td><td>archiver</td><td>all nodes</td><td>bookmarks and status</td></tr>
 * </table>
 */
package folkmoot.protocol.archive;
