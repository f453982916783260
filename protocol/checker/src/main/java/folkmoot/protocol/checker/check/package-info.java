/**
 * Checks the guarantees of reads and writes. Each class is a {@link
 * folkmoot.protocol.checker.Checker} of the same {@link folkmoot.protocol.checker.History}. This
 * package has no messages.
 *
 * <table>
 * <caption>Checkers</caption>
 * <tr><th>guarantee</th><th>checker</th><th>source</th><th>required history</th></tr>
 * <tr><td>linearizability</td><td>{@link folkmoot.protocol.checker.check.Linearizability}</td>
 *     <td>Wing &amp; Gong 1993, Lowe 2017, Gibbons &amp; Korach 1997</td><td>any; unique values
 *     shorten the
 *     search</td></tr>
 * <tr><td>sequential consistency</td><td>{@link
 *     folkmoot.protocol.checker.check.SequentialConsistency}</td>
 *     <td>Lamport 1979</td><td>any; NP-complete, so the result may be unknown</td></tr>
 * <tr><td>session guarantees</td><td>{@link folkmoot.protocol.checker.check.SessionGuarantee}</td>
 *     <td>Terry et al. 1994</td><td>versions, or unique values per key</td></tr>
 * <tr><td>causal consistency</td><td>{@link folkmoot.protocol.checker.check.Causality}</td>
 *     <td>Bouajjani et al. 2017</td><td>unique values per key, no increments</td></tr>
 * <tr><td>bounded staleness</td><td>{@link folkmoot.protocol.checker.check.BoundedStaleness}</td>
 *     <td>Golab, Li &amp; Shah 2011</td><td>by time: any; by lag: versions</td></tr>
 * <tr><td>every value was written</td><td>{@link
 *     folkmoot.protocol.checker.check.SomethingWritten}</td>
 *     <td></td><td>any; keys with increments are left out</td></tr>
 * <tr><td>convergence</td><td>{@link folkmoot.protocol.checker.check.Convergence}</td><td></td>
 *     <td>reads at the end that name their node</td></tr>
 * </table>
 *
 * <p>If a history does not have what a checker needs, or the search runs out of time or memory, the
 * result is {@link folkmoot.protocol.checker.Verdict.Unknown} and never a pass. {@link
 * folkmoot.protocol.checker.check.Model} defines the behaviour of a key.
 */
package folkmoot.protocol.checker.check;
