package folkmoot.protocol.heap;

/** Gives out the accounts of the heap of one node. Any thread may call it. */
public interface Heap {
  HeapShares shares();

  /** Returns the same account for each call with the same share. */
  HeapAccount account(Share share);
}
