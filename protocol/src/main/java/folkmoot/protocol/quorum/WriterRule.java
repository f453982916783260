package folkmoot.protocol.quorum;

import folkmoot.protocol.catalog.Hash64;
import folkmoot.protocol.raft.Voter;

/** Decides under which name a store counts its writes. */
@FunctionalInterface
public interface WriterRule {
  Writer name(Voter node);

  /** Gives another name to each replica id: an empty store does not know which counts were used. */
  static WriterRule ofDisk() {
    return node -> new Writer(node.nodeId(), Hash64.of(node.diskId()));
  }
}
