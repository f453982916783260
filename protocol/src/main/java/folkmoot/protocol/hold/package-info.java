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
 *
 * <p>A transaction with a single partition beside its home always waits for held keys there. Any
 * transaction that was too slow and has been resolved tries again with twice the time, up to 8 s.
 * The next {@code Decide} of a node at a home drops its earlier decision. If none comes within a
 * second, the leader sends {@code Forget}.
 *
 * <p>A hold that meets a held key waits at the leader, where the oldest transaction goes first. The
 * age counts from the first attempt of the client, and takes no key from a holder. Every 400 ms the
 * leader sends a waiting hold back, and its coordinator asks again. Meanwhile a hold with several
 * keys keeps them from younger ones. While these answers come, the coordinator <em>renews</em> its
 * other holds four times a second, so that they do not lapse.
 *
 * <p>The rules guard against these dangers:
 *
 * <ul>
 *   <li><b>A hold is dropped, and its transaction commits later:</b> {@code Decide} needs the hold
 *       at the home, and {@code Resolve} is a write. No other hold lapses alone ({@code
 *       DecisionRule}).
 *   <li><b>A late copy of a {@code Hold} is committed with the transaction:</b> A decision names
 *       the entries of its holds.
 *   <li><b>A partition is away for a day:</b> A decision stays until all its holds have ended.
 *   <li><b>The answer to {@code Decide} is lost:</b> The coordinator drops nothing, and answers
 *       504.
 *   <li><b>A repeated request runs twice, or is told {@code key_held} although it was applied:</b>
 *       The session and the idempotency key are looked up before the holds. A refusal for a hold is
 *       stored in neither ({@code HoldRule}).
 *   <li><b>A write is told {@code key_held}, and is applied later:</b> Only the log refuses a
 *       write. The leader parks it for up to 400 ms, and then proposes it. The gateway repeats it.
 *       It gets its old place in the queue if it still has its place in a session.
 *   <li><b>A hold that is sent back belongs to a repeated request:</b> If it has an idempotency
 *       key, the leader proposes an empty {@code Decide} under that key. That finds the stored
 *       answer, and else changes nothing.
 *   <li><b>A put with {@code w=1} is answered, and then meets a hold:</b> It is answered early only
 *       if the leader has applied all entries of earlier terms, and no hold or freeze in its state
 *       or log stops it.
 *   <li><b>Write skew, or a read of the old value after the answer:</b> Compared and read keys are
 *       held, too. A read waits for the holds that it finds at first.
 *   <li><b>A compared lease expires before the commit:</b> Time stands still for a held key.
 *   <li><b>One held key stops a bundle:</b> The free writes run. A held one gets a refusal that is
 *       stored with the others, and the client sends it alone. A freeze stops the whole entry.
 *   <li><b>A full disk or a limit keeps keys held:</b> What ends a hold or a freeze is admitted
 *       like a delete, and has reserved places.
 *   <li><b>A cut has half of a transaction:</b> {@code Decide} and {@code EndHold} do not pass a
 *       freeze. A {@code Thaw} comes after all freezes, and fails if its own has lapsed ({@code
 *       CutRule}).
 * </ul>
 */
@Internal
package folkmoot.protocol.hold;

import folkmoot.protocol.Internal;
