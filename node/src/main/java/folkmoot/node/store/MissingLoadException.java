package folkmoot.node.store;

import folkmoot.protocol.Internal;

/**
 * An entry adopts records that this copy lacks, or whose files are damaged. Nothing was applied,
 * and only a snapshot takes the state past that entry.
 */
@Internal
public final class MissingLoadException extends RuntimeException {
  private static final long serialVersionUID = 1;

  MissingLoadException(long load) {
    super("the records of the load " + load + " are missing or damaged");
  }
}
