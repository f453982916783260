/**
 * Defines the operations on keys other than put and delete: conditions by version (RFC 9110 §13),
 * increments, comparisons of JSON, and transactions. The state machine decides by the rules in this
 * package. They depend only on the state and the command, so every replica comes to the same
 * result.
 *
 * <p>The version of a key is the index of the log entry that wrote its value, and 0 if the key does
 * not exist.
 *
 * <p>This package has no messages: its records are parts of {@code protocol.client} and {@code
 * protocol.store}.
 */
@Internal
package folkmoot.protocol.data;

import folkmoot.protocol.Internal;
