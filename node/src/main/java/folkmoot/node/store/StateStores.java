package folkmoot.node.store;

import folkmoot.protocol.Internal;
import folkmoot.protocol.backup.ExportPage;
import java.util.Collection;

/** Opens the states of groups, by their storage names. Any thread may call it. */
@FunctionalInterface
public interface StateStores {
  /** Returns the state of a group. It waits for the disk if the state is not ready. */
  StateStore open(String storage);

  /** Begins to create those of these states that do not exist, all at once. It does not wait. */
  default void prepare(Collection<String> storages) {}

  /**
   * Returns true if {@link #open} need not wait for the state to be created.
   *
   * @param otherwise runs once, on any thread, when the wait is over; only if the result is false
   */
  default boolean isReady(String storage, Runnable otherwise) {
    return true;
  }

  /** Exports a page of a state that is not open, as {@link StateStore#salvage} does. It blocks. */
  @Internal
  default ExportPage salvage(String storage, String from) {
    return ExportPage.empty(ExportPage.Status.LOST, 0);
  }
}
