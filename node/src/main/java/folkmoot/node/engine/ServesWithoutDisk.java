package folkmoot.node.engine;

import folkmoot.protocol.client.Operation;

/** An engine that serves some operations through other nodes, also while its own disk hangs. */
public interface ServesWithoutDisk {
  /** Tells whether the answer can come although the copy at this node does nothing. */
  boolean servesWithoutDisk(Operation operation);
}
