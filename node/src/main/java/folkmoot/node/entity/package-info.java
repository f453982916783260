/**
 * Runs the user's entities. Their handlers run on worker threads, outside every log; only their
 * effects are replicated.
 *
 * <table>
 *   <caption>Actors</caption>
 *   <tr><th>actor<th>one for each<th>does
 *   <tr><td>{@code EntityHost}<td>type<td>keeps the mailboxes, runs and commits their turns, and answers clients
 *   <tr><td>{@code JointTurn}<td>turn of bundles<td>runs and commits commands of many entities together
 *   <tr><td>{@code EntityPartitions}<td>node<td>starts and wakes the actors below
 *   <tr><td>{@code EntityScheduler}<td>partition, type and queue<td>gives timers, messages and the results of calls to the host
 *   <tr><td>{@code CallAttempt}<td>attempt at a call<td>calls a participant, or runs an activity
 *   <tr><td>{@code Outboxes}<td>partition<td>starts relays and surveys
 *   <tr><td>{@code QueueSurvey}<td>poll of a partition<td>finds all that waits
 *   <tr><td>{@code IndexBuilder}<td>partition and type<td>lists indexes, and walks the records
 *   <tr><td>{@code FormatGate}<td>node<td>raises the format
 *   <tr><td>{@code OutboxRelay}<td>outbox with messages<td>moves them to another partition
 *   <tr><td>{@code Backlogs}<td>node<td>finds the partitions that must refuse commands
 * </table>
 *
 * <p>Beside forwarded commands, nodes send each other only {@code Wake} and {@code AtWork}. If a
 * wake is lost, a poll finds the work.
 */
package folkmoot.node.entity;
