/**
 * Ensures that a repeated write is applied once (thesis §6.3): the marks of a write in the log, the
 * results that the replicated state remembers, and the rules that recognise a repetition.
 *
 * <p>There are two kinds of repetition. A <em>gateway</em> repeats a write with an unknown outcome.
 * All attempts have the same {@link folkmoot.protocol.once.Turn} in a session that was opened
 * through the log. A <em>client</em> repeats a request, perhaps at another gateway. All attempts
 * have the same {@code Idempotency-Key} ({@link folkmoot.protocol.once.Keyed}).
 *
 * <p>This package has no messages: its records are parts of {@code protocol.client} and {@code
 * protocol.store}.
 */
@Internal
package folkmoot.protocol.once;

import folkmoot.protocol.Internal;
