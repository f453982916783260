/**
 * Says how CRDT keyspaces follow a change of the nodes: {@link folkmoot.protocol.crdt.CopyRule} has
 * the quorums, and {@link folkmoot.protocol.crdt.CrdtMessage} the messages.
 */
package folkmoot.protocol.crdt;
