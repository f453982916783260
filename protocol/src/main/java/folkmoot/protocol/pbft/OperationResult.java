package folkmoot.protocol.pbft;

import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.once.Outcome;
import java.util.Arrays;
import java.util.List;

/** What an operation came to; the same at all correct members. Equal by content. */
public sealed interface OperationResult {
  /** What a write came to. */
  record Written(Outcome outcome) implements OperationResult {}

  /** The value of a key. */
  record Found(long version, byte[] value) implements OperationResult {
    @Override
    public boolean equals(Object other) {
      return other instanceof Found that
          && version == that.version
          && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
      return 31 * Long.hashCode(version) + Arrays.hashCode(value);
    }
  }

  /** There is no such key. */
  record Absent() implements OperationResult {}

  /** The reply has no room for this read; see {@link PartialReads}. */
  record Unread() implements OperationResult {}

  /**
   * Keys of a scan.
   *
   * @param more there are keys behind the last of them
   * @param index of the last operation before it
   */
  record Page(List<ScanRange.Item> items, boolean more, long index) implements OperationResult {
    public Page {
      items = List.copyOf(items);
    }
  }
}
