/**
 * Runs the user's entities. Their handlers run on worker threads, outside every log; only their
 * effects are replicated.
 *
 * <table>
 *   <caption>Actors</caption>
 *   <tr><th>actor<th>one for each<th>does
 *   <tr><td>{@code EntityHost}<td>type<td>keeps the mailboxes, runs and commits their turns, and answers clients
 *   <tr><td>{@code JointTurn}<td>turn of bundles<td>runs and commits commands of many entities together
 *   <tr><td>{@code EntityPartitions}<td>node<td>starts and wakes the actors below; {@code PartitionActors} holds those of one partition
 *   <tr><td>{@code EntityScheduler}<td>partition, type and queue<td>gives timers, messages and the results of calls to the host
 *   <tr><td>{@code CallAttempt}<td>attempt at a call<td>calls a participant, or runs an activity
 *   <tr><td>{@code Outboxes}<td>partition<td>starts relays and surveys
 *   <tr><td>{@code QueueSurvey}<td>poll of a partition<td>finds all that waits
 *   <tr><td>{@code IndexBuilder}<td>partition and type<td>lists indexes, and walks the records
 *   <tr><td>{@code Cleanup}<td>partition, type and job<td>finishes erasures, or deletes old events
 *   <tr><td>{@code OutboxRelay}<td>outbox with messages<td>moves them to another partition
 *   <tr><td>{@code Backlogs}<td>node<td>finds the partitions that must refuse commands
 *   <tr><td>{@code ParkedCensus}<td>partition with many parked commands<td>finds the entities that have too many
 * </table>
 *
 * <p>Beside forwarded commands, nodes send each other only the four kinds of {@code WakeUp},
 * through their {@code WakeUpRouter}. If a wake is lost, a poll finds the work.
 *
 * <p>Hosts also follow these rules:
 *
 * <ul>
 *   <li><b>Age of a command:</b> A command carries the time of its first attempt, set back by any
 *       pause of the node that received it. It does not run once it is older than half of {@code
 *       remember}. A command that has waited in the socket of a paused host does not run again when
 *       its receipt has expired.
 *   <li><b>Messages in one partition:</b> The turn appends them to the inbox. PBFT groups of
 *       entities allow up to 256 appended events in a write.
 *   <li><b>Timers and inboxes:</b> The host is woken, and polls its copy every 5 s. Another node
 *       steps in if the first command stays from one poll to the next. A lost wake or a silent host
 *       only delays work.
 *   <li><b>Repairs:</b> Setting a state is a turn without a handler, which compares the version
 *       that the operator has named. Ending a call moves its failure into the inbox, if the call is
 *       still there. No command is overwritten, and the entity gets one result.
 *   <li><b>Commands that end a host:</b> A new host counts an attempt before it runs each of the
 *       first 512 waiting commands. Those that another process has tried run one at a time. Three
 *       counted attempts park the command, and not its neighbours. A host acts on a count above one
 *       only after 10 s in which no node or leader has come or gone. Crashes that go on while the
 *       command waits have another cause.
 * </ul>
 */
package folkmoot.node.entity;
