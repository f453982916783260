/**
 * Writes and replays the log archive. Each node has an {@code Archive}, which runs an {@code
 * Archiver} while the node leads {@code system}. That repeats a {@code Round}, and beside it an
 * {@code ImageCopy} and a {@code Retention}. {@code ArchiveReader} and {@code ArchiveReplay} need
 * no cluster. The messages are in {@code folkmoot.protocol.archive}.
 */
package folkmoot.node.archive;
