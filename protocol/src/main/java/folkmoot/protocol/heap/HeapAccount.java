package folkmoot.protocol.heap;

/**
 * Counts the bytes of one share. Its user asks for room before it takes more, so the limit is
 * passed by one item at most. Any thread may call it.
 */
public interface HeapAccount {
  long used();

  long limit();

  /**
   * Returns how many more bytes fit, which may be negative. For a part of the work, they must fit
   * into the room for all work, too.
   */
  long free();

  /** Counts more bytes, or fewer. */
  void add(long bytes);

  /** Replaces the default limit with that of a setting, and returns this account. */
  HeapAccount limitTo(long bytes);

  /** An empty share always has room, so each kind of work goes on whatever the others hold. */
  default boolean hasRoom() {
    return free() > 0 || used() == 0;
  }
}
