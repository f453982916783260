package folkmoot.node.store;

import java.util.List;

/**
 * Stores the records of the children of one parent, as a snapshot of each would be staged. It
 * leaves those alone that are finished already. A method that fails throws {@link
 * StoreFailedException}.
 */
public interface ChildStaging {

  /** Tells whether all children were finished before, so that nothing is written. */
  boolean isFinished();

  /**
   * Sets a record, or removes it if the value is null. It may be kept back until {@link #write}.
   */
  void put(int child, byte[] key, byte[] value);

  void write();

  /** Makes each child durable with its progress. Its replica then finds it staged. */
  void finish(List<RecordLayout.Progress> progress);

  /** Deletes the children that are not finished. It does not fail. */
  void close();
}
