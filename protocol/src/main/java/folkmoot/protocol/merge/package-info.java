/**
 * Defines the operations on CRDT values: the updates of each type, the form in which a value is
 * shown, and the number of nodes that take part. The data types themselves are in {@code
 * folkmoot.crdt}.
 *
 * <p>This package has no messages: its records are parts of {@link
 * folkmoot.protocol.client.Operation} and {@link folkmoot.protocol.client.ClientReply}.
 */
@Internal
package folkmoot.protocol.merge;

import folkmoot.protocol.Internal;
