/**
 * Divides the heap of a node among its parts. {@link folkmoot.protocol.heap.HeapShares} is the one
 * table of all limits, and each part counts what it holds in a {@link
 * folkmoot.protocol.heap.HeapAccount}. No share decides what a replica applies.
 */
@Internal
package folkmoot.protocol.heap;

import folkmoot.protocol.Internal;
