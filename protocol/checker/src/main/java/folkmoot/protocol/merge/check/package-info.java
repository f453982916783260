/**
 * Checks the final values of CRDT keys: whether the value on which all nodes agree is one that the
 * updates allow. The check knows only which updates clients sent to which node, when, and their
 * answers. So it allows every result that concurrent updates can have, in whatever order the nodes
 * got them, and no other (Burckhardt et al. 2014: a value is a function of the visible updates and
 * of which of them saw which).
 *
 * <p>An update certainly saw another one if that was answered at the same node before the update
 * was sent. It may have seen every update that was sent before it was answered. {@link
 * folkmoot.protocol.checker.check.Convergence} checks that all nodes have the same value.
 */
package folkmoot.protocol.merge.check;
