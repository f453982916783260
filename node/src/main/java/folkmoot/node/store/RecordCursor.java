package folkmoot.node.store;

/**
 * Goes over records in ascending or descending order of their keys' bytes, over a state that does
 * not change meanwhile. Begins before the first one; closed by whoever has it.
 */
public interface RecordCursor extends AutoCloseable {
  /**
   * Goes on to the next record; false past the last.
   *
   * @throws StoreFailedException if the disk fails, or what it has is damaged
   */
  boolean next();

  /** Goes before the first record at or beyond this key, in the same state. */
  void seek(byte[] from);

  /** The key of the record it is at; not to be changed. */
  byte[] key();

  /** The value of the record it is at; not to be changed. */
  byte[] value();

  @Override
  void close();
}
