package folkmoot.protocol.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Locale;

/** Says how the groups of a strategy are exported, and so how they are restored. */
public enum ExportKind {
  /** The records come from one state of a log. */
  SNAPSHOT,
  /** Each key is read from all copies, and has one record for each sibling. */
  SIBLINGS,
  /** Each key is read from all copies, and has one record for each of its CRDT types. */
  CRDT;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Compares keys in the order in which this kind exports them. */
  public int compare(String one, String other) {
    return this == CRDT
        ? one.compareTo(other)
        : Arrays.compareUnsigned(one.getBytes(UTF_8), other.getBytes(UTF_8));
  }
}
