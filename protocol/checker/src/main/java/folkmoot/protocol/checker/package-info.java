/**
 * Defines histories of client operations and the interface of their checkers, after Herlihy &amp;
 * Wing 1990 (<i>Linearizability</i>). A {@link folkmoot.protocol.checker.HistoryRecorder} records a
 * history, and a {@link folkmoot.protocol.checker.Checker} returns a {@link
 * folkmoot.protocol.checker.Verdict} on it. This package has no messages.
 *
 * <p>An operation is an interval between invocation and response. Its outcome may be unknown: then
 * it took effect at some time after its invocation, perhaps after the end of the history, or never.
 * A failed operation had no effect, and no client may ever see one.
 *
 * <p>The package {@code text} reads, writes and draws histories; {@code check} has the checkers.
 */
package folkmoot.protocol.checker;
