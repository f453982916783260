/**
 * Writes and replays the log archive. Each node has an {@code Archive}, which runs an {@code
 * Archiver} while the node leads {@code system}. Its {@code ParentLogs} keeps the logs of
 * partitions that were split. {@code ArchiveReader} and {@code ArchiveReplay} need no cluster. The
 * messages between nodes are in {@code folkmoot.protocol.archive}.
 *
 * <p>The {@code Archiver} is one actor. It connects its parts, and passes them their messages. Each
 * part owns its state, and gets an {@code ArchiverContext} and the parts that it calls.
 *
 * <table>
 *   <caption>Parts of the archiver</caption>
 *   <tr><th>part<th>runs<th>does
 *   <tr><td>{@code Takeover}<td>first<td>claims its term, and finds the point to go on from
 *   <tr><td>{@code RoundScheduler}<td>after a round<td>decides when the next one begins
 *   <tr><td>{@code Round}<td>again and again<td>finds a consistent index in each partition
 *   <tr><td>{@code Tracks}<td>for the other parts<td>knows what is archived of each partition, and of the parents of splits
 *   <tr><td>{@code LogCopy}<td>in a round<td>copies the entries up to these indexes
 *   <tr><td>{@code PointWriter}<td>at the end of a round<td>stores the point
 *   <tr><td>{@code ImageScheduler}<td>after a round or an image<td>chooses the next image
 *   <tr><td>{@code ImageCopy}<td>beside the rounds<td>copies a snapshot of one partition
 *   <tr><td>{@code RetentionScheduler}<td>once an hour<td>finds missing files, and deletes expired ones unless it finds a fork
 *   <tr><td>{@code ForkWatch}<td>three times a minute<td>looks for a second cluster in the same folder
 *   <tr><td>{@code TargetCalls}<td>for the other parts<td>repeats a call of the target until it succeeds
 * </table>
 */
package folkmoot.node.archive;
