/**
 * Writes the logs, terms and votes of all Raft groups of a node to disk (Raft Figure 2, "persistent
 * state"). All groups share one row of segment files, so one sync makes the writes of many groups
 * durable. {@link folkmoot.node.journal.Journal} defines the messages, and {@code JournalBehavior}
 * handles them.
 *
 * <table>
 * <caption>Messages of {@link folkmoot.node.journal.Journal}</caption>
 * <tr><th>message</th><th>sender</th><th>receiver</th><th>purpose</th></tr>
 * <tr><td>Open → Opened</td><td>RaftReplica</td><td>Journal</td>
 *     <td>the term, vote and log of its group</td></tr>
 * <tr><td>Write → Persisted</td><td>RaftReplica</td><td>Journal</td>
 *     <td>term and vote, the start of the log, truncation, entries; answered when they are
 *     durable</td></tr>
 * <tr><td>Read → Entries</td><td>RaftReplica and its children</td><td>Journal</td>
 *     <td>entries that are no longer in memory</td></tr>
 * <tr><td>Pins</td><td>Journal</td><td>RaftReplica</td>
 *     <td>only this group prevents the removal of old segments: compact the log</td></tr>
 * <tr><td>RoomLeft</td><td>Journal</td><td>RaftReplica</td><td>the free space on the disk</td></tr>
 * <tr><td>Whole → MadeWhole</td><td>RaftReplica</td><td>Journal</td>
 *     <td>the log has recovered from its damage: remove the marker</td></tr>
 * <tr><td>CatalogRecovered</td><td>GroupStorage</td><td>Journal</td>
 *     <td>the groups that a damaged disk had</td></tr>
 * <tr><td>DeleteGroups</td><td>GroupStorage</td><td>Journal</td>
 *     <td>dropped groups, which need no segment any more</td></tr>
 * <tr><td>Flush, Sync</td><td>Journal</td><td>itself</td>
 *     <td>write a batch; make it durable</td></tr>
 * <tr><td>Tidy</td><td>Journal</td><td>itself</td><td>remove a segment that no group
 *     needs</td></tr>
 * <tr><td>LookForRoom</td><td>Journal</td><td>itself</td><td>measure the free space</td></tr>
 * </table>
 *
 * <h2>Interrupted writes and damage</h2>
 *
 * <p>At most one batch is being written at a time. So a later batch, the header of the next segment
 * or the mark proves that a batch was durable. A damaged batch with such a proof is damage. Without
 * one it looks like a write that a crash has interrupted, and is cut off. No write of an
 * interrupted batch was acknowledged. If the very last batch is damaged later, it is cut off as
 * well, unless it has a term or vote.
 *
 * <p>Before the next write, the part that was cut off is overwritten with zeros. So the journal
 * always ends with zeros, in whatever order the disk writes its sectors. A segment gets its name
 * when its header is durable, and is shortened to its content when the next one is. So every byte
 * of a closed segment counts.
 *
 * <p>The journal assumes that the disk writes a sector of 512 bytes completely or not at all.
 * Batches follow each other without a gap, so the last sector of a batch is written again with the
 * next one.
 *
 * <h2>Compaction</h2>
 *
 * <p>A group removes the start of its log, or replaces the log by a snapshot, with a write that
 * names the entry after which the log begins (Raft §7). The header of each segment repeats, for
 * every group, term and vote, start and end of the log, and its terms, but no entries. So earlier
 * segments can be removed, and the remaining ones replay to the same result. A segment is removed
 * when no group needs an entry in it. Only durable writes count: a truncation that a crash may
 * still undo keeps the entries that it removes. The oldest segment goes first, and each removal is
 * durable before the next. So a gap is always a loss, and so is an entry that is missing although
 * no later write has removed it.
 *
 * <p>A dropped group is removed by a write of its own. The next header no longer names it, and its
 * entries need no segment once that write is durable.
 *
 * <h2>Repair</h2>
 *
 * <p>A damaged journal is cut off before the damage ({@link folkmoot.node.journal.JournalRepair}).
 * Before that, {@link folkmoot.node.journal.CorruptionMarker} records in a file of its own that it
 * was damaged, and what the intact end says of each group. A damaged batch does not show to which
 * groups it belonged. So every group is told what it may have lost, until it reports that its log
 * has recovered. A group without any trace counts as damaged until the catalog says which groups
 * there were.
 *
 * <h2>Full disks</h2>
 *
 * <p>Replicas are told when the free space is below the reserve, or a write finds none ({@link
 * folkmoot.node.journal.FreeSpace}). A batch that found no space is written again at the same
 * place, and nothing is written after it. A failed sync stops the journal, whatever the reason.
 *
 * <h2>The mark of the last vote</h2>
 *
 * <p>{@link folkmoot.node.journal.HardStateBackup} writes the number of the last batch with a term
 * or vote, and the latest term of any group, to a file with two alternating slots. It does not copy
 * the votes. A copy would only be newer than the journal if the journal had lost a durable batch,
 * and such a batch may have had entries of other groups, which no copy of a vote restores. The
 * replica then loses its voting right in any case. So the disk only has to show whether a vote may
 * be lost, and up to which term; the size of that does not depend on the number of groups.
 *
 * <p>The mark is written after the sync of the batch. So a crash never leaves both an interrupted
 * batch and a damaged slot. A disk that has both may have lost a vote, and never votes again. A
 * damaged mark beside an intact journal is written again.
 */
package folkmoot.node.journal;
